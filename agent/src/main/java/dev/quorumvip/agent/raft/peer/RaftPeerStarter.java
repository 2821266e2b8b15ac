package dev.quorumvip.agent.raft.peer;

import dev.quorumvip.agent.raft.RatisConsensus;
import dev.quorumvip.agent.runtime.log.ConsensusFailure;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs one Raft peer at a time, because they all listen on the same port. */
final class RaftPeerStarter {
    private final Executor thread;
    private final Executor loop;
    private final Duration answersWithin;
    private final Consumer<ConsensusFailure> failed;

    /** Only the loop uses this. */
    private long requests;

    /** Only the thread uses this. The loop may not know of this peer yet. */
    private @Nullable RatisConsensus running;

    /**
     * @param thread closes and starts peers in order, which may take seconds
     * @param answersWithin how long a peer may wait for the leader's answers before it is closed
     */
    RaftPeerStarter(Executor thread, Executor loop, Duration answersWithin, Consumer<ConsensusFailure> failed) {
        this.thread = thread;
        this.loop = loop;
        this.answersWithin = answersWithin;
        this.failed = failed;
    }

    /**
     * Closes the former peer, if any, and starts the next. Call it from the loop.
     *
     * @param started called on the loop, unless the peer was replaced or stopped meanwhile
     */
    void start(Supplier<RatisConsensus> next, Consumer<RatisConsensus> started) {
        stop();
        long request = requests;
        thread.execute(() -> {
            RatisConsensus peer = next.get();
            try {
                peer.start();
            } catch (ConsensusFailure e) {
                failed.accept(e);
                return;
            }
            running = peer;
            loop.execute(() -> {
                if (request == requests) {
                    started.accept(peer);
                }
            });
        });
    }

    /** Runs {@code then} once the earlier calls are carried out. */
    void afterStop(Runnable then) {
        thread.execute(then);
    }

    /** Closes the peer, even if it is still starting. Call it from the loop. */
    void stop() {
        requests++;
        thread.execute(() -> {
            if (running != null) {
                running.awaitAnswers(answersWithin);
                running.close();
                running = null;
            }
        });
    }
}
