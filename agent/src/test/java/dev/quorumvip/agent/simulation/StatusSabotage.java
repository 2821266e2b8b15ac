package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.finding.DiskState;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Reach;
import dev.quorumvip.agent.model.protocol.Message.SegmentReach;
import dev.quorumvip.agent.model.protocol.Message.Segments;
import dev.quorumvip.agent.model.protocol.Message.Unreachable;
import dev.quorumvip.agent.model.protocol.Proof;
import java.util.List;

/** A report that arrives changed, so that the status becomes untrue. {@link StatusTrial} has to notice that. */
enum StatusSabotage {
    NONE,

    /** As in 0.3.0, a member that does not answer at all is missing from the results of the port tests. */
    SILENT_MEMBERS_COUNT_AS_REACHED,

    /** As in 0.4.0, a member that renews its lease is assumed to be able to write. */
    DISKS_ARE_ASSUMED,
    /** As in 0.4.0, a voter that answers at all is assumed to answer in time. */
    DISTANCE_IS_IGNORED,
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
            case Message.Proofs report
            when this == DISKS_ARE_ASSUMED ->
                with(report, DiskState.OK, report.proof().roundTrips());
            case Message.Proofs report
            when this == DISTANCE_IS_IGNORED -> with(report, report.proof().disk(), List.of());
            default -> message;
        };
    }

    private static List<NodeId> without(List<NodeId> nodes, List<NodeId> others) {
        return nodes.stream().filter(node -> !others.contains(node)).toList();
    }

    private static Message.Proofs with(Message.Proofs report, DiskState disk, List<Proof.RoundTrip> roundTrips) {
        Proof proof = report.proof();
        return new Message.Proofs(
                report.clusterId(),
                report.session(),
                new Proof(
                        disk,
                        proof.sync(),
                        proof.gates(),
                        proof.age(),
                        proof.roundTripLimit(),
                        proof.leaseNeeded(),
                        roundTrips));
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
