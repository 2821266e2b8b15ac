package dev.quorumvip.agent.quorum.session;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices when the voters' answers come in time to keep the session, but too late to bind an address. The node would
 * then keep VIPs from others, and never serve them.
 */
public final class LateRounds {

    private static final Logger LOG = LoggerFactory.getLogger(LateRounds.class);

    /** A machine that is only busy confirms some round in time within this span. */
    private static final Duration TOLERATED = Duration.ofSeconds(1);

    private final Duration limit;
    private boolean late;
    private long lateSince;
    private boolean lasting;

    /** @param limit how long after a round was sent addresses may be bound */
    public LateRounds(Duration limit) {
        this.limit = limit;
    }

    /** A majority has confirmed a round. */
    public void confirmed(Duration roundTrip, long now) {
        if (roundTrip.compareTo(limit) < 0) {
            if (lasting) {
                LOG.info("the voters answer in time again: this node can take VIPs");
            }
            late = false;
            lasting = false;
        } else if (!late) {
            late = true;
            lateSince = now;
        } else if (!lasting && now - lateSince >= TOLERATED.toNanos()) {
            lasting = true;
            LOG.atWarn()
                    .addKeyValue("round_trip_ms", roundTrip.toMillis())
                    .addKeyValue("limit_ms", limit.toMillis())
                    .log("the voters answer too late: this node cannot take VIPs");
        }
    }

    /** Whether all rounds have been late for longer than is tolerated. */
    public boolean lasting() {
        return lasting;
    }
}
