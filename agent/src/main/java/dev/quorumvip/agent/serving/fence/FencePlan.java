package dev.quorumvip.agent.serving.fence;

import dev.quorumvip.agent.model.ClockSlew;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.serving.address.AddressTable;
import java.time.Duration;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The times that the lease protocol has to keep with the present fence, and the lifetime of addresses.
 *
 * <p>A renewal round sent at s may set the kernel's timers until s + {@link #setWindow}. After s + {@link #promise} the
 * kernel does not serve the address any more, even if the agent is dead or suspended. So this is how long the voters
 * have to wait.
 *
 * @param setWindow how long after a round was sent the agent may still bind an address or extend its lifetime because
 *     of it
 * @param lifetime the lifetime of an address in the kernel, in whole seconds
 * @param promise how long a voter must not close the session after it has acknowledged a renewal, without the addition
 *     for ρ
 */
public record FencePlan(Duration setWindow, Duration lifetime, Duration promise) {
    /**
     * How late the kernel may be when it removes an address, by its own clock. {@code check_lifetime()} in {@code
     * net/ipv4/devinet.c} runs no more often than once a second ({@code ADDRCONF_TIMER_FUZZ_MAX}), so an expiry that
     * falls just behind a run waits for up to a second; a quarter of a second is for the work queue of a loaded
     * machine. In 132 expiries the worst was 0.48 s.
     */
    public static final Duration LATENESS = Duration.ofMillis(1_250);

    /** Round trips in a local network are never longer than this. */
    private static final Duration SHORTEST_WINDOW = Duration.ofMillis(100);

    /**
     * The plan with a {@link KernelFence}. It closes exactly at the deadline, so the promise is as long as the lease.
     * The lifetime only makes sure that no address stays on the interface.
     */
    public static FencePlan byKernelFence(LeaseTiming timing) {
        Duration lease = timing.leaseDuration();
        return new FencePlan(lease, AddressTable.wholeSeconds(lease), lease);
    }

    /**
     * With nothing but the address's lifetime, which every kernel has: it is in whole seconds and ends late, so the
     * promise is longer than the lease. A round counts for the kernel until the next one is due, or for a slow round
     * trip if that is longer.
     */
    public static FencePlan byAddressLifetime(LeaseTiming timing) {
        Duration lease = timing.leaseDuration();
        Duration window = shorter(longer(timing.renewInterval(), SHORTEST_WINDOW), lease);
        Duration lifetime = AddressTable.wholeSeconds(lease);
        return new FencePlan(window, lifetime, longer(window.plus(offWithin(lifetime)), lease));
    }

    /**
     * A lease duration that lets a node bind addresses despite this round trip, with a margin of a fifth: a profile's if one is
     * long enough, or else whole seconds.
     */
    public static Duration leaseFor(Duration roundTrip, boolean kernelFence) {
        Duration needed = roundTrip.plus(roundTrip.dividedBy(5));
        Stream<LeaseTiming> longer = LongStream.rangeClosed(3, LeaseTiming.LONGEST_LEASE.toSeconds())
                .mapToObj(Duration::ofSeconds)
                .map(lease -> new LeaseTiming(lease, lease.dividedBy(LeaseTiming.RENEWALS_PER_LEASE)));
        return Stream.concat(Stream.of(FailoverProfile.values()).map(FailoverProfile::timing), longer)
                .filter(timing -> (kernelFence ? byKernelFence(timing) : byAddressLifetime(timing))
                                .bindWindow()
                                .compareTo(needed)
                        >= 0)
                .map(LeaseTiming::leaseDuration)
                .findFirst()
                .orElse(LeaseTiming.LONGEST_LEASE);
    }

    /** The time after which an address with this lifetime is certainly removed. */
    public static Duration offWithin(Duration lifetime) {
        return ClockSlew.latest(lifetime.plus(LATENESS));
    }

    /**
     * How long after a round was sent new addresses may be bound. It is half a lease, so that they are not removed
     * again immediately. Otherwise a very busy machine, which confirms rounds just before they expire, would bind and
     * remove them endlessly.
     */
    public Duration bindWindow() {
        return shorter(setWindow, promise.dividedBy(2));
    }

    /**
     * The time between two extensions of the lifetime under a lease. It is short enough that the kernel never removes an
     * address that is rightly held: nearly half of the lifetime if the other half outlasts a lease, and a quarter if not.
     */
    public Duration extendEvery() {
        // Duration would calculate with BigDecimal, for each renewal.
        long nanos = lifetime.toNanos();
        return promise.toNanos() <= nanos / 2 ? Duration.ofNanos(nanos / 20 * 9) : extendKeptEvery();
    }

    /** Whether an address's lifetime can end before a lease of this length, once no more rounds are confirmed. */
    public boolean mayEndBefore(Duration lease) {
        return lease.toNanos() > lifetime.toNanos() / 2;
    }

    /** The time between two extensions for a VIP that is kept without a lease. A quarter lets it stay through longer pauses. */
    public Duration extendKeptEvery() {
        return Duration.ofNanos(lifetime.toNanos() / 4);
    }

    private static Duration longer(Duration a, Duration b) {
        return a.compareTo(b) > 0 ? a : b;
    }

    private static Duration shorter(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }
}
