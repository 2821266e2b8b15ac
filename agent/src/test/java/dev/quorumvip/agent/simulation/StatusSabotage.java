package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Reach;
import dev.quorumvip.agent.model.protocol.Message.SegmentReach;
import dev.quorumvip.agent.model.protocol.Message.Segments;
import dev.quorumvip.agent.model.protocol.Message.Unreachable;
import java.util.List;

/** A report that arrives changed, so that the status becomes untrue. {@link StatusTrial} has to notice that. */
enum StatusSabotage {
    NONE,

    /** As in 0.3.0, a member that does not answer at all is missing from the results of the port tests. */
    SILENT_MEMBERS_COUNT_AS_REACHED,

    /** A blocked TCP port is missing from those results. */
    TCP_IS_IGNORED,

    /** A node that gets no answers on a segment counts as connected. */
    SILENCE_COUNTS_AS_CONNECTED,

    /** The same only while a machine is down, much as 0.3.0 forgot a dead switch port with the node that had shown it. */
    A_DEAD_PORT_IS_FORGOTTEN;

    Message.InCluster apply(Message.InCluster message, CalmCluster cluster) {
        return switch (message) {
            case Unreachable ports
            when this == SILENT_MEMBERS_COUNT_AS_REACHED ->
                new Unreachable(
                        ports.clusterId(), without(ports.tcp(), ports.udp()), without(ports.udp(), ports.tcp()));
            case Unreachable ports
            when this == TCP_IS_IGNORED -> new Unreachable(ports.clusterId(), List.of(), ports.udp());
            case Segments report when this == SILENCE_COUNTS_AS_CONNECTED -> connected(report);
            case Segments report
            when this == A_DEAD_PORT_IS_FORGOTTEN
                    && !cluster.world.machines().stream().allMatch(SimulatedMachine::runs) -> connected(report);
            default -> message;
        };
    }

    private static List<NodeId> without(List<NodeId> nodes, List<NodeId> others) {
        return nodes.stream().filter(node -> !others.contains(node)).toList();
    }

    private static Segments connected(Segments report) {
        return new Segments(
                report.clusterId(),
                report.session(),
                report.segments().stream()
                        .map(each -> new SegmentReach(each.segment(), Reach.CONNECTED))
                        .toList());
    }
}
