package dev.quorumvip.elect;

import dev.quorumvip.elect.config.ElectConfig;
import dev.quorumvip.elect.consul.ConsulClient;
import dev.quorumvip.elect.consul.ConsulException;
import dev.quorumvip.elect.consul.ConsulTrouble;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Writes the log of an election. Some messages are from vip-elector's manual, and users search for them: those with capitals
 * and stars, {@code Health check verification failed}, {@code Failed to create session}, and those about a key that is not a
 * lock.
 */
final class ElectionLog {
    private static final Logger LOG = LoggerFactory.getLogger(Elector.class);

    private final ElectConfig config;
    private volatile boolean stopping;

    ElectionLog(ElectConfig config) {
        this.config = config;
    }

    void opened(String session, URI agent) {
        LOG.atInfo().addKeyValue("session", session).addKeyValue("agent", agent).log("session created");
    }

    void acquired(String session) {
        LOG.atInfo()
                .addKeyValue("key", config.key())
                .addKeyValue("hostname", config.hostname())
                .addKeyValue("session", session)
                .log("*** LOCK ACQUIRED *** this node is the leader");
    }

    void lost(String why) {
        if (stopping) {
            LOG.atInfo()
                    .addKeyValue("key", config.key())
                    .log("this node is no longer the leader: the elector was stopped");
            return;
        }
        LOG.atWarn()
                .addKeyValue("key", config.key())
                .addKeyValue("hostname", config.hostname())
                .addKeyValue("reason", why)
                .log("*** LOCK LOST *** this node is no longer the leader");
    }

    void openFailed(ConsulException why, Duration retry) {
        boolean check = why.trouble() == ConsulTrouble.CHECK_MISSING || why.trouble() == ConsulTrouble.CHECK_CRITICAL;
        LOG.atLevel(check ? Level.WARN : Level.ERROR)
                .addKeyValue("trouble", nameOf(why))
                .addKeyValue("reason", why.text())
                .addKeyValue("retry_ms", retry.toMillis())
                .log(check ? "Health check verification failed" : "Failed to create session");
    }

    void trouble(String what, ConsulException why) {
        LOG.atWarn()
                .addKeyValue("trouble", nameOf(why))
                .addKeyValue("reason", why.text())
                .log(what);
    }

    /** The key was not a lock when the program started, which ends it. */
    void refused(long flags) {
        LOG.atError()
                .addKeyValue("key", config.key())
                .log("trigger-key pre-flight check failed: " + notALock(flags)
                        + ". Delete the key with 'consul kv delete " + config.key()
                        + "' and start again, or set 'trigger-key' to another key. "
                        + "Consul calls this error 'Existing key does not match lock use'");
    }

    /** The key was another program's when this one started, which ends it. */
    void inUse(String owner) {
        LOG.atError()
                .addKeyValue("key", config.key())
                .log(
                        "trigger-key pre-flight check failed: '" + config.key() + "' belongs to " + owner
                                + ". Leave that key alone: removing or taking it would depose the leader. To follow that leader, "
                                + "run vip-manager without the elector. For a separate election, set 'trigger-key' to another key");
    }

    /** The key was replaced by one that is not a lock. The program waits until it is deleted. */
    void conflict(long flags) {
        LOG.atError()
                .addKeyValue("key", config.key())
                .log(notALock(flags)
                        + ". No node can become the leader until you delete the key with 'consul kv delete "
                        + config.key() + "'. The elector keeps waiting");
    }

    private String notALock(long flags) {
        return "existing key at '" + config.key() + "' is a regular KV entry (Flags=" + Long.toUnsignedString(flags)
                + "), not a lock key (expected Flags=" + ConsulClient.LOCK_FLAGS + ")";
    }

    void tooSlow() {
        LOG.atWarn()
                .addKeyValue("key", config.key())
                .log("Consul confirms the lock too late to bind the VIP. This node therefore releases the lock. "
                        + "If all nodes log this line, raise --lock-delay to give Consul more time to answer");
    }

    void holder(String holder) {
        if (holder.isEmpty()) {
            LOG.atInfo().addKeyValue("key", config.key()).log("no node holds the lock");
        } else {
            boolean earlierSession = holder.equals(config.hostname());
            LOG.atInfo()
                    .addKeyValue("key", config.key())
                    .addKeyValue("holder", holder)
                    .log(earlierSession ? "an earlier session of this node still has the lock" : "another node leads");
        }
    }

    void stopping() {
        stopping = true;
        LOG.info("stopping: releasing the lock");
    }

    private static String nameOf(ConsulException why) {
        return why.trouble().name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
