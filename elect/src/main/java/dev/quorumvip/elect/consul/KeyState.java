package dev.quorumvip.elect.consul;

import java.util.Optional;

/**
 * The state of the key in Consul.
 *
 * @param index a watch from this index returns at the next change
 * @param entry empty if the key does not exist
 */
public record KeyState(long index, Optional<Entry> entry) {
    /**
     * The key's value and what belongs to it.
     *
     * @param flags a number that tells locks from other keys
     * @param session the session that has the lock, or empty
     * @param modifyIndex lets a request change the key only if nobody else has
     */
    public record Entry(long flags, String value, String session, long modifyIndex) {
        /** Whether it was written as a lock, by this program or by Consul's own tools. */
        public boolean isLock() {
            return flags == ConsulClient.LOCK_FLAGS;
        }
    }

    /** The state after this session has taken the lock. Its index is not known. */
    public static KeyState lockedBy(String session, String value) {
        return new KeyState(0, Optional.of(new Entry(ConsulClient.LOCK_FLAGS, value, session, 0)));
    }

    /** Whether no session has the lock, and it can be taken. */
    public boolean isFree() {
        return entry.map(found -> found.session().isEmpty() && found.isLock()).orElse(true);
    }

    /** Whether the last leader has released the lock: then the value is empty. */
    public boolean isReleased() {
        return isFree() && entry.filter(found -> found.value().isEmpty()).isPresent();
    }

    /** Whether this session has the key, whatever its value is. */
    public boolean isOf(String session) {
        return entry.filter(found -> found.session().equals(session)).isPresent();
    }

    /** Whether this session has the lock, with this value. */
    public boolean isOf(String session, String value) {
        return isOf(session)
                && entry.filter(found -> found.value().equals(value) && found.isLock())
                        .isPresent();
    }
}
