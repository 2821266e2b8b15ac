package dev.quorumvip.e2e.net;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How long processes of this machine have waited for a processor, as the kernel counts it (psi, {@code
 * Documentation/accounting/psi.rst}), or for the host of this virtual machine. It tells a slow machine from a slow program.
 */
public final class ProcessorWaits {
    private static final Path PRESSURE = Path.of("/proc/pressure/cpu");
    private static final Pattern SOME = Pattern.compile("some .*total=(\\d+)");

    private static final Duration LOOK = Duration.ofMillis(500);

    private final long startNanos = System.nanoTime();
    private final Duration waitedBefore = total();
    private final ProcessorTimes timesBefore = ProcessorTimes.now();

    private ProcessorWaits() {}

    /** Begins to count. */
    public static ProcessorWaits start() {
        return new ProcessorWaits();
    }

    /**
     * The share of the time since the start in which some process had to wait, 0 to 1. A kernel that does not count tells of
     * none.
     */
    public double share() {
        double elapsed = Math.max(1, System.nanoTime() - startNanos);
        double waited = total().minus(waitedBefore).toNanos() / elapsed;
        return Math.clamp(waited + ProcessorTimes.now().stolenSince(timesBefore), 0, 1);
    }

    /** Waits until processes find a processor free when they want one, but no longer than the limit. */
    public static void awaitFew(double share, Duration limit) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        ProcessorWaits waits;
        do {
            waits = start();
            Thread.sleep(LOOK);
        } while (waits.share() >= share && System.nanoTime() - deadline < 0);
    }

    private static Duration total() {
        try {
            Matcher some = SOME.matcher(Files.readString(PRESSURE));
            return some.find() ? Duration.ofNanos(Long.parseLong(some.group(1)) * 1_000) : Duration.ZERO;
        } catch (IOException e) {
            return Duration.ZERO;
        }
    }
}
