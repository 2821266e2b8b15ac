package dev.quorumvip.operator.service.plan;

import dev.quorumvip.api.Finding;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.Obstacle;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.crd.NodeExpression;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.operator.service.observe.MetadataKeys;
import dev.quorumvip.operator.service.observe.NodeView;
import dev.quorumvip.operator.service.observe.ObservedService;
import dev.quorumvip.operator.service.observe.ResourceReader;
import dev.quorumvip.operator.service.observe.ServiceSnapshot;
import dev.quorumvip.operator.vip.Conditions;
import dev.quorumvip.operator.vip.Exclusions;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Warns on a Service while its VirtualIP is not served, and reports the recovery. The user created the Service, and looks for
 * the cause there. These are Events, because {@code kubectl describe} does not show a Service's conditions.
 */
public final class OutageWarnings {
    /** An Event's text is limited to 1 KiB. */
    private static final int NODES_SHOWN = 2;

    private record Cause(String reason, String text) {}

    private final Debouncer patience;
    private final Set<ServiceKey> warned = new HashSet<>();

    public OutageWarnings(Debouncer patience) {
        this.patience = patience;
    }

    /** The plan with the Events added. */
    public ServicePlanner.Plan amend(
            ServicePlanner.Plan plan, Collection<ObservedService> services, ServiceSnapshot sight, NodeView nodes) {
        Map<ServiceKey, List<ServiceStep>> events = new HashMap<>();
        warned.retainAll(sight.services().keySet());
        for (ObservedService service : services) {
            sight.vip(service.request().vip())
                    .filter(vip -> service.wanted() && service.held())
                    .flatMap(vip -> event(service, vip, nodes))
                    .ifPresent(event -> events.put(service.key(), List.of(event)));
        }
        return plan.withEvents(events);
    }

    private Optional<ServiceStep> event(ObservedService service, VirtualIP vip, NodeView nodes) {
        String name = vip.getMetadata().getName();
        Optional<Condition> refused = Conditions.current(vip, ConditionType.ACCEPTED)
                .filter(accepted -> Conditions.FALSE.equals(accepted.getStatus()));
        boolean leaving = vip.getMetadata().getDeletionTimestamp() != null;
        // After the operator has started, the conditions of many VirtualIPs lag behind the agents.
        boolean served = ResourceReader.isServed(vip)
                || nodes.agents()
                        .vip(name)
                        .filter(told -> told.state() == VipState.HELD)
                        .isPresent();
        if (refused.isEmpty() && !leaving && served) {
            return warned.remove(service.key())
                    ? Optional.of(new ServiceStep.Tell(false, "AddressServed", "VirtualIP '" + name + "' is ready"))
                    : Optional.empty();
        }
        if (!patience.lasts("outage/" + service.key())) {
            return Optional.empty();
        }
        warned.add(service.key());
        if (refused.isPresent()) {
            return Optional.of(new ServiceStep.Tell(
                    true,
                    "VirtualIPNotAccepted",
                    "the spec of VirtualIP '" + name
                            + "' was refused. Ask a cluster administrator to correct the template of the VirtualIPPool '"
                            + vip.getMetadata().getLabels().get(MetadataKeys.POOL) + "'. The reason: "
                            + refused.get().getMessage()));
        }
        Optional<Condition> ready = Conditions.current(vip, ConditionType.READY);
        Cause cause = leaving
                ? general("it is being deleted, which needs a quorum of the agents, and will then be recreated")
                : ofEndpoints(service, vip, nodes).orElseGet(() -> ofCondition(vip, ready, nodes));
        boolean unknown = !leaving && !nodes.agents().confirmed();
        // The time makes a second outage with the same cause a new Event.
        String since = ready.filter(condition -> !leaving)
                .map(condition -> " since " + condition.getLastTransitionTime())
                .orElse("");
        return Optional.of(new ServiceStep.Tell(
                true,
                cause.reason(),
                "VirtualIP '" + name + (unknown ? "' has an unknown state" : "' is not ready") + since + ": "
                        + cause.text()));
    }

    private static Cause general(String text) {
        return new Cause("AddressNotServed", text);
    }

    private static Cause ofCondition(VirtualIP vip, Optional<Condition> ready, NodeView nodes) {
        String name = vip.getMetadata().getName();
        if (ready.isEmpty()) {
            return general("it has no current status. Ask a cluster administrator to read the operator's log");
        }
        String advice = nodes.agents().findingsOf(name).stream()
                .filter(finding -> finding.vips().contains(name))
                .map(Finding::nextStep)
                .filter(step -> !step.isEmpty())
                .findFirst()
                .map(step -> ". Next step for a cluster administrator: " + step
                        + ". Its settings come from the template of the VirtualIPPool '"
                        + vip.getMetadata().getLabels().get(MetadataKeys.POOL) + "'")
                .orElse("");
        return general(ready.get().getReason() + ": " + ready.get().getMessage() + advice
                + ". For details, a cluster administrator can run 'kubectl describe vip " + name + "'");
    }

    /** The cause for a Service with the policy Local; empty if its endpoints do not explain the outage. */
    private static Optional<Cause> ofEndpoints(ObservedService service, VirtualIP vip, NodeView nodes) {
        Optional<VipStatus> status = nodes.agents()
                .vip(vip.getMetadata().getName())
                .filter(told -> told.state() == VipState.UNASSIGNED && told.addressConflict() == null);
        if (service.healthPort().isEmpty() || status.isEmpty() || vip.getSpec().paused()) {
            return Optional.empty();
        }
        Set<String> endpoints = nodes.endpoints().apply(service.key());
        if (endpoints.isEmpty()) {
            return Optional.of(new Cause(
                    "NoReadyEndpoints",
                    "externalTrafficPolicy is Local, and no node has a ready endpoint of this Service. Check its selector,"
                            + " and that its Pods are ready"));
        }
        List<Optional<String>> problems = endpoints.stream()
                .sorted()
                .map(node -> problem(node, service, vip.getSpec(), status.get(), nodes)
                        .map(problem -> " Node " + node + " " + problem + "."))
                .toList();
        if (problems.contains(Optional.empty())) {
            return Optional.empty();
        }
        return Optional.of(new Cause(
                "NoEligibleEndpoint",
                "externalTrafficPolicy is Local, and no node with a ready endpoint can hold the address. Run a Pod on"
                        + " another node, or set externalTrafficPolicy to Cluster. Or ask a cluster administrator:"
                        + problems.stream()
                                .limit(NODES_SHOWN)
                                .flatMap(Optional::stream)
                                .collect(Collectors.joining())));
    }

    /** Why a node with a ready endpoint cannot hold the address, and the remedy; empty if it can. */
    private static Optional<String> problem(
            String node, ObservedService service, VirtualIPSpec spec, VipStatus status, NodeView nodes) {
        MemberStatus member = nodes.agents().members().get(node);
        if (member == null) {
            return Optional.of(
                    "has no agent in the cluster: start one there, with the chart values agent.nodeSelector and"
                            + " agent.tolerations");
        }
        return nodes.obstacles(status, node).stream()
                .findFirst()
                .map(obstacle -> Exclusions.predicate(obstacle, spec, member.labels()) + ": "
                        + remedy(obstacle, member, service, spec));
    }

    private static String remedy(Obstacle obstacle, MemberStatus member, ObservedService service, VirtualIPSpec spec) {
        return switch (obstacle) {
            case NOT_SELECTED ->
                Exclusions.isByLabel(spec, member.labels())
                        ? "run 'kubectl label node " + member.name() + " " + NodeExpression.NOT_EXCLUDED.key() + "-'"
                        : "label the node, or change the pool's template";
            case NOT_LIVE -> "check that an agent Pod runs there";
            case DRAINED -> "uncordon the node, or remove its annotation quorumvip.io/drain";
            case NO_INTERFACE -> "repair the interface, or change the pool's template";
            case UNHEALTHY ->
                "check that kube-proxy answers there on the healthCheckNodePort "
                        + service.healthPort().orElseThrow() + ", and run 'quorumvip health' in that node's agent Pod";
            default -> "run 'quorumvip status' in that node's agent Pod";
        };
    }
}
