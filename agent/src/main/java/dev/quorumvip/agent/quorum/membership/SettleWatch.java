package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.quorum.lease.ClockRate;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Completes a change of the voter set. It asks the voters of the former set to acknowledge no more renewals under it.
 * The change has settled when every majority of the former set contains a voter that has promised so and whose earlier
 * acknowledgements have all expired.
 */
public final class SettleWatch {
    private final long askAgainNanos;
    private @Nullable VoterSetVersion watched;
    private final Set<NodeId> promised = new HashSet<>();
    private final Map<NodeId, Announced> announced = new HashMap<>();
    private boolean asked;
    private long askedAt;

    private record Announced(VoterSetVersion version, long settledAt) {}

    /** @param askAgainNanos how long to wait for answers before asking again */
    public SettleWatch(long askAgainNanos) {
        this.askAgainNanos = askAgainNanos;
    }

    /**
     * Decides whether to ask the voters of the former set.
     *
     * @param settling the voter set before the current one, while its change has not settled
     * @return the former set if its voters are to be asked now
     */
    public Optional<VoterSet> tick(Optional<VoterSet> settling, long now) {
        if (settling.isEmpty()) {
            clear();
            return Optional.empty();
        }
        VoterSet former = settling.get();
        if (!former.version().equals(watched)) {
            clear();
            watched = former.version();
        }
        if (asked && now - askedAt < askAgainNanos) {
            return Optional.empty();
        }
        asked = true;
        askedAt = now;
        return settling;
    }

    /**
     * A voter of the former set has promised to acknowledge nothing under {@code version} any more, and its earlier
     * acknowledgements have expired.
     */
    public void settled(NodeId voter, VoterSetVersion version) {
        if (version.equals(watched)) {
            promised.add(voter);
        }
    }

    /**
     * A voter has promised to acknowledge nothing under {@code version} any more, and its earlier acknowledgements expire
     * {@code within} that time on its own clock. Call it on every node: the next leader may have to settle without that voter.
     */
    public void announced(NodeId voter, VoterSetVersion version, Duration within, long now) {
        announced.merge(
                voter,
                new Announced(version, now + ClockRate.stretch(within.toNanos())),
                (before, next) -> next.version.compareTo(before.version) > 0 ? next : before);
    }

    /** Whether every majority of the former set contains a voter that has settled. */
    public boolean ready(VoterSet former, long now) {
        announced.forEach((voter, notice) -> {
            if (now - notice.settledAt >= 0) {
                settled(voter, notice.version);
            }
        });
        return former.version().equals(watched) && former.needsOneOf(promised);
    }

    /** Forgets all answers. Call it when this node loses leadership. */
    public void clear() {
        watched = null;
        promised.clear();
        asked = false;
    }
}
