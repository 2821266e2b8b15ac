package dev.quorumvip.agent.quorum.lease;

import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.protocol.Message.CloseVerdict;
import dev.quorumvip.agent.model.protocol.Message.RefusalReason;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The voter's side of the lease protocol: what this node has promised to which session, and what it has promised never to do
 * again.
 *
 * <pre>
 * After an ack at t for a promise P: the session is not reported as closed before t + P·(1+ρ).
 * After a close: no renewal of that session, or of an older one of the node, is acknowledged again, ever.
 * After a settle for version v: no renewal of version v or older is acknowledged again, ever.
 * After a restart: nothing is closed and nothing settled for the longest promise ever given, because each earlier promise
 *     is forgotten.
 * </pre>
 *
 * Every answer with {@code persist} set may be sent only once {@link #record()}, as it was when the answer was
 * made, is on disk, and {@link #written} has been called. The table applies the change immediately, so that an ack can
 * never overtake a close.
 */
public final class VoterTable {
    /** The longest promise that a voter grants, so that a typo in a configuration cannot block an expiry for hours. */
    public static final Duration LONGEST_PROMISE = Duration.ofMinutes(2);

    /**
     * A voter closes a session up to this long before its promise to it ends: it refuses renewals, and writes the close to disk.
     * The answer can then be sent as soon as the promise ends, without waiting for the disk.
     */
    public static final Duration AHEAD = Duration.ofMillis(15);

    /** Finding expired promises requires a full scan, which must not be repeated for each session. */
    private static final Duration FORGET_EVERY = Duration.ofSeconds(1);

    private final long startedAt;
    private final long quarantineNanos;
    private final Map<SessionId, Map<VoterSetVersion, Long>> promisedUntil = new HashMap<>();
    private long forgottenAt;
    private PromisedRecord record;
    private long longestOnDiskNanos;

    /**
     * @param record the persisted state
     * @param now the clock reading when this voter started
     */
    public VoterTable(PromisedRecord record, long now) {
        this.record = record;
        this.longestOnDiskNanos = record.longestPromiseNanos();
        this.startedAt = now;
        this.forgottenAt = now;
        this.quarantineNanos = ClockRate.stretch(record.longestPromiseNanos());
    }

    /** The state that must be on disk before an answer with {@code persist} is sent. */
    public PromisedRecord record() {
        return record;
    }

    /** Records that {@code durable}, an earlier result of {@link #record()}, is on disk. */
    public void written(PromisedRecord durable) {
        longestOnDiskNanos = Math.max(longestOnDiskNanos, durable.longestPromiseNanos());
    }

    /** An answer to a renewal: acknowledged if {@code refusal} is empty. */
    public record RenewAnswer(Optional<RefusalReason> refusal, boolean persist) {}

    /**
     * An answer to a close.
     *
     * @param due the earliest clock reading at which the answer may be sent
     */
    public record CloseAnswer(CloseVerdict verdict, boolean persist, long due) {}

    /** An answer to a settle. */
    public record SettleAnswer(boolean settled, boolean persist) {}

    /**
     * Handles a renewal request.
     *
     * @param version the voter set under which the ack will be counted
     */
    public RenewAnswer renew(SessionId session, VoterSetVersion version, Duration promise, long now) {
        if (promise.isNegative() || promise.compareTo(LONGEST_PROMISE) > 0) {
            return refuse(RefusalReason.PROMISE_TOO_LONG);
        }
        if (isClosed(session)) {
            return refuse(RefusalReason.SESSION_CLOSED);
        }
        if (hasRetired(version)) {
            return refuse(RefusalReason.STALE_VOTER_SET);
        }
        long nanos = promise.toNanos();
        // Promises are kept by version, because a later ack under a newer version must not hide this one from a settle.
        promisedUntil
                .computeIfAbsent(session, first -> new HashMap<>())
                .merge(version, now + ClockRate.stretch(nanos), (a, b) -> b - a > 0 ? b : a);
        // This also applies while an earlier answer's record is still being written: a restart before the write
        // completes would forget this promise too.
        return new RenewAnswer(Optional.empty(), expect(promise));
    }

    /** Prepares for promises of this length. Returns whether {@link #record()} must be written before one is given. */
    public boolean expect(Duration promise) {
        long nanos = promise.toNanos();
        if (nanos > record.longestPromiseNanos()) {
            record = record.withLongestPromise(nanos);
        }
        return nanos > longestOnDiskNanos;
    }

    /** Handles the leader's request to close a session, or its dry run. */
    public CloseAnswer close(SessionId session, boolean dryRun, long now) {
        if (inQuarantine(now)) {
            // Even if the session was closed before the restart, because the promise may still be valid.
            return new CloseAnswer(CloseVerdict.QUARANTINED, false, now);
        }
        long promised = promisedUntil(session, now).orElse(now);
        if (!isClosed(session) && promised - now > AHEAD.toNanos()) {
            return new CloseAnswer(CloseVerdict.STILL_PROMISED, false, now);
        }
        if (dryRun) {
            return new CloseAnswer(CloseVerdict.CLOSED, false, now);
        }
        // If the session is already closed, the record is written again: the first write may not be on disk yet, and
        // the answer must not be sent before it is.
        if (!isClosed(session)) {
            record = record.withClosed(session.node(), session.epoch());
        }
        return new CloseAnswer(CloseVerdict.CLOSED, true, promised);
    }

    /** Handles the leader's request to stop acknowledging renewals under {@code version} or older. */
    public SettleAnswer settle(VoterSetVersion version, long now) {
        boolean settled = retire(version, now).isZero();
        return new SettleAnswer(settled, settled);
    }

    /**
     * Stops acknowledging renewals under {@code version} or older. Returns the time until all existing acks for those versions
     * have expired. The result may be sent only once {@link #record()} is on disk.
     */
    public Duration retire(VoterSetVersion version, long now) {
        if (!hasRetired(version)) {
            record = record.withLowestVersion(version.next());
        }
        forgetPast(now);
        long left = Math.max(0, quarantineNanos - (now - startedAt));
        for (Map<VoterSetVersion, Long> promises : promisedUntil.values()) {
            for (Map.Entry<VoterSetVersion, Long> promise : promises.entrySet()) {
                if (promise.getKey().compareTo(version) <= 0) {
                    left = Math.max(left, promise.getValue() - now);
                }
            }
        }
        return Duration.ofNanos(left);
    }

    /** Whether this voter has stopped acknowledging renewals under {@code version}. */
    public boolean hasRetired(VoterSetVersion version) {
        return version.compareTo(record.lowestVersion()) < 0;
    }

    /** When the last ack to {@code session} expires; empty if none is valid. */
    public OptionalLong promisedUntil(SessionId session, long now) {
        forgetPast(now);
        return promisedUntil.getOrDefault(session, Map.of()).values().stream()
                .mapToLong(Long::longValue)
                .filter(until -> until - now > 0)
                .reduce((a, b) -> a - b >= 0 ? a : b);
    }

    /** Whether this voter restarted so recently that promises it has forgotten may still be valid. */
    public boolean inQuarantine(long now) {
        return now - startedAt < quarantineNanos;
    }

    private boolean isClosed(SessionId session) {
        return session.epoch() <= record.closedThrough().getOrDefault(session.node(), 0L);
    }

    private void forgetPast(long now) {
        if (now - forgottenAt >= FORGET_EVERY.toNanos()) {
            forgottenAt = now;
            promisedUntil.values().forEach(promises -> promises.values().removeIf(until -> now - until >= 0));
            promisedUntil.values().removeIf(Map::isEmpty);
        }
    }

    private static RenewAnswer refuse(RefusalReason reason) {
        return new RenewAnswer(Optional.of(reason), false);
    }
}
