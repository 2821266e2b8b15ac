package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.agent.runtime.Threads;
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

    private final ClusterSecret first;
    private final Consumer<ClusterSecret> changed;
    private final Thread thread = Threads.periodic("secret-file", POLL, this::look);
    private ClusterSecret known;

    /** @param changed is given each new secret, on this watch's thread */
    SecretWatch(ClusterSecret secret, Consumer<ClusterSecret> changed) {
        this.first = secret;
        this.known = secret;
        this.changed = changed;
    }

    void start() {
        thread.start();
    }

    private void look() {
        ClusterSecret now = first.readAgain();
        if (!now.equals(known)) {
            changed.accept(now);
            known = now;
            LOG.info("the cluster secret file has a new secret: both secrets are accepted, old and new, "
                    + "until this agent is restarted");
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
