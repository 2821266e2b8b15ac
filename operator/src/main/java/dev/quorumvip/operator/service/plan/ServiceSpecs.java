package dev.quorumvip.operator.service.plan;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.Family;
import dev.quorumvip.crd.HealthCheck;
import dev.quorumvip.crd.HttpCheck;
import dev.quorumvip.crd.HttpMethod;
import dev.quorumvip.crd.HttpScheme;
import dev.quorumvip.crd.NodeExpression;
import dev.quorumvip.crd.Preemption;
import dev.quorumvip.crd.PreemptionPolicy;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.crd.VirtualIPTemplate;
import dev.quorumvip.operator.service.observe.EgressSources;
import dev.quorumvip.operator.service.observe.NodeView;
import dev.quorumvip.operator.service.observe.ObservedService;
import dev.quorumvip.operator.service.observe.ObservedVip;
import dev.quorumvip.operator.service.observe.ServicePolicy;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the spec of a Service's VirtualIP. */
record ServiceSpecs(ServicePolicy policy, EgressSources egress, Sharing sharing, NodeView nodes) {
    /** The node's own address. kube-proxy may serve its health checks only there. */
    private static final String NODE = "node.quorumvip";

    /** Low thresholds, because a handover takes milliseconds, and a node without endpoints serves no client. */
    private static final int FAILURES = 2;

    private static final int SUCCESSES = 1;

    /** A node that has just returned may fail again. */
    private static final Preemption TO_PREFERRED_NODE = new Preemption(PreemptionPolicy.DELAYED, "10s");

    /** The limit of the VirtualIP's schema. */
    private static final int MOST_PORTS = 256;

    /**
     * Keeps {@code paused}, which users set on the VirtualIP itself. A VirtualIP that was created before nodes were excluded or
     * ports limited stays as it is, so that an upgrade changes nothing for clients.
     */
    VirtualIPSpec of(
            ObservedService service, @Nullable ObservedVip vip, VirtualIPTemplate template, List<Address> addresses) {
        return preferring(template, service)
                .with(
                        addresses.stream().map(Address::cidr).toList(),
                        policy.excluding()
                                && (vip == null || vip.spec().nodeExpressions().contains(NodeExpression.NOT_EXCLUDED)),
                        localEndpoints(service.healthPort(), host(service, vip)),
                        vip != null && vip.spec().paused(),
                        policy.portsOnly()
                                        && (vip == null || !vip.spec().ports().isEmpty())
                                ? ports(service)
                                : List.of(),
                        egress.of(sharing.together(service)));
    }

    /** A Service's preferred nodes replace the pool's, and take the address back even if the pool has no preemption. */
    private VirtualIPTemplate preferring(VirtualIPTemplate template, ObservedService service) {
        Optional<List<String>> own = sharing.together(service).stream()
                .filter(service::isNeighborOf)
                .map(ObservedService::preferredNodes)
                .filter(names -> !names.isEmpty()
                        && SettingWarnings.problemOfNodes(names).isEmpty())
                .findFirst();
        boolean preempts = !template.preemption().equals(Preemption.NEVER);
        if (own.isEmpty() && !preempts) {
            return template;
        }
        // Otherwise the agents would move the address back to a node that has no network.
        List<String> preferred = own.orElse(template.preferredNodes()).stream()
                .filter(node -> !nodes.withoutNetwork().contains(node))
                .toList();
        return template.preferring(preferred, preempts ? template.preemption() : TO_PREFERRED_NODE);
    }

    /** kube-proxy answers only in the IP families of the Service, and {@link #NODE} is in the family of the agent's Pod. */
    private String host(ObservedService service, @Nullable ObservedVip vip) {
        if (service.healthPort().isEmpty()) {
            return NODE;
        }
        List<Address> agents = Address.allValid(nodes.agents().agents().stream()
                .map(sight -> sight.agent().host())
                .toList());
        if (agents.isEmpty()) {
            return Stream.ofNullable(vip)
                    .flatMap(made -> made.spec().healthChecks().stream())
                    .filter(check -> check.name().equals(VirtualIPTemplate.LOCAL_ENDPOINTS))
                    .flatMap(check -> Stream.ofNullable(check.http()))
                    .flatMap(http -> Stream.ofNullable(http.host()))
                    .findFirst()
                    .orElse(NODE);
        }
        List<Family> families = service.request().families();
        return agents.stream().map(Address::family).allMatch(families::contains)
                ? NODE
                : families.getFirst().toString().toLowerCase(Locale.ROOT) + "." + NODE;
    }

    /** In a stable order. A Service with more ports than a VirtualIP can list is not limited. */
    private List<String> ports(ObservedService service) {
        List<String> ports = sharing.together(service).stream()
                .flatMap(each -> each.ports().stream())
                .distinct()
                .sorted()
                .toList();
        return ports.size() > MOST_PORTS ? List.of() : ports;
    }

    /**
     * kube-proxy answers 200 on nodes with ready endpoints, and 503 on the others. The long interval keeps hundreds of Services
     * cheap. {@code CheckExpediter} shortens it when endpoints change.
     */
    private static List<HealthCheck> localEndpoints(OptionalInt port, String host) {
        if (port.isEmpty()) {
            return List.of();
        }
        HttpCheck http = new HttpCheck(
                port.getAsInt(),
                HttpScheme.HTTP,
                host,
                "/healthz",
                HttpMethod.GET,
                Map.of(),
                null,
                List.of("200"),
                null,
                null);
        return List.of(new HealthCheck(
                VirtualIPTemplate.LOCAL_ENDPOINTS, http, null, null, "1s", null, FAILURES, SUCCESSES, "0s", null));
    }
}
