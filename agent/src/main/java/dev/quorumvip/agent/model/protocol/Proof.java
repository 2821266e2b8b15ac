package dev.quorumvip.agent.model.protocol;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.finding.DiskState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a node has recently done of the work that a failover asks of it (docs/adr/0014-node-table-and-rehearsals.md).
 *
 * @param sync how long one sync took in the last write that finished
 * @param gates false if the node cannot open a gate of an address family that it may need
 * @param age the time since all rehearsals had last passed; empty if they never have
 * @param roundTripLimit the node binds an address only if a majority of the voters answers faster than this
 * @param leaseNeeded a lease duration with which all voters would answer fast enough; zero if they do
 * @param roundTrips to the other voters that have answered
 */
public record Proof(
        DiskState disk,
        Duration sync,
        boolean gates,
        Optional<Duration> age,
        Duration roundTripLimit,
        Duration leaseNeeded,
        List<RoundTrip> roundTrips) {

    /** The shortest time in which a voter has recently acknowledged a renewal. */
    public record RoundTrip(NodeId voter, Duration duration) {}

    public Proof {
        roundTrips = List.copyOf(roundTrips);
    }

    public Optional<Duration> roundTripTo(NodeId voter) {
        return roundTrips.stream()
                .filter(trip -> trip.voter.equals(voter))
                .map(RoundTrip::duration)
                .findFirst();
    }

    public boolean isTooLong(Duration roundTrip) {
        return roundTrip.compareTo(roundTripLimit) >= 0;
    }

    /** The voters whose acks come too late to help this node take a VIP over. */
    public List<NodeId> distantVoters() {
        return roundTrips.stream()
                .filter(trip -> isTooLong(trip.duration))
                .map(RoundTrip::voter)
                .toList();
    }
}
