package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.storage.StorageException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches the file with the cluster secret, if there is one, and runs the {@link SecretRotation}. */
final class SecretWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SecretWatch.class);

    private static final Duration TICK = Duration.ofSeconds(1);

    /** How often an unchanged file is read. */
    private static final int TICKS_EACH_READ = 5;

    private final Keyring keyring;
    private final SecretRotation rotation;
    private final BooleanSupplier member;
    private final Thread thread = Threads.periodic("secret", TICK, this::tick);
    private Optional<ClusterSecret> used;
    private Optional<ClusterSecret> read;
    private long ticks;
    private boolean failing;

    /** @param member whether the node belongs to a cluster */
    SecretWatch(Optional<ClusterSecret> configured, Keyring keyring, SecretRotation rotation, BooleanSupplier member) {
        this.used = configured;
        this.read = configured;
        this.keyring = keyring;
        this.rotation = rotation;
        this.member = member;
    }

    void start() {
        thread.start();
    }

    void tick() {
        if (++ticks % TICKS_EACH_READ == 0 || !read.equals(used)) {
            Optional<ClusterSecret> before = read;
            read = used.map(ClusterSecret::readAgain);
            // A file that is being written may be incomplete, so it must have the same content twice.
            if (!read.equals(used) && read.equals(before)) {
                read.ifPresent(this::use);
            }
        }
        rotation.tick();
    }

    private void use(ClusterSecret secret) {
        try {
            if (member.getAsBoolean()) {
                keyring.rotateTo(secret);
                LOG.info("the cluster secret file has a new secret: both secrets are accepted, old and new, "
                        + "until all members have the new one");
            } else {
                keyring.adopt(secret);
                LOG.info("the cluster secret file has a new secret");
            }
            used = Optional.of(secret);
            failing = false;
        } catch (StorageException e) {
            if (!failing) {
                LOG.atWarn()
                        .addKeyValue("reason", e.getMessage())
                        .log("the new cluster secret is not used until the data directory can be written");
            }
            failing = true;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
