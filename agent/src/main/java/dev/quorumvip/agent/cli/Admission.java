package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.app.member.PortReport;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.net.SocketConnector;
import dev.quorumvip.api.BlockedPort;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.QuorumState;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Follows this machine's agent into a cluster: until it is a member, its ports are tested in both directions, and it has its vote.
 *
 * @param own this machine's cluster port
 * @param member the one that was asked to admit it
 */
record Admission(AgentClient agent, ClusterAddress own, ClusterAddress member) {
    /**
     * Returns how many failures the cluster survives now; empty if its leader does not tell.
     *
     * @throws CommandFailedException if the agent is not admitted, or a port is blocked
     */
    Optional<FailureTolerance> await() throws AgentCallException {
        NodeStatus status = StatusWait.until(agent, now -> !blocked(now).isEmpty() || isComplete(now));
        if (!blocked(status).isEmpty()) {
            throw new CommandFailedException(
                    "this machine is a member, but is not fully working:\n  "
                            + String.join("\n  ", PortReport.sentences(blocked(status)))
                            + "\nThe agent keeps running and needs no restart. 'quorumvip status' shows when all ports are open.");
        }
        if (!isMember(status)) {
            throw new CommandFailedException("the agent runs, and " + member
                    + " has not admitted it within a minute; it keeps trying. " + diagnosis() + " "
                    + String.join("; ", status.warnings()));
        }
        return Optional.ofNullable(status.failureTolerance());
    }

    private static boolean isMember(NodeStatus status) {
        return status.clusterId() != null
                && status.quorum().state() == QuorumState.CONFIRMED
                && status.leader() != null;
    }

    private static boolean isComplete(NodeStatus status) {
        FailureTolerance tolerance = status.failureTolerance();
        if (!isMember(status) || tolerance == null) {
            return isMember(status) && StatusWait.isOfOlderRelease(status);
        }
        return status.blockedPorts() != null
                && !tolerance.changing()
                && status.members().stream().anyMatch(m -> m.self() && Boolean.TRUE.equals(m.live()));
    }

    /** Those from and to this machine. */
    private List<BlockedPort> blocked(NodeStatus status) {
        List<String> others = status.members().stream()
                .filter(m -> !m.self())
                .map(MemberStatus::name)
                .toList();
        return Objects.requireNonNullElse(status.blockedPorts(), List.<BlockedPort>of()).stream()
                .filter(port -> port.address().equals(own.toString()) || !others.contains(port.from()))
                .toList();
    }

    private String diagnosis() {
        if (!new SocketConnector(own.ip()).connects(member).join()) {
            return "This machine cannot reach " + member + " by TCP: does the agent there run, and is port "
                    + member.port() + " open, TCP and UDP?";
        }
        return "TCP to " + member + " works. Is the token right, and is UDP open to " + member + " and to " + own
                + "? 'quorumvip status' there warns if only its answers get lost.";
    }
}
