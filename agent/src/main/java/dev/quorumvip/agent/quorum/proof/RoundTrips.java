package dev.quorumvip.agent.quorum.proof;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Proof;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Measures the round trip to each voter, from this node's renewals and their acks. A lease shows only the fastest majority, but
 * after a failure a slower one is left.
 */
public final class RoundTrips {
    /** The send times of this many rounds are kept. An ack of an older round counts as one of the oldest. */
    private static final int ROUNDS = 64;

    /** The shortest of this many round trips counts, because one round in time is enough to bind an address. */
    private static final int SAMPLES = 8;

    private final long[] sentAt = new long[ROUNDS];
    private final Map<NodeId, Samples> voters = new TreeMap<>();
    private long epoch;
    private long lastRound;

    private static final class Samples {
        private final long[] nanos = new long[SAMPLES];
        private long count;

        Duration shortest() {
            return Duration.ofNanos(Arrays.stream(nanos).limit(count).min().orElseThrow());
        }
    }

    public void sent(Message.Renew renew, long now) {
        epoch = renew.session().epoch();
        lastRound = renew.round();
        sentAt[(int) (lastRound % ROUNDS)] = now;
    }

    public void acknowledged(NodeId voter, Message.Ack ack, long now) {
        if (ack.session().epoch() == epoch && ack.round() > 0 && ack.round() <= lastRound) {
            long round = Math.max(ack.round(), lastRound - ROUNDS + 1);
            Samples samples = voters.computeIfAbsent(voter, first -> new Samples());
            samples.nanos[(int) (samples.count++ % SAMPLES)] = now - sentAt[(int) (round % ROUNDS)];
        }
    }

    /**
     * The round trips to those of these voters that have answered. Empty while a voter has answered only a few times, and never
     * within the limit: it may be distant, or have had a slow start.
     */
    public Optional<List<Proof.RoundTrip>> to(Set<NodeId> current, Duration limit) {
        voters.keySet().retainAll(current);
        List<Proof.RoundTrip> trips = new ArrayList<>();
        for (Map.Entry<NodeId, Samples> voter : voters.entrySet()) {
            Duration shortest = voter.getValue().shortest();
            if (voter.getValue().count < SAMPLES && shortest.compareTo(limit) >= 0) {
                return Optional.empty();
            }
            trips.add(new Proof.RoundTrip(voter.getKey(), shortest));
        }
        return Optional.of(trips);
    }
}
