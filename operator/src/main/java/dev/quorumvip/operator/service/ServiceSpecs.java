package dev.quorumvip.operator.service;

import dev.quorumvip.crd.HealthCheck;
import dev.quorumvip.crd.HttpCheck;
import dev.quorumvip.crd.HttpMethod;
import dev.quorumvip.crd.HttpScheme;
import dev.quorumvip.crd.NodeExpression;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.crd.VirtualIPTemplate;
import dev.quorumvip.operator.allocation.Address;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Builds the spec of a Service's VirtualIP. */
record ServiceSpecs(ServicePolicy policy, EgressFacts egress, Sharing sharing) {
    /** The node's own address. kube-proxy may serve its health checks only there. */
    private static final String NODE = "node.quorumvip";

    /** Low thresholds, because a handover takes milliseconds, and a node without endpoints serves no client. */
    private static final int FAILURES = 2;

    private static final int SUCCESSES = 1;

    /** The limit of the VirtualIP's schema. */
    private static final int MOST_PORTS = 256;

    /**
     * Keeps {@code paused}, which users set on the VirtualIP itself. A VirtualIP that was created before nodes were excluded or
     * ports limited stays as it is, so that an upgrade changes nothing for clients.
     */
    VirtualIPSpec of(
            ServiceFacts service, @Nullable VipFacts vip, VirtualIPTemplate template, List<Address> addresses) {
        return template.with(
                addresses.stream().map(Address::cidr).toList(),
                policy.excluding()
                        && (vip == null || vip.spec().nodeExpressions().contains(NodeExpression.NOT_EXCLUDED)),
                localEndpoints(service.healthPort()),
                vip != null && vip.spec().paused(),
                policy.portsOnly() && (vip == null || !vip.spec().ports().isEmpty()) ? ports(service) : List.of(),
                egress.of(sharing.together(service)));
    }

    /** In a stable order. A Service with more ports than a VirtualIP can list is not limited. */
    private List<String> ports(ServiceFacts service) {
        List<String> ports = sharing.together(service).stream()
                .flatMap(each -> each.ports().stream())
                .distinct()
                .sorted()
                .toList();
        return ports.size() > MOST_PORTS ? List.of() : ports;
    }

    /**
     * kube-proxy answers 200 on nodes with ready endpoints, and 503 on the others. The long interval keeps hundreds of Services
     * cheap. {@link CheckExpediter} shortens it when endpoints change.
     */
    private static List<HealthCheck> localEndpoints(OptionalInt port) {
        if (port.isEmpty()) {
            return List.of();
        }
        HttpCheck http = new HttpCheck(
                port.getAsInt(),
                HttpScheme.HTTP,
                NODE,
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
