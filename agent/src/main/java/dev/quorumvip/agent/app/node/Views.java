package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.net.rest.MemberLookup;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.SharedAnswers;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.status.ClusterStatusReport;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.VipStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Gets the leader's view of the cluster, for a node without a current replica. The answer is kept for half a second,
 * because clients poll the status.
 */
final class Views {
    private static final Duration FRESH = Duration.ofMillis(500);
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final long self;
    private final Consensus consensus;
    private final AgentLoop loop;
    private Optional<View> latest = Optional.empty();
    private long latestAt;
    private volatile boolean outdated;

    Views(long self, Consensus consensus, AgentLoop loop) {
        this.self = self;
        this.consensus = consensus;
        this.loop = loop;
    }

    /** The leader's answer to such a request. Spares that ask at the same time share it. Called on a thread of the consensus. */
    static byte[] answer(SharedAnswers<byte[]> shared, Supplier<CompletableFuture<View>> view) {
        try {
            return shared.get("view", () -> Json.bytes(own(view.get())));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Waits for the leader's own view. */
    static View own(CompletableFuture<View> view) {
        return waitFor(view, () -> {
            throw new IllegalStateException("the leader cannot report the cluster's state");
        });
    }

    /**
     * The leader's view. If the leader does not answer, the last view with all states unknown; empty if there was none.
     */
    synchronized Optional<View> fromLeader() {
        return latest.isPresent() && loop.now() - latestAt < FRESH.toNanos() ? latest : freshFromLeader();
    }

    /** The same, but a kept view is used only if it has the log up to {@code index}, and this node's own changes. */
    synchronized Optional<View> fromLeader(long index) {
        return outdated || latest.filter(view -> view.logIndex() < index).isPresent()
                ? freshFromLeader()
                : fromLeader();
    }

    /** This node has proposed a change. It does not wait for a query that is under way. */
    void outdate() {
        outdated = true;
    }

    /** Whether a quorum has confirmed that the view is current. */
    static boolean isConfirmed(View view) {
        return MemberLookup.areConfirmed(view.members()) && view.vips().stream().allMatch(VipStatus::confirmed);
    }

    /** Like {@link #fromLeader()}, but it always asks. */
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

    /** A query fails when this node's peer is replaced. Then the next peer asks again, in the time that is left. */
    private byte[] askLeader() throws InterruptedException, ExecutionException, TimeoutException {
        long deadline = loop.now() + PATIENCE.toNanos();
        try {
            return consensus.query(new byte[0]).get(PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            consensus.awaitStart(Duration.ofNanos(deadline - loop.now()));
            return consensus.query(new byte[0]).get(deadline - loop.now(), TimeUnit.NANOSECONDS);
        }
    }

    /** Waits for an answer from the agent's loop; if there is none in time, returns {@code otherwise}. */
    static <T> T waitFor(CompletableFuture<T> answer, Supplier<T> otherwise) {
        try {
            return answer.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return otherwise.get();
        } catch (ExecutionException | TimeoutException e) {
            return otherwise.get();
        }
    }
}
