package dev.quorumvip.operator.agents;

import java.util.Comparator;
import java.util.Objects;

/**
 * An agent, as its Pod tells of it. It is the same one for as long as it is at the same place, whether it runs or not.
 *
 * @param node name of the node it runs on, which is its name as a member too
 * @param host the node's address, without brackets
 * @param restPort where it serves REST
 * @param running whether the kubelet says that its container runs
 * @param staticPod whether the kubelet runs it from a file
 */
public record AgentPod(String node, String host, int restPort, boolean running, boolean staticPod)
        implements Comparable<AgentPod> {
    private static final Comparator<AgentPod> BY_NODE =
            Comparator.comparing(AgentPod::node).thenComparing(AgentPod::host).thenComparingInt(AgentPod::restPort);

    /** One that is no static Pod. */
    public AgentPod(String node, String host, int restPort, boolean running) {
        this(node, host, restPort, running, false);
    }

    /** {@code HOST:PORT} of its REST face. */
    public String rest() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + restPort;
    }

    @Override
    public int compareTo(AgentPod other) {
        return BY_NODE.compare(this, other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AgentPod agent && compareTo(agent) == 0;
    }

    @Override
    public int hashCode() {
        return Objects.hash(node, host, restPort);
    }
}
