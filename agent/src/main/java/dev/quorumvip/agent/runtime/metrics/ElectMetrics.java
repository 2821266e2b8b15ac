package dev.quorumvip.agent.runtime.metrics;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;

/** The metrics of {@code quorumvip elect}. Any thread may call the methods; they do no I/O. */
public final class ElectMetrics {
    private final Meters meters;
    private final AtomicLong leader;
    private final AtomicLong bound;
    private final AtomicLong session;

    /** @param sinceRenewal seconds since the last successful renewal was sent, or NaN. It is asked for at each scrape */
    public ElectMetrics(PrometheusMeterRegistry registry, String version, DoubleSupplier sinceRenewal) {
        meters = new Meters(registry);
        leader = meters.gauge("quorumvip.elect.leader", "1 while this node is the leader");
        bound = meters.gauge("quorumvip.elect.bound", "1 while the VIP is on this node's interface (--bind only)");
        session = meters.gauge("quorumvip.elect.session", "1 while this node considers its Consul session valid");
        meters.gauge(
                "quorumvip.elect.renewal.age.seconds",
                "Time since this node sent its last successful session renewal",
                sinceRenewal::getAsDouble);
        meters.gauge("quorumvip.build.info", "1, with the program's version as a label", () -> 1, "version", version);
    }

    public void leads(boolean is) {
        if (leader.getAndSet(is ? 1 : 0) != (is ? 1 : 0)) {
            meters.count(
                    "quorumvip.elect.transitions",
                    "Times that this node gained or lost leadership",
                    "to",
                    is ? "leader" : "follower");
        }
    }

    /** Sets whether the VIP is on the interface. */
    public void bound(boolean is) {
        bound.set(is ? 1 : 0);
    }

    /** Sets whether this node has a session, and so takes part in the election. */
    public void takesPart(boolean is) {
        session.set(is ? 1 : 0);
    }

    /** A request to Consul has failed. {@code trouble} is one of a fixed set. */
    public void trouble(String trouble) {
        meters.count("quorumvip.elect.troubles", "Failed requests to Consul, by kind", "trouble", trouble);
    }
}
