package dev.quorumvip.cli.doctor;

import dev.quorumvip.agent.linux.nftables.NftFence;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.util.List;
import java.util.function.LongSupplier;

/** What this process, and so an agent, can do here: found out by doing it. */
final class ProcessChecks {

    /** Debian calls it 0.8 for its first ABI; others follow upstream. */
    static final List<String> LIBPCAP = List.of("libpcap.so.0.8", "libpcap.so.1", "libpcap.so");

    /** Its own, so that it touches no agent's. */
    private static final String FENCE_TABLE = "quorumvip_doctor";

    private static final int CLOCK_STEPS = 20;

    /** Enough readings to outlast the longest tick, 10 ms, on the slowest machine. */
    private static final int MOST_CLOCK_READINGS = 50_000_000;

    /** Half of the shortest renewal interval. */
    private static final long COARSEST_CLOCK_STEP_NANOS = 5_000_000;

    private ProcessChecks() {}

    /**
     * Whether the dynamic linker finds libpcap, through which the agent announces addresses.
     *
     * @param names the names that it may have
     */
    static CheckOutcome libpcap(List<String> names) {
        return names.stream()
                .filter(ProcessChecks::loads)
                .findFirst()
                .map(name -> CheckOutcome.ok("libpcap", name + " loads"))
                .orElseGet(() -> CheckOutcome.fail(
                        "libpcap",
                        "cannot be loaded. The agent needs libpcap to announce addresses",
                        "run 'apt-get install libpcap0.8' or 'dnf install libpcap'"));
    }

    private static boolean loads(String name) {
        try (Arena arena = Arena.ofConfined()) {
            SymbolLookup.libraryLookup(name, arena);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Arms a fence and takes it away again. */
    @FunctionalInterface
    interface Trial {
        void arm() throws IOException;
    }

    /** Whether the kernel fence can be armed, by arming one that guards nothing. */
    static CheckOutcome kernelFence() {
        return kernelFence(() -> NftFence.open(
                        FENCE_TABLE, FailoverProfile.DEFAULT.timing().leaseDuration(), System::nanoTime)
                .close());
    }

    static CheckOutcome kernelFence(Trial trial) {
        try {
            trial.arm();
            return CheckOutcome.ok("kernel fence", "can be armed");
        } catch (IOException e) {
            return CheckOutcome.warn(
                    "kernel fence",
                    "is not available, so this machine holds no VIPs unless kernel-fence is off: " + e.getMessage(),
                    "the fence needs " + NftFence.NEEDS);
        }
    }

    /**
     * Whether the monotonic clock advances, in steps much shorter than a lease, and never goes back.
     *
     * @param nanos the clock
     */
    static CheckOutcome monotonicClock(LongSupplier nanos) {
        long last = nanos.getAsLong();
        long smallest = Long.MAX_VALUE;
        int steps = 0;
        for (int reading = 0; steps < CLOCK_STEPS && reading < MOST_CLOCK_READINGS; reading++) {
            long now = nanos.getAsLong();
            long step = now - last;
            if (step < 0) {
                return badClock("went back by " + -step + " ns");
            }
            if (step > 0) {
                smallest = Math.min(smallest, step);
                steps++;
            }
            last = now;
        }
        if (steps < CLOCK_STEPS) {
            return badClock("does not advance");
        }
        String advances = "advances by " + smallest + " ns at a time";
        return smallest > COARSEST_CLOCK_STEP_NANOS
                ? badClock(advances + ", which is too coarse for leases")
                : CheckOutcome.ok("monotonic clock", advances);
    }

    private static CheckOutcome badClock(String detail) {
        return CheckOutcome.fail(
                "monotonic clock", detail, "choose another clock with the kernel parameter 'clocksource='");
    }
}
