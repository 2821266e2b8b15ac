package dev.quorumvip.operator.service;

import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.crd.VirtualIPTemplate;
import dev.quorumvip.operator.agents.AgentApi;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks an agent to query kube-proxy more often after a Service's endpoints on its node have changed. The address then follows
 * a rollout within a fraction of a second. A request is only a hint: without it, the agent notices the change within two seconds.
 *
 * <p>Each node has its own queue, so that a dead node delays no other.
 */
final class CheckExpediter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CheckExpediter.class);

    private final Function<String, Optional<AgentApi>> agents;

    /** The waiting VIPs of each node for which a thread is sending. */
    private final Map<String, SequencedSet<String>> queues = new HashMap<>();

    /** @param agents the agent on a node */
    CheckExpediter(Function<String, Optional<AgentApi>> agents) {
        this.agents = agents;
    }

    /** Returns immediately. */
    synchronized void expedite(String vip, String node) {
        queues.computeIfAbsent(node, idle -> {
                    Thread.ofVirtual().name("expedite-" + node).start(() -> send(node));
                    return new LinkedHashSet<>();
                })
                .add(vip);
    }

    private synchronized Optional<String> next(String node) {
        SequencedSet<String> queue = queues.get(node);
        if (queue == null || queue.isEmpty()) {
            queues.remove(node);
            return Optional.empty();
        }
        return Optional.of(queue.removeFirst());
    }

    private void send(String node) {
        for (Optional<String> vip = next(node); vip.isPresent(); vip = next(node)) {
            try {
                Optional<AgentApi> agent = agents.apply(node);
                if (agent.isPresent()) {
                    agent.get().expedite(vip.get(), VirtualIPTemplate.LOCAL_ENDPOINTS);
                }
            } catch (AgentCallException e) {
                // Also if the node is not selected.
                LOG.atDebug()
                        .addKeyValue("vip", vip.get())
                        .addKeyValue("node", node)
                        .addKeyValue("reason", e.getMessage())
                        .log("a health check could not be expedited");
            }
        }
    }

    @Override
    public synchronized void close() {
        queues.clear();
    }
}
