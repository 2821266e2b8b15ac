package dev.quorumvip.elect.election;

import java.util.List;

/** Says when to send a request that is repeated. Only one is pending at a time. */
final class RequestTimer {
    private boolean pending;
    private long dueAt;

    /** @param dueAt when to send the first one */
    RequestTimer(long dueAt) {
        this.dueAt = dueAt;
    }

    boolean isPending() {
        return pending;
    }

    /**
     * If the request is due and none is pending, this returns true, and the request counts as pending from now on. If it is
     * not due yet, this adds the time when it will be to {@code wakeUps}.
     */
    boolean start(long now, List<Long> wakeUps) {
        if (pending) {
            return false;
        }
        if (now - dueAt < 0) {
            wakeUps.add(dueAt);
            return false;
        }
        pending = true;
        return true;
    }

    /** The pending request has ended. The next one is due at this time. */
    void endedNextAt(long at) {
        pending = false;
        dueAt = at;
    }

    /** Ignores the pending request. The next one may be sent when it is due. */
    void abandon() {
        pending = false;
    }

    /** Changes when the next one is due. A pending one stays pending. */
    void nextAt(long at) {
        dueAt = at;
    }
}
