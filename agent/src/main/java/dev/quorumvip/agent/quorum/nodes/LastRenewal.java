package dev.quorumvip.agent.quorum.nodes;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.protocol.Message.Holding;
import dev.quorumvip.agent.model.protocol.Message.Renew;
import dev.quorumvip.agent.model.protocol.MessagePages;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * What a node has reported in its renewals.
 *
 * @param sinceNanos since when the node has renewed this session without a gap, and with the same {@code eligible}
 * @param pace the node's renewal interval; its profile may be slower than this node's
 * @param holdings merged from all pages. Later renewals of the session modify this set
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
        NavigableSet<Holding> holdings) {

    /** A node with a slower profile than this node's counts as silent after this many of its own intervals. */
    private static final int RENEWALS_MISSED = 3;

    /** The limit on a follower, which may receive only every third renewal. */
    private static final int RENEWALS_MISSED_BY_FOLLOWER = 5;

    /** The first renewal that arrives from a node. */
    static LastRenewal first(Renew renew, ClusterAddress from, long now) {
        return of(renew, from, now, now, Duration.ZERO, page(renew));
    }

    /** @param gap the longest silence that does not count as a gap */
    LastRenewal next(Renew renew, ClusterAddress from, Duration gap, long now) {
        if (renew.session().epoch() != epoch) {
            return of(renew, from, now, now, pace, page(renew));
        }
        long since = renew.eligible() == eligible && isRecent(gap, now) ? sinceNanos : now;
        return of(renew, from, now, since, paceWith(renew, now), holdingsWith(renew));
    }

    private static LastRenewal of(
            Renew renew, ClusterAddress from, long now, long since, Duration pace, NavigableSet<Holding> holdings) {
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

    /** The node's holdings under this grant, one for each interface. */
    public List<Holding> holdings(GrantNumber grant) {
        return holdings.tailSet(new Holding(grant, 0, "", 0), true).stream()
                .takeWhile(holding -> holding.grant().equals(grant))
                .toList();
    }

    /** The first of them. */
    public Optional<Holding> holding(GrantNumber grant) {
        return Optional.ofNullable(holdings.ceiling(new Holding(grant, 0, "", 0)))
                .filter(holding -> holding.grant().equals(grant));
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

    /** A moving average, so that a single pause or early renewal barely changes the pace. */
    private Duration paceWith(Renew renew, long now) {
        if (round >= renew.round()) {
            return pace;
        }
        long last = (now - atNanos) / (renew.round() - round);
        // Duration arithmetic would use BigDecimal, and this runs for every renewal.
        return Duration.ofNanos(pace.isZero() ? last : (7 * pace.toNanos() + last) / 8);
    }

    /**
     * Replaces the range of grants that the page in this renewal covers. Other grants are kept, even if the node has repaginated
     * its list.
     */
    private NavigableSet<Holding> holdingsWith(Renew renew) {
        NavigableSet<Holding> page = page(renew);
        int pages = renew.holdingPages();
        if (pages == 1) {
            return page;
        }
        if (!page.isEmpty()) {
            int number = MessagePages.pageOf(renew.round(), pages);
            var covered = number == 0 ? holdings : holdings.tailSet(page.first(), true);
            (number == pages - 1 ? covered : covered.headSet(page.last(), true)).clear();
            holdings.addAll(page);
        }
        return holdings;
    }

    private static NavigableSet<Holding> page(Renew renew) {
        NavigableSet<Holding> page = new TreeSet<>(Holding.ORDER);
        page.addAll(renew.holding());
        return page;
    }
}
