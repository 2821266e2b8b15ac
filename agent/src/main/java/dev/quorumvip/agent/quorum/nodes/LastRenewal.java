package dev.quorumvip.agent.quorum.nodes;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.protocol.Message.Holding;
import dev.quorumvip.agent.model.protocol.Message.Renew;
import dev.quorumvip.agent.model.protocol.MessagePages;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a node has reported in its renewals.
 *
 * @param sinceNanos since when the node has renewed this session without a gap, and with the same {@code eligible}
 * @param pace how long it takes from one renewal to the next: its profile may be slower than this node's
 * @param holdings from all pages. Later renewals of the session change this map
 */
public record LastRenewal(
        long atNanos,
        long sinceNanos,
        long round,
        Duration pace,
        ClusterAddress address,
        boolean eligible,
        long raftIncarnation,
        long epoch,
        NavigableMap<GrantNumber, Holding> holdings) {

    /** After so many of its own intervals a node is silent, if its profile is slower than this node's. */
    private static final int RENEWALS_MISSED = 3;

    /** The same on a follower, which may get only every third renewal. */
    private static final int RENEWALS_MISSED_BY_FOLLOWER = 5;

    /** The first renewal that arrives from a node. */
    static LastRenewal first(Renew renew, ClusterAddress from, long now) {
        return of(renew, from, now, now, Duration.ZERO, page(renew));
    }

    /** @param gap a longer silence is a gap */
    LastRenewal next(Renew renew, ClusterAddress from, Duration gap, long now) {
        if (renew.session().epoch() != epoch) {
            return of(renew, from, now, now, pace, page(renew));
        }
        long since = renew.eligible() == eligible && isRecent(gap, now) ? sinceNanos : now;
        return of(renew, from, now, since, paceWith(renew, now), holdingsWith(renew));
    }

    private static LastRenewal of(
            Renew renew,
            ClusterAddress from,
            long now,
            long since,
            Duration pace,
            NavigableMap<GrantNumber, Holding> holdings) {
        return new LastRenewal(
                now,
                since,
                renew.round(),
                pace,
                from,
                renew.eligible(),
                renew.raftIncarnation(),
                renew.session().epoch(),
                holdings);
    }

    /** What the node has on an interface under this grant. */
    public Optional<Holding> holding(GrantNumber grant) {
        return Optional.ofNullable(holdings.get(grant));
    }

    boolean isWithin(Duration span, long now) {
        return isWithin(span, RENEWALS_MISSED, now);
    }

    boolean isRecent(Duration span, long now) {
        return isWithin(span, RENEWALS_MISSED_BY_FOLLOWER, now);
    }

    private boolean isWithin(Duration span, int renewals, long now) {
        return now - atNanos <= Math.max(span.toNanos(), renewals * pace.toNanos());
    }

    /** The average of some rounds: a node that was suspended once, or renews early once, is as slow as before. */
    private Duration paceWith(Renew renew, long now) {
        if (round >= renew.round()) {
            return pace;
        }
        long last = (now - atNanos) / (renew.round() - round);
        // Duration would calculate with BigDecimal, for each renewal.
        return Duration.ofNanos(pace.isZero() ? last : (7 * pace.toNanos() + last) / 8);
    }

    /**
     * Replaces the range of grants that the page in this renewal covers. The others stay, also when the node has cut its list
     * into pages anew.
     */
    private NavigableMap<GrantNumber, Holding> holdingsWith(Renew renew) {
        NavigableMap<GrantNumber, Holding> page = page(renew);
        int pages = renew.holdingPages();
        if (pages == 1) {
            return page;
        }
        if (!page.isEmpty()) {
            int number = MessagePages.pageOf(renew.round(), pages);
            var covered = number == 0 ? holdings : holdings.tailMap(page.firstKey(), true);
            (number == pages - 1 ? covered : covered.headMap(page.lastKey(), true)).clear();
            holdings.putAll(page);
        }
        return holdings;
    }

    private static NavigableMap<GrantNumber, Holding> page(Renew renew) {
        NavigableMap<GrantNumber, Holding> page = new TreeMap<>();
        renew.holding().forEach(holding -> page.put(holding.grant(), holding));
        return page;
    }
}
