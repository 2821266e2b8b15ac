package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.quorum.session.SessionClient;
import dev.quorumvip.agent.runtime.HolderMetrics;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports in the log and in the metrics when this node's lease becomes valid or expires. */
final class LeaseLog {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseLog.class);

    private final HolderMetrics metrics;
    private final SessionClient session;
    private final CpuStarvation starvation;
    private boolean leaseWasValid;

    LeaseLog(HolderParts parts, SessionClient session) {
        this.metrics = parts.metrics();
        this.session = session;
        this.starvation = new CpuStarvation(parts.clock(), parts.timing().leaseDuration(), parts.findings());
    }

    /** A majority has acknowledged a renewal. */
    void confirmed(Duration roundTrip, Duration marginLeft, boolean stopping) {
        metrics.renewalAcknowledged(roundTrip);
        metrics.leaseExtended(marginLeft);
        if (marginLeft.isZero()) {
            observe(false, stopping); // the ack may have overtaken the deadline's timer
        }
        starvation.confirmed();
    }

    /** @param stopping whether the agent is stopping, so that an expiry is expected */
    void observe(boolean valid, boolean stopping) {
        if (valid != leaseWasValid) {
            leaseWasValid = valid;
            metrics.leaseValid(valid);
            if (valid) {
                LOG.atInfo()
                        .addKeyValue("epoch", session.epoch())
                        .log("the lease is valid: a majority of voters answers this node");
            } else if (!stopping) {
                metrics.leaseExpired();
                LOG.atWarn()
                        .addKeyValue("epoch", session.epoch())
                        .log(
                                starvation.expired()
                                        ? "the lease has expired: this agent got too little CPU time"
                                        : "the lease has expired: no majority of voters answered in time");
            }
        }
        metrics.quorum(valid);
        starvation.tick();
    }
}
