package dev.quorumvip.operator.app;

import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.ClusterStanding;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.ClientTls;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.operator.agents.AgentConnections;
import dev.quorumvip.operator.agents.AgentPod;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.NodeList;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.ServiceList;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Goes once through what the first second of a term needs, before it counts: status is to be right within a second after the
 * API server is back, and to load the classes for reading a Pod alone takes a good part of that. Asks nobody but this process,
 * and changes nothing.
 */
final class WarmUp {
    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);

    /** What is read is made ready for all that it may have in it, whatever there is. */
    private static final List<Class<? extends KubernetesResourceList<?>>> LISTED =
            List.of(PodList.class, NodeList.class, ServiceList.class);

    /** All that an agent tells, with nothing in it. */
    private static final String AGENT_STATUS = """
            {"node": {}, "quorum": {}, "timing": {}, "rebalancing": {}, "fence": [], "vips": [], "members": [], "warnings": []}""";

    private WarmUp() {}

    /**
     * On a thread of its own.
     *
     * @param ownPort where this process answers HTTP, and is no agent
     */
    static void begin(KubernetesClient client, Optional<ClientTls> tls, int ownPort) {
        Thread.ofPlatform().daemon().name("rehearsal").start(() -> {
            try {
                resources(client.getKubernetesSerialization());
                answers();
            } catch (KubernetesClientException | IllegalArgumentException | IOException e) {
                LOG.atWarn()
                        .addKeyValue("reason", e.getMessage())
                        .log("warm-up failed; the first reconciliation will be slower");
            }
            agents(tls, ownPort);
        });
    }

    static void resources(KubernetesSerialization json) {
        LISTED.forEach(list -> json.unmarshal("{\"items\":[{\"metadata\":{}}]}", list));
        json.unmarshal("{\"type\":\"BOOKMARK\",\"object\":{\"apiVersion\":\"v1\",\"kind\":\"Pod\"}}", WatchEvent.class);
        json.asJson(json.unmarshal("{\"metadata\":{},\"spec\":{}}", Lease.class));
        json.asJson(json.unmarshal("{\"metadata\":{},\"data\":{}}", ConfigMap.class));
        json.asJson(json.unmarshal("{\"metadata\":{},\"regarding\":{}}", Event.class));
        json.asJson(json.unmarshal("{\"metadata\":{},\"spec\":{},\"status\":{}}", VirtualIP.class));
    }

    static void answers() throws IOException {
        Json.read("{}".getBytes(StandardCharsets.UTF_8), ClusterStanding.class);
        Json.read(AGENT_STATUS.getBytes(StandardCharsets.UTF_8), NodeStatus.class);
        Json.read("{}".getBytes(StandardCharsets.UTF_8), ClusterEvent.class);
    }

    /** It answers that it has no such page, or not by TLS, which takes the same classes as an answer. */
    private static void agents(Optional<ClientTls> tls, int ownPort) {
        try (AgentConnections connections = new AgentConnections(OperatorProcess.AGENT_CALL, tls)) {
            connections
                    .to(new AgentPod("rehearsal", "127.0.0.1", ownPort, true))
                    .standing();
        } catch (AgentCallException e) {
            LOG.atTrace().addKeyValue("reason", e.getMessage()).log("the warm-up request failed as expected");
        }
    }
}
