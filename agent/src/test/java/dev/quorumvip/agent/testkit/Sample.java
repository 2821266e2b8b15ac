package dev.quorumvip.agent.testkit;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.ReconfigurationEpoch;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.Holding;
import dev.quorumvip.agent.model.state.Command;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** A cluster of three voters A, B and C, and what they say. */
public final class Sample {
    public static final UUID CLUSTER = new UUID(7, 7);
    public static final NodeId A = new NodeId(1);
    public static final NodeId B = new NodeId(2);
    public static final NodeId C = new NodeId(3);
    public static final NodeId D = new NodeId(4);
    public static final Duration PROMISE = Duration.ofMillis(2_450);

    private Sample() {}

    public static ClusterAddress address(NodeId node) {
        return ClusterAddress.parse("192.0.2." + node + ":8800");
    }

    public static VoterSet voters(long version, NodeId... nodes) {
        TreeMap<NodeId, ClusterAddress> members = new TreeMap<>();
        for (NodeId node : nodes) {
            members.put(node, address(node));
        }
        return new VoterSet(new VoterSetVersion(version), members);
    }

    public static SessionId session(NodeId node, long epoch) {
        return new SessionId(node, epoch);
    }

    public static AssignedVip assigned(String name, long grant) {
        return new AssignedVip(
                name,
                new GrantNumber(grant),
                List.of(VipAddress.parse("192.0.2.100/24")),
                new InterfaceChoice.NodeDefault(),
                false,
                Optional.empty());
    }

    public static AssignedVip revoked(AssignedVip vip) {
        return new AssignedVip(vip.vip(), vip.grant(), vip.addresses(), vip.interfaceChoice(), true, vip.probe());
    }

    public static Message.Renew renewal(NodeId node, long epoch, boolean eligible, Holding... holding) {
        return renewal(session(node, epoch), PROMISE, eligible, holding);
    }

    public static Message.Renew renewal(SessionId session, Duration promise, boolean eligible, Holding... holding) {
        return new Message.Renew(CLUSTER, session, 1, VoterSetVersion.FIRST, promise, eligible, 1, 1, List.of(holding));
    }

    /**
     * A founds the cluster, and B and C become members and voters; the voter set's version is 3, and all is settled.
     */
    public static void found(ScriptedConsensus log) {
        log.append(new Command.Found(CLUSTER, A, "a", address(A)));
        for (NodeId node : List.of(B, C)) {
            log.append(new Command.AddMember(node, node.equals(B) ? "b" : "c", address(node)));
            VoterSet now = log.state().voters().orElseThrow();
            log.append(new Command.ChangeVoters(
                    ReconfigurationEpoch.NONE,
                    now.version(),
                    now.with(node, address(node)).members()));
            log.append(new Command.Settled(now.version().next()));
        }
    }
}
