package dev.quorumvip.agent.quorum.spare;

import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.StateDelta;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest replicated state that this member knows. A voter has it in its replica. A spare copies it from the leader whenever the
 * voters report that the log has grown. The copy is about a second old, so no decision about leases or votes may use it.
 */
public final class StateCopy {
    private static final Logger LOG = LoggerFactory.getLogger(StateCopy.class);

    /** The state of a member that has learned nothing yet. */
    public static final Applied EMPTY = new Applied(StateDelta.WHOLE, ClusterState.unfounded());

    static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** The delay of a query that a VIP waits for. It combines a burst of assignments. */
    private static final Duration URGENT = Duration.ofMillis(20);

    /** Queries the leader. */
    @FunctionalInterface
    public interface Source {
        /**
         * Completes with the leader's state, decoded on another thread than the loop's; empty if there is nothing to ask for.
         *
         * @param votersIndex the highest log index that a voter has reported
         */
        Optional<CompletableFuture<Applied>> fetch(Applied known, long votersIndex);
    }

    private final AgentLoop loop;
    private final Consensus consensus;
    private final LongSupplier votersIndex;
    private final Source source;
    private final Consumer<Applied> listener;
    private final Alarm next;
    private Applied copy = EMPTY;
    private boolean fetching;
    private boolean needed;

    /** @param listener receives each new copy */
    public StateCopy(
            AgentLoop loop, Consensus consensus, LongSupplier votersIndex, Source source, Consumer<Applied> listener) {
        this.loop = loop;
        this.consensus = consensus;
        this.votersIndex = votersIndex;
        this.source = source;
        this.listener = listener;
        this.next = new Alarm(loop, this::fetch);
    }

    public void start() {
        loop.every(POLL_INTERVAL, this::fetch);
    }

    /** The newer of the replica and the copy. A new voter's replica is the older one while it catches up. */
    public Applied newest() {
        Applied replica = consensus.applied();
        if (replica.state().founded() && replica.index() >= copy.index()) {
            copy = EMPTY;
            return replica;
        }
        return copy;
    }

    /** Call while a missing definition blocks this member. A spare asks at once, and a voter if its replica lags until the next poll. */
    public void needed() {
        needed = true;
        if (!consensus.applied().state().founded()) {
            next.within(URGENT);
        }
    }

    private void fetch() {
        boolean wanted = needed || !consensus.applied().state().founded();
        needed = false;
        if (fetching || !wanted) {
            return;
        }
        source.fetch(newest(), votersIndex.getAsLong()).ifPresent(answer -> {
            fetching = true;
            loop.whenDone(answer, this::fetched);
        });
    }

    private void fetched(@Nullable Applied state, @Nullable Throwable failure) {
        fetching = false;
        if (state != null && state.state().founded() && state.index() >= newest().index()) {
            copy = state;
            listener.accept(state);
        } else if (failure != null && failure.getCause() instanceof IllegalArgumentException unreadable) {
            LOG.atWarn()
                    .addKeyValue("reason", unreadable.getMessage())
                    .log("cannot read the definitions that the leader sent");
        }
    }
}
