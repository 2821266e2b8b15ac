package dev.quorumvip.elect.election;

import dev.quorumvip.elect.consul.ConsulException;
import dev.quorumvip.elect.consul.ConsulTrouble;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/**
 * Says when to ask Consul for a proof that this session has the lock, and whether by a read or a write.
 *
 * <p>A leader that holds the VIP asks at fixed times, also while earlier requests have no answer. Otherwise the number of
 * requests within a lease would depend on how long Consul takes to refuse one. Since version 1.15 an agent whose servers
 * refuse a request for their limits does not answer for up to seven seconds.
 *
 * <p>While there are such limits, the requests become more frequent as the lease runs out. Usually a few are enough, and
 * there is time for some fifty. Every other one is a write, because Consul limits reads and writes separately.
 *
 * <p>All other nodes send the next request when the last one has ended.
 */
final class ProofTimer {
    /** Under limits, the pause before the next request is this fraction of what is left of the lease. */
    private static final int FRACTION = 24;

    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(10);

    /** Each pending request needs a connection, and a Consul agent allows 200 from one machine. */
    private static final int MOST_PENDING = 32;

    /** How long after a refusal Consul still counts as limited. */
    private static final Duration LIMITED_FOR = Duration.ofMinutes(1);

    private static final Duration FIRST_WAIT = Duration.ofMillis(50);

    /** This is short, because the VIP may be on no machine until this node can lead again. */
    private static final Duration LONGEST_WAIT = Duration.ofMillis(500);

    private final String session;
    private final ElectionRules rules;
    private final JitteredBackoff wait;
    private int pending;
    private long askedAt;
    private boolean failed;
    private boolean writesNext;
    private OptionalLong limitedAt = OptionalLong.empty();

    /** When the next request is due while this node does not lead. */
    private long dueAt;

    ProofTimer(String session, ElectionRules rules, long now, RandomGenerator random) {
        this.session = session;
        this.rules = rules;
        this.wait = new JitteredBackoff(FIRST_WAIT, LONGEST_WAIT, random);
        this.askedAt = now - rules.proofInterval().toNanos();
        this.dueAt = now;
    }

    /** The request to send now. If there is none, this adds the time when it will be due to {@code wakeUps}. */
    Optional<ElectionAction> next(LeaderLease lease, long now, List<Long> wakeUps) {
        boolean atFixedTimes = lease.isHeld() && rules.holdsVip();
        if (pending >= (atFixedTimes ? MOST_PENDING : 1)) {
            return Optional.empty();
        }
        long at = lease.isHeld() ? later(lease.provenAt() + interval(), askedAt + pause(lease, now)) : dueAt;
        if (now - at < 0) {
            wakeUps.add(at);
            return Optional.empty();
        }
        boolean writes = atFixedTimes && writesNext && isLimited(now);
        writesNext = !writes;
        failed = false;
        askedAt = now;
        pending++;
        if (atFixedTimes) {
            wakeUps.add(now + pause(lease, now));
        }
        return Optional.of(writes ? new ElectionAction.Rewrite(session) : new ElectionAction.Prove(session));
    }

    private long pause(LeaderLease lease, long now) {
        if (rules.holdsVip() && isLimited(now)) {
            return Math.max(SHORTEST_PAUSE.toNanos(), (lease.deadline() - now) / FRACTION);
        }
        return failed ? interval() / 4 : interval();
    }

    private long interval() {
        return rules.proofInterval().toNanos();
    }

    private static long later(long a, long b) {
        return a - b >= 0 ? a : b;
    }

    /** Whether Consul has recently refused requests because of its limits. */
    boolean isLimited(long now) {
        return limitedAt.isPresent() && now - limitedAt.getAsLong() < LIMITED_FOR.toNanos();
    }

    void answered(long sentAt) {
        pending = Math.max(0, pending - 1);
        wait.reset();
        writesNext = false;
        dueAt = sentAt + interval();
    }

    void failed(ConsulException why, long now) {
        pending = Math.max(0, pending - 1);
        failed = true;
        if (why.trouble() == ConsulTrouble.LIMITED) {
            limitedAt = OptionalLong.of(now);
        }
        dueAt = now + wait.take();
    }

    /** Ignores pending requests. The next one is due now. */
    void restart(long now) {
        pending = 0;
        dueAt = now;
    }
}
