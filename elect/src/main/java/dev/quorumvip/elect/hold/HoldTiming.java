package dev.quorumvip.elect.hold;

import dev.quorumvip.agent.quorum.lease.ClockRate;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.serving.fence.FencePlan;
import java.time.Duration;
import java.util.Optional;

/**
 * How long the VIP may be held after a proof of the lock was requested.
 *
 * <p>Consul ends a session for many reasons and does not announce most of them: a failing check, a node that the others do not
 * see, an administrator. But it gives nobody else the lock before the lock delay is over. So a proof that was requested at s is
 * valid until s plus the lock delay, whatever happens to the session, minus what clocks may differ by. It is never valid for
 * longer than the TTL.
 *
 * @param lease how long this program serves the VIP after such a request
 * @param plan its promise is not longer than the lock delay
 */
public record HoldTiming(LeaseTiming lease, FencePlan plan) {
    private static final Duration STEP = Duration.ofMillis(100);

    /** With the kernel fence, which stops serving the VIP exactly when the lease ends. */
    public static HoldTiming byKernelFence(Duration lockDelay, Duration ttl) {
        LeaseTiming lease = timing(shorter(safe(shorter(lockDelay, ttl)), LeaseTiming.LONGEST_LEASE));
        return new HoldTiming(lease, FencePlan.byKernelFence(lease));
    }

    /** Without it. Empty if the kernel could remove the address too late: its lifetime is in whole seconds. */
    public static Optional<HoldTiming> byAddressLifetime(Duration lockDelay, Duration ttl) {
        Duration limit = safe(shorter(lockDelay, ttl));
        Duration lease = shorter(limit, LeaseTiming.LONGEST_LEASE);
        for (; lease.compareTo(LeaseTiming.SHORTEST_LEASE) >= 0; lease = lease.minus(STEP)) {
            FencePlan plan = FencePlan.byAddressLifetime(timing(lease));
            if (plan.promise().compareTo(limit) <= 0) {
                return Optional.of(new HoldTiming(timing(lease), plan));
            }
        }
        return Optional.empty();
    }

    private static LeaseTiming timing(Duration lease) {
        return new LeaseTiming(lease, lease.dividedBy(LeaseTiming.RENEWALS_PER_LEASE));
    }

    /** The longest duration in whole milliseconds that ends in time by every clock. */
    private static Duration safe(Duration promised) {
        return Duration.ofMillis(ClockRate.safely(promised).toMillis());
    }

    private static Duration shorter(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }
}
