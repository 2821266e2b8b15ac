package dev.quorumvip.elect.election;

import dev.quorumvip.agent.quorum.lease.ClockRate;
import java.time.Duration;

/**
 * The durations of an election.
 *
 * @param value what the leader writes to the key
 * @param ttl of the session. It is renewed every half TTL
 * @param lease how long this node may lead after it requested a proof that it has the lock
 * @param previousLease how long another node may still hold the VIP after it lost the lock; zero if nodes do not hold it
 * @param proofInterval how often the leader asks for a proof
 * @param bindWindow how long after it requested a proof this node may bind the VIP
 * @param holdsVip whether the leader holds the VIP itself ({@code --bind}). Then it leads until its lease ends, also if
 *     Consul does not answer. Otherwise only the key depends on it: a renewal is a proof too, and the leader stops leading at
 *     the first request without an answer
 */
public record ElectionRules(
        String value,
        Duration ttl,
        Duration lease,
        Duration previousLease,
        Duration proofInterval,
        Duration bindWindow,
        boolean holdsVip) {
    /** One read each second is hardly any work for Consul, which takes longer to notice that a machine is gone. */
    private static final Duration KEY_INTERVAL = Duration.ofSeconds(1);

    /** Consul keeps a session for so many TTLs after its renewal: {@code structs.SessionTTLMultiplier}. */
    private static final int TTLS = 2;

    /** For a node on which another program holds the VIP, as the key says. */
    public static ElectionRules keyOnly(String value, Duration ttl) {
        return new ElectionRules(
                value,
                ttl,
                ClockRate.safely(ttl.multipliedBy(TTLS)),
                Duration.ZERO,
                KEY_INTERVAL,
                Duration.ZERO,
                false);
    }

    /**
     * For a node that holds the VIP itself.
     *
     * @param lease shorter than the lock delay, in which no other node can get the lock after the session ends
     * @param lockDelay must be the same on every machine. So no other node's lease is longer, whichever fence it has
     */
    public static ElectionRules holdingVip(
            String value, Duration ttl, Duration lease, Duration bindWindow, Duration lockDelay) {
        return new ElectionRules(value, ttl, lease, lockDelay, lease.dividedBy(5), bindWindow, true);
    }
}
