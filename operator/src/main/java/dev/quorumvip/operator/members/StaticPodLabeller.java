package dev.quorumvip.operator.members;

import dev.quorumvip.api.MemberLabels;
import dev.quorumvip.operator.agents.AgentPod;
import dev.quorumvip.operator.agents.AgentPods;
import dev.quorumvip.operator.runtime.Loop;
import dev.quorumvip.operator.runtime.Reason;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Labels the nodes whose agent is a static Pod. The labels are never removed: a DaemonSet's Pod must not take the ports and the
 * data directory while a static Pod restarts.
 */
public final class StaticPodLabeller extends Loop {
    private static final Logger LOG = LoggerFactory.getLogger(StaticPodLabeller.class);
    private static final Duration TICK = Duration.ofSeconds(1);

    /** The chart's DaemonSet avoids nodes with the first. The second is copied to the member. */
    private static final Map<String, String> LABELS =
            Map.of(ControlPlaneMembers.STATIC_POD, "true", MemberLabels.CONTROL_PLANE, "true");

    private final KubernetesClient client;
    private final AgentPods pods;
    private final NodeSource nodes;
    private boolean failed;

    public StaticPodLabeller(KubernetesClient client, AgentPods pods, NodeSource nodes, LongSupplier nanos) {
        super("static-pod-labeller", nanos);
        this.client = client;
        this.pods = pods;
        this.nodes = nodes;
    }

    @Override
    protected void turn() throws InterruptedException {
        Set<String> withStaticPod = pods.list().stream()
                .filter(AgentPod::staticPod)
                .map(AgentPod::node)
                .collect(Collectors.toSet());
        if (!withStaticPod.isEmpty()) {
            nodes.list().stream()
                    .filter(node -> withStaticPod.contains(node.name()))
                    .filter(node -> !node.labels().entrySet().containsAll(LABELS.entrySet()))
                    .forEach(node -> label(node.name()));
        }
        Thread.sleep(TICK);
    }

    private void label(String node) {
        String patch = client.getKubernetesSerialization().asJson(Map.of("metadata", Map.of("labels", LABELS)));
        try {
            // By a stub, because withName would read the node first, which the operator may not.
            client.resource(new NodeBuilder()
                            .withNewMetadata()
                            .withName(node)
                            .endMetadata()
                            .build())
                    .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
            failed = false;
            LOG.atInfo().addKeyValue("node", node).log("labelled a node whose agent is a static Pod");
        } catch (KubernetesClientException e) {
            if (!failed) {
                failed = true;
                LOG.atWarn()
                        .addKeyValue("node", node)
                        .addKeyValue("reason", Reason.of(e))
                        .log("cannot label a node; trying again");
            }
        }
    }
}
