package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.LogCodec;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.runtime.log.Consensus;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Batches the commands of several REST clients into one log entry. Commands that arrive while an entry is being committed wait
 * for the next entry, because each entry costs every node one disk write, regardless of its number of commands. After an entry
 * with several commands, the next one is delayed briefly, so that the clients' follow-up commands can join it.
 *
 * <p>Thread-safe. The queue is bounded by the number of concurrent requests.
 */
public final class GatheredProposals {
    /** The size at which an entry is full. The hard limit is 128 KiB, and a single definition may take half of that. */
    static final int ENTRY_BYTES = 64 * 1024;

    private static final Duration MOMENT = Duration.ofMillis(50);

    /**
     * The delay per command of a burst, which limits the rate to 100 changes a second. A higher rate fills the heap with garbage,
     * and on busy cores the collection outlasts a lease.
     */
    static final Duration PACE = Duration.ofMillis(10);

    private final Consensus consensus;
    private final Function<Duration, Executor> after;
    private final Queue<Wanted> waiting = new ArrayDeque<>();
    private boolean underWay;

    private record Wanted(Command command, int bytes, Duration extraTime, CompletableFuture<Outcome> outcome) {}

    public GatheredProposals(Consensus consensus) {
        this(consensus, pause -> CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS));
    }

    GatheredProposals(Consensus consensus, Function<Duration, Executor> after) {
        this.consensus = consensus;
        this.after = after;
    }

    /**
     * Completes with the command's outcome, or fails with the reason why its entry is not in the log. If it is
     * cancelled early enough, the command is not proposed.
     */
    public CompletableFuture<Outcome> propose(Command command, Duration extraTime) {
        int bytes = LogCodec.encodeEntry(List.of(command)).length;
        Wanted wanted = new Wanted(command, bytes, extraTime, new CompletableFuture<>());
        synchronized (waiting) {
            waiting.add(wanted);
        }
        proposeNext();
        return wanted.outcome;
    }

    private void proposeNext() {
        List<Wanted> entry = take();
        if (!entry.isEmpty()) {
            var unused = consensus
                    .propose(
                            entry.stream().map(Wanted::command).toList(),
                            Collections.max(
                                    entry.stream().map(Wanted::extraTime).toList()))
                    .whenComplete((outcomes, failure) -> done(entry, outcomes, failure));
        }
    }

    /** The next entry; empty if no command is queued or an entry is being committed. */
    private List<Wanted> take() {
        List<Wanted> entry = new ArrayList<>();
        synchronized (waiting) {
            waiting.removeIf(wanted -> wanted.outcome.isDone());
            int bytes = 0;
            while (!underWay && !waiting.isEmpty()) {
                bytes += waiting.element().bytes;
                if (!entry.isEmpty() && bytes > ENTRY_BYTES) {
                    break;
                }
                entry.add(waiting.remove());
            }
            underWay |= !entry.isEmpty();
        }
        return entry;
    }

    private void goOn() {
        synchronized (waiting) {
            underWay = false;
        }
        proposeNext();
    }

    private void done(List<Wanted> entry, @Nullable List<Outcome> outcomes, @Nullable Throwable failure) {
        if (entry.size() == 1) {
            goOn();
        } else {
            after.apply(Collections.max(List.of(MOMENT, PACE.multipliedBy(entry.size()))))
                    .execute(this::goOn);
        }
        for (int i = 0; i < entry.size(); i++) {
            if (outcomes != null) {
                entry.get(i).outcome.complete(outcomes.get(i));
            } else {
                entry.get(i).outcome.completeExceptionally(failure);
            }
        }
    }
}
