package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.quorum.reach.PortWatch;
import dev.quorumvip.api.BlockedPort;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.MemberStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names the machines of the blocked ports that a member knows of. */
public final class PortReport {
    private PortReport() {}

    /**
     * The blocked ports; null while none is known and a running member has still to be tested.
     *
     * @param members for their names. Without them, machines are named by their addresses
     */
    public static @Nullable List<BlockedPort> of(MemberFacts cluster, List<MemberStatus> members, long now) {
        Map<NodeId, ClusterAddress> voters = cluster.session().voters().members();
        List<BlockedPort> blocked = Stream.concat(
                        cluster.ports().stream().flatMap(ports -> ports.blocked().stream()),
                        cluster.peers().ports(now).blocked().stream())
                .distinct()
                .flatMap(port -> named(port, members, voters))
                .toList();
        boolean testing =
                cluster.ports().filter(ports -> !ports.untested().isEmpty()).isPresent();
        return blocked.isEmpty() && testing ? null : blocked;
    }

    private static Stream<BlockedPort> named(
            PortWatch.Blocked port, List<MemberStatus> members, Map<NodeId, ClusterAddress> voters) {
        Optional<MemberStatus> to = member(port.to(), members);
        return to
                .map(MemberStatus::address)
                .or(() -> Optional.ofNullable(voters.get(port.to())).map(ClusterAddress::toString))
                .map(address -> new BlockedPort(
                        member(port.from(), members).map(MemberStatus::name).orElse("this node"),
                        to.map(MemberStatus::name).orElse("a voter"),
                        address,
                        port.protocol().name()))
                .stream();
    }

    private static Optional<MemberStatus> member(NodeId node, List<MemberStatus> members) {
        return members.stream().filter(m -> m.id() == node.value()).findFirst();
    }

    /** One sentence for each port, with what to do. */
    public static List<String> sentences(List<BlockedPort> blocked) {
        return Diagnosis.ofPorts(blocked).stream().map(Finding::sentence).toList();
    }
}
