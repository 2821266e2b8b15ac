package dev.quorumvip.elect;

import dev.quorumvip.elect.consul.ConsulClient;
import dev.quorumvip.elect.consul.ConsulException;
import dev.quorumvip.elect.consul.KeyState;
import dev.quorumvip.retry.Backoff;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases the lock, so that another node gets it immediately: there is no lock delay after a release. The key then has no
 * host name, so that no vip-manager takes the VIP.
 */
final class LockReleaser {
    private static final Logger LOG = LoggerFactory.getLogger(LockReleaser.class);

    /** Tells the next leader that no node holds the VIP any more. */
    private static final String NOBODY = "";

    /** Tells the next leader to wait for the lease of an earlier one. With its space this is no host's name. */
    private static final String NOBODY_YET = "nobody yet";

    /** How long the released key stays, so that nodes that watch it see its value. */
    private static final Duration VISIBLE_FOR = Duration.ofMillis(300);

    /** The first pause after a session could not be destroyed. */
    private static final Duration FIRST_WAIT = Duration.ofSeconds(1);

    private final ConsulClient consul;
    private final SessionOpener opener;
    private final Duration ttl;
    private final ReentrantLock oneAtATime = new ReentrantLock();

    LockReleaser(ConsulClient consul, SessionOpener opener, Duration ttl) {
        this.consul = consul;
        this.opener = opener;
        this.ttl = ttl;
    }

    /**
     * Releases the lock and ends the session, while the program goes on. It tries that for twice the TTL, because until then
     * Consul would keep the session and the lock.
     *
     * @param previousIsOver whether the lease of the leader before this session is over
     */
    void release(String session, boolean previousIsOver) throws InterruptedException {
        oneAtATime.lockInterruptibly();
        try {
            attempt("release the lock", () -> releaseLock(session, previousIsOver));
            Backoff backoff = new Backoff(FIRST_WAIT, ttl.multipliedBy(2));
            for (Duration wait = FIRST_WAIT;
                    !attempt("destroy the session", () -> consul.destroySession(session))
                            && wait.compareTo(backoff.longest()) < 0;
                    wait = backoff.after(wait)) {
                Thread.sleep(wait);
            }
        } finally {
            oneAtATime.unlock();
        }
    }

    /** The same when the program ends. If one step fails, the others are still tried. */
    void releaseAndEnd(String session, boolean previousIsOver) throws InterruptedException {
        attempt("release the lock", () -> releaseLock(session, previousIsOver));
        attempt("destroy the session", () -> consul.destroySession(session));
        end();
    }

    /** Removes this program's checks, after a {@link #release} that is still running. */
    void end() throws InterruptedException {
        oneAtATime.lockInterruptibly();
        try {
            attempt("remove the checks", opener::close);
        } finally {
            oneAtATime.unlock();
        }
    }

    /** Releases the lock if this session has it, and then deletes the key unless another node has taken it. */
    private void releaseLock(String session, boolean previousIsOver) throws ConsulException, InterruptedException {
        String value = previousIsOver ? NOBODY : NOBODY_YET;
        Optional<KeyState.Entry> held = consul.read().value().entry();
        if (held.filter(entry -> entry.session().equals(session)).isEmpty()) {
            return;
        }
        if (consul.release(session, value)) {
            LOG.atInfo().addKeyValue("session", session).log("the lock is released");
        }
        Thread.sleep(VISIBLE_FOR);
        Optional<KeyState.Entry> left = consul.read().value().entry();
        if (left.isPresent()
                && left.get().session().isEmpty()
                && left.get().isLock()
                && left.get().value().equals(value)
                && consul.deleteUnchanged(left.get().modifyIndex())) {
            LOG.debug("the key is deleted");
        }
    }

    private interface Step {
        void run() throws ConsulException, InterruptedException;
    }

    /** Returns whether the step succeeded. */
    private static boolean attempt(String what, Step step) throws InterruptedException {
        try {
            step.run();
            return true;
        } catch (ConsulException e) {
            LOG.atWarn()
                    .addKeyValue("reason", e.text())
                    .log("could not " + what + ". Consul will end the session when its TTL expires");
            return false;
        }
    }
}
