package dev.quorumvip.agent.cli.doctor;

import dev.quorumvip.agent.app.member.PortReport;
import dev.quorumvip.api.BlockedPort;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.NodeStatus;
import java.util.List;

/**
 * Whether the members reach each other's cluster ports, in both directions and by TCP and UDP. Only running agents can test that,
 * so this reads the status of the one on this machine.
 */
final class ClusterPortsCheck {
    private static final String WHAT = "cluster ports";

    private ClusterPortsCheck() {}

    static Finding of(NodeStatus status) {
        List<BlockedPort> blocked = status.blockedPorts();
        if (status.state() != MembershipState.MEMBER) {
            return Finding.warn(
                    WHAT,
                    "not tested: the agent is in no cluster",
                    "if it should be a member, check the secret, and that UDP is open to its peers and to "
                            + status.node().clusterAddress());
        }
        if (blocked == null) {
            return Finding.warn(
                    WHAT,
                    "no result: the test still runs, or the leader is unreachable or older than 0.3.0",
                    "run doctor again in a few seconds");
        }
        return blocked.isEmpty()
                ? Finding.ok(WHAT, "open between the running members, TCP and UDP, in both directions")
                : Finding.fail(WHAT, String.join("; ", PortReport.sentences(blocked)), "");
    }
}
