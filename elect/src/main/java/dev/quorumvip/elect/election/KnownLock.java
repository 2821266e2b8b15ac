package dev.quorumvip.elect.election;

import dev.quorumvip.elect.consul.KeyState;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** What a session knows about the lock, from the latest answer of any kind. */
final class KnownLock {
    private final String session;
    private final String value;
    private @Nullable KeyState state;
    private long takenAt;
    private OptionalLong lostAt = OptionalLong.empty();

    /** Whether the lock is free, but not available yet because of the lock delay. */
    private boolean delayed;

    private boolean previousIsOver;

    /** @param value what this node writes to the key */
    KnownLock(String session, String value) {
        this.session = session;
        this.value = value;
    }

    boolean isUnknown() {
        return state == null;
    }

    void forget() {
        state = null;
        delayed = false;
    }

    boolean isFree() {
        return state != null && state.isFree();
    }

    /** Whether this session has the lock, whatever the value is. */
    boolean isOurs() {
        return state != null && state.isOf(session);
    }

    /** Whether this session has the lock and the value is this node's name. */
    boolean isOursByName() {
        return state != null && state.isOf(session, value);
    }

    /** Whether {@code seen}, requested at {@code sentAt}, may be from before this session took or lost the lock. */
    boolean isNewerThan(KeyState seen, long sentAt) {
        boolean beforeTaken = isOursByName() && !seen.isOf(session, value) && sentAt - takenAt < 0;
        boolean beforeLost = seen.isOf(session) && lostAt.isPresent() && sentAt - lostAt.getAsLong() < 0;
        return beforeTaken || beforeLost;
    }

    /** Remembers the state of the key. Returns whether this session has got the lock since the last one. */
    boolean learn(KeyState next, long now) {
        boolean taken = !isOurs() && next.isOf(session);
        if (isOurs() && !next.isOf(session)) {
            lostAt = OptionalLong.of(now);
        }
        if (taken) {
            lostAt = OptionalLong.empty();
            previousIsOver = delayed || (state != null && state.isReleased());
            takenAt = now;
        }
        delayed &= next.isFree();
        state = next;
        return taken;
    }

    /** The same, after Consul has answered that this session has taken the lock. */
    boolean taken(long now) {
        boolean isNews = learn(KeyState.lockedBy(session, value), now);
        takenAt = now;
        return isNews;
    }

    /** The lock was not available. If the key is free, that is because of the lock delay. */
    void refused() {
        delayed = isFree();
    }

    /**
     * Whether the previous leader's lease was over when this session took the lock. If the key was just missing, that is not
     * known: somebody may have deleted it by hand, and then there is no lock delay.
     */
    boolean isPreviousOver() {
        return previousIsOver;
    }

    /** Why this node cannot lead with this state of the lock. */
    String trouble() {
        Optional<KeyState.Entry> entry = state == null ? Optional.empty() : state.entry();
        if (entry.isEmpty()) {
            return "the key is gone: a check failed, the session ended, or another client deleted the key";
        }
        if (isOurs()) {
            return "another Consul client wrote a different value to the lock's key";
        }
        return entry.get().session().isEmpty()
                ? "another program released the lock"
                : "'" + entry.get().value() + "' has the lock";
    }
}
