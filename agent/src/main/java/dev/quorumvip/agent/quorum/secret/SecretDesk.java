package dev.quorumvip.agent.quorum.secret;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SecretAnswer;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.FoundingWindow;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.log.Consensus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers machines that ask a member for the secret without a token, and ends the {@link FoundingWindow} after a time without a new
 * member. Each hand-out is committed first, because this member's state may be old.
 */
public final class SecretDesk {

    private static final Logger LOG = LoggerFactory.getLogger(SecretDesk.class);

    /** Time enough to start the next machine by hand. */
    public static final Duration QUIET_LIMIT = Duration.ofMinutes(10);

    private static final Duration TICK = Duration.ofSeconds(1);

    private final NodeId self;
    private final AgentLoop loop;
    private final InstantSource wallClock;
    private final Consensus consensus;
    private final Supplier<ClusterState> newest;
    private Optional<Command.TimeFounding> timed = Optional.empty();
    private long endsAtNanos;
    private boolean proposing;

    /** @param newest the newest state that this member knows */
    public SecretDesk(
            NodeId self, AgentLoop loop, InstantSource wallClock, Consensus consensus, Supplier<ClusterState> newest) {
        this.self = self;
        this.loop = loop;
        this.wallClock = wallClock;
        this.consensus = consensus;
        this.newest = newest;
    }

    /** Times the window, until the state shows that there is none. */
    public void watch() {
        ClusterState state = newest.get();
        Optional<FoundingWindow> window = state.founding().filter(FoundingWindow::isForAnyone);
        if (window.isEmpty() && state.level().covers(FeatureLevel.SIXTH)) {
            return;
        }
        if (window.filter(this::hasRunOut).isPresent()) {
            propose(new Command.EndFounding());
        } else if (window.filter(open -> open.quietSince().isEmpty()).isPresent()
                && consensus.leadership().leading()) {
            propose(new Command.TimeFounding(self, wallClock.millis()));
        }
        loop.after(TICK, this::watch);
    }

    /** The wall clock is read once, so that the time for which this machine was off counts. */
    private boolean hasRunOut(FoundingWindow window) {
        if (!window.quietSince().equals(timed)) {
            timed = window.quietSince();
            long passedMillis = timed.filter(since -> since.node().equals(self))
                    .map(since -> Math.clamp(wallClock.millis() - since.atEpochMillis(), 0, QUIET_LIMIT.toMillis()))
                    .orElse(0L);
            endsAtNanos = loop.now() + QUIET_LIMIT.minusMillis(passedMillis).toNanos();
        }
        return timed.isPresent() && loop.now() - endsAtNanos >= 0;
    }

    private void propose(Command command) {
        if (!proposing) {
            proposing = true;
            loop.whenDone(consensus.propose(List.of(command)), (outcomes, failure) -> proposing = false);
        }
    }

    public CompletableFuture<SecretAnswer> answer(NodeId node, ClusterAddress address) {
        ClusterState state = newest.get();
        if (!state.founded()) {
            return CompletableFuture.completedFuture(SecretAnswer.NOT_YET);
        }
        if (state.founding()
                .filter(window -> window.admits(node, address) && !hasRunOut(window))
                .isEmpty()) {
            return CompletableFuture.completedFuture(SecretAnswer.TOKEN_NEEDED);
        }
        CompletableFuture<SecretAnswer> answer = new CompletableFuture<>();
        loop.whenDone(consensus.propose(List.of(new Command.HandOutSecret(node, address))), (outcomes, failure) -> {
            if (failure != null) {
                answer.complete(SecretAnswer.NOT_YET);
            } else if (outcomes.getFirst().accepted()) {
                LOG.atInfo()
                        .addKeyValue("address", address)
                        .log("handing out the cluster secret without a token, because the cluster is being founded");
                answer.complete(SecretAnswer.GRANTED);
            } else {
                answer.complete(SecretAnswer.TOKEN_NEEDED);
            }
        });
        return answer;
    }
}
