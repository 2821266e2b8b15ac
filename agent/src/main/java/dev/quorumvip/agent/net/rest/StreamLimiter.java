package dev.quorumvip.agent.net.rest;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits how many streams are open at once.
 *
 * <p>Only a write shows that a client has closed its connection. So if all places are taken, every open stream writes
 * something before a new one is turned away.
 */
final class StreamLimiter {
    /** The first write after a client has gone still succeeds. The second fails, once the client's machine has answered. */
    private static final int PINGS = 3;

    private static final long BETWEEN_MILLIS = 100;

    private final int most;
    private final Semaphore places;
    private final Set<Response.Stream> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    StreamLimiter(int places) {
        this.most = places;
        this.places = new Semaphore(places);
    }

    /** Takes a place for this stream. Returns false if there is none, or if the thread was interrupted. */
    boolean enter(Response.Stream stream) {
        try {
            boolean entered = places.tryAcquire();
            for (int pings = 0; !entered && pings < PINGS; pings++) {
                open.forEach(Response.Stream::ping);
                entered = places.tryAcquire(BETWEEN_MILLIS, TimeUnit.MILLISECONDS);
            }
            if (entered) {
                open.add(stream);
                if (closed) {
                    stream.end();
                }
            }
            return entered;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Gives back the place of a stream that has entered. */
    void leave(Response.Stream stream) {
        open.remove(stream);
        places.release();
    }

    /**
     * Ends all streams and waits until each has written its end, but not longer than {@code patience}. An interrupt
     * instead would close their connections in the middle of a write.
     */
    void close(Duration patience) {
        if (closed) {
            return;
        }
        closed = true;
        open.forEach(Response.Stream::end);
        try {
            // This takes all places, so that no new stream gets one.
            var unused = places.tryAcquire(most, patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
