package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.ClusterSecret;
import java.time.Duration;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the file with the cluster secret. If the secret changes, a running agent keeps using the old one and also
 * accepts the new one, so that agents can be restarted one after the other.
 */
final class SecretWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SecretWatch.class);

    /** The same interval as for the certificates' files. */
    private static final Duration POLL = Duration.ofSeconds(10);

    private final Thread thread;

    /** @param changed is given each new secret, on this watch's thread */
    SecretWatch(ClusterSecret secret, Consumer<ClusterSecret> changed) {
        thread = Thread.ofVirtual().name("secret-file").unstarted(() -> watch(secret, changed));
    }

    void start() {
        thread.start();
    }

    private static void watch(ClusterSecret first, Consumer<ClusterSecret> changed) {
        ClusterSecret known = first;
        try {
            while (true) {
                Thread.sleep(POLL);
                ClusterSecret now = first.readAgain();
                if (!now.equals(known)) {
                    known = now;
                    changed.accept(now);
                    LOG.info("the cluster secret file has a new secret: both secrets are accepted, old and new, "
                            + "until this agent is restarted");
                }
            }
        } catch (InterruptedException e) {
            // Closed.
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
