package dev.quorumvip.agent.runtime;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Keeps the heap in proportion to its live data. The serial collector lets garbage fill the old generation up to the heap's limit
 * before it collects there, so an agent with one VIP would grow to the size that thousands need.
 */
public final class HeapTrim implements Runnable {
    /** A full collection pauses the agent for some tens of milliseconds, so it must be rare. */
    private static final long LEAST_GARBAGE = 20 << 20;

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final LongSupplier used;
    private final Runnable collect;

    /** The live data of an agent without VIPs, until the first collection. */
    private long live = 12 << 20;

    HeapTrim(LongSupplier used, Runnable collect) {
        this.used = used;
        this.collect = collect;
    }

    /** Watches this process's heap until the result is closed. */
    public static AutoCloseable start() {
        Runtime runtime = Runtime.getRuntime();
        Thread thread = Threads.periodic(
                "heap", INTERVAL, new HeapTrim(() -> runtime.totalMemory() - runtime.freeMemory(), runtime::gc));
        thread.start();
        return thread::interrupt;
    }

    @Override
    public void run() {
        if (used.getAsLong() > live + Math.max(LEAST_GARBAGE, live)) {
            collect.run();
            live = used.getAsLong();
        }
    }
}
