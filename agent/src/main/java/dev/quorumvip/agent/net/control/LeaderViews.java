package dev.quorumvip.agent.net.control;

import dev.quorumvip.agent.net.rest.MemberLookup;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Waiter;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.status.ClusterStatusReport;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.VipStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * Gets the leader's view of the cluster, for a node without a current replica. The answer is cached for half a second, because
 * clients poll the status.
 */
final class LeaderViews {
    private static final Duration FRESH = Duration.ofMillis(500);

    private final long self;
    private final Consensus consensus;
    private final AgentLoop loop;
    private final Waiter waiter;
    private Optional<View> latest = Optional.empty();
    private long latestAt;
    private volatile boolean outdated;

    LeaderViews(long self, Consensus consensus, AgentLoop loop, Waiter waiter) {
        this.self = self;
        this.consensus = consensus;
        this.loop = loop;
        this.waiter = waiter;
    }

    /**
     * The leader's view. If the leader does not answer, the last view with all states unknown; empty if there was none.
     */
    synchronized Optional<View> fromLeader() {
        return latest.isPresent() && loop.now() - latestAt < FRESH.toNanos() ? latest : freshFromLeader();
    }

    /** Like {@code fromLeader()}, but uses a cached view only if it includes {@code index} and this node's own changes. */
    synchronized Optional<View> fromLeader(long index) {
        return outdated || latest.filter(view -> view.logIndex() < index).isPresent()
                ? freshFromLeader()
                : fromLeader();
    }

    /** Invalidates the cache after this node has proposed a change. Does not wait for a query in progress. */
    void outdate() {
        outdated = true;
    }

    /** Whether a quorum has confirmed that the view is current. */
    static boolean isConfirmed(View view) {
        return MemberLookup.areConfirmed(view.members()) && view.vips().stream().allMatch(VipStatus::confirmed);
    }

    /** Like {@link #fromLeader()}, but bypasses the cache. */
    synchronized Optional<View> freshFromLeader() {
        outdated = false;
        try {
            View view = Json.read(askLeader(), View.class).seenBy(self);
            latest = Optional.of(view);
            latestAt = loop.now();
            return latest;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException | IOException e) {
            // The last view is returned below, with all states unknown.
        }
        outdated = true;
        return latest.map(ClusterStatusReport::unknown);
    }

    /** A query fails when this node's peer is replaced. It is then retried on the next peer, within the remaining time. */
    private byte[] askLeader() throws InterruptedException, ExecutionException, TimeoutException {
        long deadline = loop.now() + Waiter.PATIENCE.toNanos();
        try {
            return waiter.get(consensus.query(new byte[0]), Waiter.PATIENCE);
        } catch (ExecutionException e) {
            consensus.awaitStart(Duration.ofNanos(deadline - loop.now()));
            return waiter.get(consensus.query(new byte[0]), Duration.ofNanos(deadline - loop.now()));
        }
    }
}
