package dev.quorumvip.agent.runtime.metrics;

import dev.quorumvip.agent.model.protocol.Proof;
import dev.quorumvip.agent.runtime.HolderMetrics;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The agent's metrics, with a method for each thing that is counted or measured. Any thread may call them; they do no I/O.
 *
 * <p>Names begin with {@code quorumvip_}, and those of counters end in {@code _total}. Times are in seconds. Gauges without
 * labels begin at 0. Most others appear with their first event.
 */
public final class AgentMetrics implements HolderMetrics {
    /** On loopback it takes tens of microseconds. After a lease length the renewal counts as lost. */
    private static final Duration[] ROUND_TRIP = millis(1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000);

    /** Near 0, the renewal interval or the network is too slow for the lease length. */
    private static final Duration[] MARGIN = millis(5, 10, 25, 50, 100, 150, 200, 300, 400, 500, 1000, 1500, 2000);

    /** From the detection of its cause, a handover takes a few milliseconds and a failover some tens. */
    private static final Duration[] OUTAGE = millis(2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000);

    private static final Duration[] CLIENT_OUTAGE = millis(10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 30_000);

    /** On flash it takes tenths of a millisecond. More than 100 ms may delay a failover. */
    private static final Duration[] FSYNC = millis(1, 2, 5, 10, 25, 50, 100, 250, 500, 1000, 2500);

    /** An answer on loopback takes a millisecond. The default time-out is 500 ms. */
    private static final Duration[] HEALTH_CHECK = millis(1, 5, 20, 100, 250, 500, 1000, 5000);

    private final PrometheusMeterRegistry registry;
    private final Meters meters;
    private final Map<String, Counter> sent = new ConcurrentHashMap<>();
    private final Map<String, Counter> received = new ConcurrentHashMap<>();

    /** By VIP and reason. To find them in the registry would take a look at each series. */
    private final Map<String, Map<String, Counter>> transitions = new ConcurrentHashMap<>();

    private final Timer renewalRoundTrip;
    private final Timer leaseMargin;
    private final Timer fsync;
    private final Counter eventsDropped;
    private final Counter leaseExpiries;
    private final AtomicLong leaseValid;
    private final AtomicLong quorum;
    private final AtomicLong settling;
    private final AtomicLong leader;
    private final AtomicLong term;
    private final AtomicLong featureLevel;
    private volatile double failureTolerance = Double.NaN;
    private final ProofMetrics proofs;
    private final LabelledGauges keptDown;
    private final LabelledGauges holders;
    private final LabelledGauges kept;
    private final LabelledGauges healthy;
    private final LabelledGauges lastOutage;
    private final LabelledGauges lastClientOutage;

    /**
     * @param registry must not be shared with another instance
     * @param version the agent's version, for {@code quorumvip_build_info}
     */
    public AgentMetrics(PrometheusMeterRegistry registry, String version) {
        this.registry = registry;
        meters = new Meters(registry);
        proofs = new ProofMetrics(meters);
        renewalRoundTrip = meters.timer(
                "quorumvip.renewal.round.trip",
                "Time from sending a renewal to its acknowledgement by a majority",
                ROUND_TRIP);
        leaseMargin = meters.timer("quorumvip.lease.margin", "Remaining lease time at each renewal", MARGIN);
        fsync = meters.timer("quorumvip.disk.fsync", "Disk latency: time to write a lease promise to disk", FSYNC);
        // Counters to alert on begin at 0, because Prometheus sees no increase in the first sample of a series.
        eventsDropped = meters.counter("quorumvip.events.dropped", "Events dropped because the queue was full");
        leaseExpiries = meters.counter("quorumvip.lease.expiries", "Times that this node's lease has expired");
        List.of("before_claim", "while_held", "seen_by_witness").forEach(this::conflicts);
        dropped("bad_seal");
        leaseValid = meters.gauge("quorumvip.lease.valid", "1 while this node's lease allows it to hold virtual IPs");
        quorum = meters.gauge("quorumvip.quorum", "1 while a majority of the voters answers this node");
        settling = meters.gauge("quorumvip.voters.settling", "1 while a change of voters is still taking effect");
        meters.gauge(
                "quorumvip.failure.tolerance",
                "Number of machine failures that the cluster can survive now. NaN unless this node is a voter "
                        + "with a quorum",
                () -> failureTolerance);
        leader = meters.gauge("quorumvip.is.leader", "1 while this node is the Raft leader");
        term = meters.gauge("quorumvip.term", "The Raft term of this node");
        featureLevel = meters.gauge("quorumvip.feature.level", "The cluster's feature level, as applied by this node");
        keptDown = new LabelledGauges(
                registry,
                "member",
                "quorumvip.feature.level.kept.down",
                "1 for each member that prevents a feature level upgrade");
        holders = new LabelledGauges(
                registry, "vip", "quorumvip.vip.holder", "1 while this node holds the virtual IP under a valid lease");
        kept = new LabelledGauges(
                registry,
                "vip",
                "quorumvip.vip.kept.without.quorum",
                "1 while this node keeps the virtual IP without a quorum. Another node may also hold the address");
        healthy = new LabelledGauges(
                registry, "vip", "quorumvip.vip.healthy", "1 while the virtual IP's health checks pass on this node");
        lastOutage = new LabelledGauges(
                registry,
                "vip",
                "quorumvip.vip.last.outage.seconds",
                "Duration of the last move, from detecting the need to move until the new holder announced the VIP");
        lastClientOutage = new LabelledGauges(
                registry,
                "vip",
                "quorumvip.vip.last.client.outage.seconds",
                "Outage for clients during the last move, including the time to detect that the VIP had to move");
        meters.gauge("quorumvip.build.info", "1, with the agent's version as a label", () -> 1, "version", version);
        new JvmMemoryMetrics().bindTo(registry);
    }

    /** A registry for the metrics of one program. */
    public static PrometheusMeterRegistry newRegistry() {
        return new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    }

    /** {@code type} is the message's type, such as {@code renewal}. */
    public void datagramSent(String type) {
        count(sent, "quorumvip.datagrams.sent", "Datagrams sent", type);
    }

    /** {@code type} is the message's type, such as {@code renewal}. */
    public void datagramReceived(String type) {
        count(received, "quorumvip.datagrams.received", "Datagrams accepted", type);
    }

    private void count(Map<String, Counter> byType, String name, String help, String type) {
        Counter counter = byType.get(type);
        if (counter == null) {
            counter = meters.counter(name, help, "type", type);
            byType.put(type, counter);
        }
        counter.increment();
    }

    /** {@code reason} is one of a fixed set, such as {@code replayed}. */
    public void datagramDropped(String reason) {
        dropped(reason).increment();
    }

    private Counter dropped(String reason) {
        return meters.counter("quorumvip.datagrams.dropped", "Datagrams dropped", "reason", reason);
    }

    @Override
    public void renewalAcknowledged(Duration roundTrip) {
        renewalRoundTrip.record(roundTrip);
    }

    @Override
    public void leaseExtended(Duration margin) {
        leaseMargin.record(margin.isNegative() ? Duration.ZERO : margin);
    }

    public void node(String name, long id) {
        meters.gauge(
                "quorumvip.node.info",
                "1, with the node's name and id as labels",
                () -> 1,
                "node",
                name,
                "id",
                String.valueOf(id));
    }

    @Override
    public void leaseValid(boolean valid) {
        leaseValid.set(valid ? 1 : 0);
    }

    @Override
    public void leaseExpired() {
        leaseExpiries.increment();
    }

    @Override
    public void quorum(boolean confirmed) {
        quorum.set(confirmed ? 1 : 0);
    }

    /** Sets whether the last change of voters has still to take full effect. Until then there is no other. */
    public void settling(boolean unfinished) {
        settling.set(unfinished ? 1 : 0);
    }

    /** Sets the results of this node's rehearsals. */
    public void proof(Proof own) {
        proofs.show(own);
    }

    /** Sets how many failures the cluster survives; empty if this node cannot tell. */
    public void failureTolerance(Optional<Integer> failures) {
        failureTolerance = failures.map(Integer::doubleValue).orElse(Double.NaN);
    }

    /** {@code keptDownBy} are the names of the members that keep the level from rising. */
    public void featureLevel(int level, Collection<String> keptDownBy) {
        featureLevel.set(level);
        keptDown.show(each(keptDownBy));
    }

    public void leadership(boolean isLeader, long currentTerm) {
        leader.set(isLeader ? 1 : 0);
        term.set(currentTerm);
    }

    @Override
    public void holds(String vip, boolean held) {
        holders.set(vip, held ? 1 : 0);
    }

    @Override
    public void keeps(Collection<String> vips) {
        kept.show(each(vips));
    }

    private static Map<String, Double> each(Collection<String> names) {
        return names.stream().distinct().collect(Collectors.toMap(name -> name, name -> 1.0));
    }

    @Override
    public void forget(String vip) {
        holders.remove(vip);
        lastOutage.remove(vip);
        lastClientOutage.remove(vip);
        Map<String, Counter> byReason = transitions.remove(vip);
        if (byReason != null) {
            byReason.values().forEach(registry::remove);
        }
    }

    /**
     * This node has seen that a VIP has another holder.
     *
     * @param reason one of a fixed set, such as {@code session-expired}
     */
    public void transition(String vip, String reason) {
        transitions
                .computeIfAbsent(vip, first -> new ConcurrentHashMap<>())
                .computeIfAbsent(
                        reason,
                        first -> meters.counter(
                                "quorumvip.vip.transitions",
                                "Changes of holder seen by this node",
                                "vip",
                                vip,
                                "reason",
                                reason))
                .increment();
    }

    @Override
    public void healths(Map<String, Optional<Boolean>> passingByName) {
        Map<String, Double> known = new HashMap<>();
        passingByName.forEach((vip, passing) -> passing.ifPresent(is -> known.put(vip, is ? 1.0 : 0.0)));
        healthy.show(known);
    }

    /**
     * A VIP has another holder, and the log says how long it was not served.
     *
     * @param reason one of a fixed set
     * @param span from the detection of the cause to the new holder's announcement
     */
    public void outage(String vip, String reason, Duration span) {
        lastOutage.set(vip, span.toNanos() / 1e9);
        meters.timer(
                        "quorumvip.vip.outage",
                        "Time from detecting that a VIP must move until the new holder announces it",
                        OUTAGE,
                        "reason",
                        reason)
                .record(span);
    }

    /** The same from the last sign of life; empty if the log does not say. */
    public void clientOutage(String vip, String reason, Optional<Duration> span) {
        if (span.isEmpty()) {
            lastClientOutage.remove(vip);
            return;
        }
        lastClientOutage.set(vip, span.get().toNanos() / 1e9);
        meters.timer(
                        "quorumvip.vip.client.outage",
                        "Time from the previous holder's last sign of life to the new holder's announcement",
                        CLIENT_OUTAGE,
                        "reason",
                        reason)
                .record(span.get());
    }

    /** {@code kind} is {@code request} or {@code reply} for ARP, and {@code advertisement} for IPv6. */
    public void announcementSent(String kind) {
        meters.count("quorumvip.announcements.sent", "Announcements sent", "kind", kind);
    }

    @Override
    public void conflict(String kind) {
        conflicts(kind).increment();
    }

    private Counter conflicts(String kind) {
        return meters.counter("quorumvip.conflicts", "Address conflicts noticed by this node", "kind", kind);
    }

    /** {@code kind} and {@code outcome} are from fixed sets. */
    public void healthChecked(String kind, String outcome, Duration took) {
        meters.timer(
                        "quorumvip.health.check",
                        "Health checks that this node ran",
                        HEALTH_CHECK,
                        "kind",
                        kind,
                        "outcome",
                        outcome)
                .record(took);
    }

    @Override
    public void netlinkError(int errno) {
        meters.count(
                "quorumvip.netlink.errors",
                "Times that the kernel refused to add an address or extend its lifetime",
                "errno",
                String.valueOf(errno));
    }

    /** {@code expires} tells when this node's certificate expires. It is asked at each scrape. */
    public void certificateExpires(Supplier<Instant> expires) {
        meters.gauge(
                "quorumvip.tls.certificate.expiry.timestamp.seconds",
                "Earliest expiry time of this node's certificate and its issuers, as a Unix timestamp",
                () -> expires.get().toEpochMilli() / 1e3);
    }

    /**
     * The files of this node's certificate have changed.
     *
     * @param outcome {@code taken} or {@code refused}
     */
    public void certificateReloaded(String outcome) {
        meters.count("quorumvip.tls.reloads", "Changes of the certificate files", "outcome", outcome);
    }

    /** A voter has refused a renewal of this node. {@code reason} is one of a fixed set. */
    public void renewalRefused(String reason) {
        meters.count(
                "quorumvip.renewal.refusals", "Number of this node's renewals that voters refused", "reason", reason);
    }

    /** This node, as a voter, has refused a renewal. {@code reason} is one of a fixed set. */
    public void voterRefused(String reason) {
        meters.count("quorumvip.voter.refusals", "Renewals that this node refused as a voter", "reason", reason);
    }

    /** An event was dropped because the queue was full. */
    public void eventDropped() {
        eventsDropped.increment();
    }

    public void fsynced(Duration taken) {
        fsync.record(taken);
    }

    /** Sets whether this layer of the fence works. That does not change while the agent runs. */
    public void fenceLayer(String layer, BooleanSupplier armed) {
        meters.gauge(
                "quorumvip.fence.layer.armed",
                "1 if this fence layer works. The fence blocks an address when the lease ends",
                () -> armed.getAsBoolean() ? 1 : 0,
                "layer",
                layer);
    }

    /** {@code depth} tells the length of the queue. It is asked at each scrape. */
    public void watchQueue(String queue, IntSupplier depth) {
        meters.gauge("quorumvip.queue.depth", "Events waiting in a queue", depth::getAsInt, "queue", queue);
    }

    private static Duration[] millis(long... millis) {
        return Arrays.stream(millis).mapToObj(Duration::ofMillis).toArray(Duration[]::new);
    }
}
