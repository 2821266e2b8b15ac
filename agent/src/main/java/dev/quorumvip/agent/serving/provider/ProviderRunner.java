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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** Runs the provider program in the background. Calls that share an address run one after the other, in order. */
public final class ProviderRunner implements AutoCloseable {
    /** A machine may get hundreds of VIPs at once, and a cloud's command line tool needs about 100 MiB. */
    private static final int MOST_AT_ONCE = 4;

    /** How long to wait for a killed program to end. */
    private static final Duration KILLED = Duration.ofSeconds(1);

    private final Provider provider;
    private final ProgramRunner programs;
    private final Semaphore slots = new Semaphore(MOST_AT_ONCE, true);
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
        slots.acquire();
        try {
            return programs.run(call.command(provider.command()), call.environment(), provider.timeout());
        } finally {
            slots.release();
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
