package dev.quorumvip.operator.service.plan;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.AddressRange;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.crd.NodeExpression;
import dev.quorumvip.crd.NoneHealthyPolicy;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.crd.VirtualIPTemplate;
import dev.quorumvip.operator.service.observe.NodeView;
import dev.quorumvip.operator.service.observe.ObservedService;
import dev.quorumvip.operator.service.observe.ObservedVip;
import dev.quorumvip.operator.vip.Exclusions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps a change of a pool's template from interrupting a working address.
 *
 * <ul>
 *   <li>If no node could hold the address with the new selectors and interface, the VirtualIP keeps its former template.
 *   <li>Only the agents can tell whether new health checks pass. These apply with {@code ifNoneHealthy: Stay} until a node
 *       passes them.
 * </ul>
 *
 * <p>The decision depends only on the VirtualIP and the nodes, so the change takes effect by itself once it is harmless.
 */
public record TemplateGuard(NodeView nodes, Debouncer patience) {
    static final String REASON = "TemplateNotApplied";

    /** @param template the template to apply now */
    record Verdict(VirtualIPTemplate template, Optional<ServiceStep> warning) {}

    /** @param spec the VirtualIP's spec with the wanted template */
    Verdict review(
            ObservedService service, ObservedVip vip, String pool, VirtualIPTemplate wanted, VirtualIPSpec spec) {
        VirtualIPTemplate current = VirtualIPTemplate.of(vip.spec());
        if (!placesAlike(current, VirtualIPTemplate.of(spec))) {
            Optional<String> problem = problem(service, spec);
            if (problem.isPresent()) {
                return verdict(
                        current,
                        vip,
                        "the template of the VirtualIPPool '" + pool + "' is not applied to this Service, because "
                                + problem.get()
                                + ". Ask a cluster administrator to correct the template, or to prepare a node for it");
            }
        }
        boolean newChecks = !current.healthChecks().containsAll(wanted.healthChecks());
        if (wanted.ifNoneHealthy() == NoneHealthyPolicy.STAY
                || wanted.healthChecks().isEmpty()) {
            return new Verdict(wanted, Optional.empty());
        } else if (newChecks) {
            // Makes sure that another pass follows.
            patience.lasts("checking/" + vip.name());
            return new Verdict(wanted.staying(), Optional.empty());
        } else if (current.ifNoneHealthy() != NoneHealthyPolicy.STAY) {
            return new Verdict(wanted, Optional.empty());
        } else if (hasEligibleNode(vip)) {
            // For a moment after a change, a node may still report the result of the former checks.
            boolean proven = patience.lasts("passing/" + vip.name() + "/" + vip.generation());
            return new Verdict(proven ? wanted : wanted.staying(), Optional.empty());
        }
        return verdict(
                wanted.staying(),
                vip,
                "no node passes the health checks with the template of the VirtualIPPool '" + pool
                        + "', so the address stays on its node and cannot fail over. Ask a cluster administrator to correct"
                        + " template.healthChecks. 'quorumvip health' in an agent Pod shows the results");
    }

    private Verdict verdict(VirtualIPTemplate template, ObservedVip vip, String warning) {
        boolean due = patience.lasts("template/" + vip.name()) && nodes.agents().confirmed();
        return new Verdict(template, due ? Optional.of(new ServiceStep.Tell(true, REASON, warning)) : Optional.empty());
    }

    private static boolean placesAlike(VirtualIPTemplate a, VirtualIPTemplate b) {
        return a.nodeSelector().equals(b.nodeSelector())
                && a.nodeExpressions().equals(b.nodeExpressions())
                && Objects.equals(a.interfaceName(), b.interfaceName())
                && a.interfaceBySubnet().equals(b.interfaceBySubnet());
    }

    /** Why no node could hold a VIP with this spec; empty if one could. */
    private Optional<String> problem(ObservedService service, VirtualIPSpec spec) {
        Set<String> endpoints =
                service.healthPort().isPresent() ? nodes.endpoints().apply(service.key()) : Set.of();
        String none = endpoints.isEmpty() ? "no available node" : "no available node with a ready endpoint";
        List<MemberStatus> selected = nodes.agents().members().values().stream()
                .filter(member -> Boolean.TRUE.equals(member.live()) && !member.drained())
                .filter(member -> endpoints.isEmpty() || endpoints.contains(member.name()))
                .filter(member -> isSelected(member.labels(), spec))
                .toList();
        if (selected.isEmpty()) {
            return Optional.of(none + " matches its nodeSelector and nodeExpressions");
        } else if (selected.stream().anyMatch(member -> hasInterface(member.name(), spec))) {
            return Optional.empty();
        }
        return Optional.of(none + " that it selects has "
                + (spec.interfaceBySubnet()
                        ? "an interface in the address's subnet"
                        : "the interface '" + spec.interfaceName() + "'"));
    }

    private static boolean isSelected(Map<String, String> labels, VirtualIPSpec spec) {
        return labels.entrySet().containsAll(spec.nodeSelector().entrySet())
                && spec.nodeExpressions().stream()
                        .allMatch(expression -> expression.equals(NodeExpression.NOT_EXCLUDED)
                                ? !Exclusions.isByLabel(spec, labels)
                                : expression.isMetBy(labels));
    }

    private boolean hasInterface(String node, VirtualIPSpec spec) {
        String name = spec.interfaceName();
        if (name != null) {
            return nodes.subnets().apply(node).keySet().stream()
                    .anyMatch(glob(name).asMatchPredicate());
        }
        return !spec.interfaceBySubnet()
                || nodes.subnets().apply(node).values().stream()
                        .flatMap(List::stream)
                        .map(AddressRange::network)
                        .anyMatch(subnet ->
                                Address.allValid(spec.addresses()).stream().anyMatch(subnet::contains));
    }

    private static Pattern glob(String name) {
        return Pattern.compile(name.chars()
                .mapToObj(c -> switch (c) {
                    case '*' -> ".*";
                    case '?' -> ".";
                    default -> Pattern.quote(Character.toString(c));
                })
                .collect(Collectors.joining()));
    }

    private boolean hasEligibleNode(ObservedVip vip) {
        Optional<VipStatus> status = nodes.agents()
                .vip(vip.name())
                .filter(told -> Objects.equals(told.spec().ownerGeneration(), vip.generation()));
        return status.isPresent()
                && nodes.agents().members().keySet().stream()
                        .anyMatch(
                                member -> nodes.obstacles(status.get(), member).isEmpty());
    }
}
