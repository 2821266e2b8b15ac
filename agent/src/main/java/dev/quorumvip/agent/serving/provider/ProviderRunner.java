package dev.quorumvip.agent.serving.provider;

import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.serving.ProgramRunner;
import dev.quorumvip.agent.serving.ProgramRunner.Ended;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Runs the provider program in the background. Calls that share an address run one after the other, in order. */
public final class ProviderRunner implements AutoCloseable {
    /** A machine may get hundreds of VIPs at once, and a cloud's command line tool needs about 100 MiB. */
    private static final int MOST_STARTING = 4;

    /** A call that takes longer than this may hang, so it lets the next one start. */
    private static final Duration STARTING = Duration.ofSeconds(2);

    private static final int MOST_AT_ONCE = 32;

    /** How long to wait for a killed program to end. */
    private static final Duration KILLED = Duration.ofSeconds(1);

    private final Provider provider;
    private final ProgramRunner programs;
    private final Semaphore slots = new Semaphore(MOST_AT_ONCE, true);
    private final Semaphore starting = new Semaphore(MOST_STARTING, true);

    /** For the VIPs whose last call was killed at its timeout. They wait only for each other. */
    private final Semaphore hangingSlots = new Semaphore(MOST_AT_ONCE / 2, true);

    private final Set<String> hanging = ConcurrentHashMap.newKeySet();
    private final Map<Thread, ProviderCall> unfinished = new ConcurrentHashMap<>();

    public ProviderRunner(Provider provider, ProgramRunner programs) {
        this.provider = provider;
        this.programs = programs;
    }

    /** Starts a call; from one thread only. Cancelling the result kills the program. */
    public CompletableFuture<Ended> start(ProviderCall call) {
        List<Thread> earlier = unfinished.entrySet().stream()
                .filter(other -> !Collections.disjoint(other.getValue().ips(), call.ips()))
                .map(Map.Entry::getKey)
                .toList();
        CompletableFuture<Ended> result = new CompletableFuture<>();
        Thread thread = Threads.task("provider-" + call.vip()).unstarted(() -> {
            try {
                result.complete(run(call, earlier));
            } catch (IOException e) {
                result.complete(new Ended(OptionalInt.empty(), String.valueOf(e.getMessage())));
            } catch (InterruptedException e) {
                result.cancel(false);
            } catch (RuntimeException | Error e) {
                Threads.taskFailed(e);
                result.complete(new Ended(OptionalInt.empty(), e.toString()));
            } finally {
                unfinished.remove(Thread.currentThread());
            }
        });
        unfinished.put(thread, call);
        thread.start();
        var unused = result.whenComplete((ended, cancelled) -> {
            if (cancelled != null) {
                thread.interrupt();
            }
        });
        return result;
    }

    private Ended run(ProviderCall call, List<Thread> earlier) throws IOException, InterruptedException {
        for (Thread thread : earlier) {
            thread.join();
        }
        boolean hung = hanging.remove(call.vip());
        Semaphore limit = hung ? hangingSlots : slots;
        limit.acquire();
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        try {
            if (!hung) {
                starting.acquire();
                var unused = started.completeOnTimeout(true, STARTING.toMillis(), TimeUnit.MILLISECONDS)
                        .thenRun(starting::release);
            }
            Ended ended = programs.run(call.command(provider.command()), call.environment(), provider.timeout());
            if (ended.status().isEmpty()) {
                hanging.add(call.vip());
            }
            return ended;
        } finally {
            started.complete(true);
            limit.release();
        }
    }

    /** Kills the calls that still run: by now another machine may attach their addresses. */
    @Override
    public void close() {
        List<Thread> threads = List.copyOf(unfinished.keySet());
        threads.forEach(Thread::interrupt);
        try {
            for (Thread thread : threads) {
                thread.join(KILLED);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
