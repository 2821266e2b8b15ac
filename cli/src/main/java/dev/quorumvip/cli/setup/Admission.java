package dev.quorumvip.cli.setup;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.status.PortReport;
import dev.quorumvip.api.AdmissionStatus;
import dev.quorumvip.api.BlockedPort;
import dev.quorumvip.api.ClusterStanding;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.QuorumState;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.connection.Polling;
import dev.quorumvip.cli.connection.SlowAgent;
import dev.quorumvip.cli.connection.StatusWait;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Follows this machine's agent into a cluster: until it is a member, its ports are tested in both directions, and it has its vote.
 *
 * @param own this machine's cluster port
 * @param member the one that was asked to admit it
 */
record Admission(AgentClient agent, ClusterAddress own, ClusterAddress member) {
    /**
     * How often the agent must report that it is not admitted. That takes six seconds, and longer on a machine that is too busy
     * to have asked. The agent asks four times a second, and a member answers within milliseconds.
     */
    private static final int REPORTS = 30;

    private static final Duration ASK_AGAIN = Duration.ofMillis(200);

    /** Waits for the member's answer. Returns why this machine was not admitted; empty if it was. */
    Optional<String> refusal() throws AgentCallException {
        AtomicInteger reports = new AtomicInteger();
        Polling.await(
                () -> {
                    ClusterStanding now = standing();
                    return now.clusterId() != null || hasOtherSecret(now) || reports.incrementAndGet() > REPORTS;
                },
                Duration.ofMinutes(1),
                ASK_AGAIN);
        ClusterStanding status = SlowAgent.call(this::standing);
        if (status.clusterId() != null) {
            return Optional.empty();
        }
        if (hasOtherSecret(status)) {
            return Optional.of(
                    "wrong token: " + member
                            + " has another cluster secret. To get the correct command, run 'quorumvip members add' on that machine");
        }
        return Optional.ofNullable(status.admission())
                .map(AdmissionStatus::lastAnswer)
                .map(answer -> member + " did not admit this machine: " + answer)
                .or(() -> Optional.of(member + " answers on TCP, but not on UDP: open UDP port " + member.port()
                        + " on that machine, and UDP port " + own.port()
                        + " on this machine"));
    }

    private ClusterStanding standing() throws AgentCallException {
        return agent.get("/v1/cluster", ClusterStanding.class);
    }

    private boolean hasOtherSecret(ClusterStanding standing) {
        AdmissionStatus admission = standing.admission();
        return admission != null && admission.otherSecret().contains(IpText.of(member.ip()));
    }

    /**
     * Returns how many failures the cluster survives now; empty if its leader has not told within a minute.
     *
     * @throws CommandFailedException if the agent reaches no quorum, or a port is blocked
     */
    Optional<FailureTolerance> await() throws AgentCallException {
        NodeStatus status = StatusWait.until(agent, now -> !blocked(now).isEmpty() || isComplete(now));
        if (!blocked(status).isEmpty()) {
            throw new CommandFailedException(
                    "this machine is a member, but is not fully working:\n  "
                            + String.join("\n  ", PortReport.sentences(blocked(status)))
                            + "\nThe agent keeps running and needs no restart. Open the ports, then check with 'quorumvip status'.");
        }
        if (!isMember(status)) {
            throw new CommandFailedException("this machine is a member, but could not reach a majority of the voters "
                    + "within a minute. The agent keeps trying. Run 'quorumvip status' to see the cause");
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
        return isMember(status)
                && tolerance != null
                && status.blockedPorts() != null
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
}
