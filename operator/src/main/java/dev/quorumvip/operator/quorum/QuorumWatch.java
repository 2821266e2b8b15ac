package dev.quorumvip.operator.quorum;

import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.QuorumState;
import dev.quorumvip.api.SightingStatus;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.operator.agents.AgentPod;
import dev.quorumvip.operator.agents.AgentPods;
import dev.quorumvip.operator.agents.AgentSwitchboard;
import dev.quorumvip.operator.runtime.Cause;
import dev.quorumvip.operator.runtime.Loop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps {@link #view} up to date with the agents' state, without using the Kubernetes API. It polls every agent, and
 * chooses the Raft leader, or else an agent with a quorum, as its source. It follows the source's events, and reads the
 * affected state again.
 *
 * <p>One thread owns all state. Slow calls run on virtual threads, which send it signals. It runs from {@link #start}
 * until {@link #close}.
 */
public final class QuorumWatch extends Loop {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumWatch.class);

    /** How long the last read stays valid after any agent last reported a quorum. */
    static final Duration GOOD_FOR = Duration.ofSeconds(3);

    /**
     * How long it stays valid at most. When it expires, the status of every VirtualIP is written twice, which must not
     * be the answer to agents that are merely busy.
     */
    private static final Duration GOOD_AT_MOST = Duration.ofSeconds(10);

    private static final Duration IDLE = Duration.ofSeconds(1);

    private final AgentPods pods;
    private final AgentSwitchboard agents;
    private final QuorumListener listener;
    private final Supplier<Optional<String>> remembered;
    private final InstantSource wall;
    private final BlockingQueue<Signal> signals = new LinkedBlockingQueue<>();
    private final Sightings sightings = new Sightings();
    private volatile Supplier<List<Cause>> causes = List::of;
    private volatile BooleanSupplier founding = () -> false;
    private volatile QuorumView view = QuorumView.NOTHING;
    private volatile @Nullable AgentPod sourceAgent;

    private @Nullable SourceSession source;
    private long sessions;
    private Optional<String> lastEvent = Optional.empty();
    private Optional<String> eventsOf = Optional.empty();
    private Map<String, VipStatus> vips = Map.of();
    private Map<String, MemberStatus> members = Map.of();
    private Optional<Roster> roster = Optional.empty();
    private Optional<List<Finding>> findings = Optional.empty();
    private Optional<Instant> confirmedAt = Optional.empty();
    private long startedAt;
    private boolean settled;
    private long readAt;
    private boolean read;
    private long quorumAt;

    /**
     * Creates a watch without starting it.
     *
     * @param remembered the recorded cluster, which is used if the agents are in several; empty if unknown
     * @param nanos a monotonic clock
     * @param wall the wall clock, for timestamps that users see
     */
    public QuorumWatch(
            AgentPods pods,
            AgentSwitchboard agents,
            QuorumListener listener,
            Supplier<Optional<String>> remembered,
            LongSupplier nanos,
            InstantSource wall) {
        super("quorum-watch", nanos);
        this.pods = pods;
        this.agents = agents;
        this.listener = listener;
        this.remembered = remembered;
        this.wall = wall;
    }

    /** Adds these causes to each view. Their suppliers depend on this watch, so they cannot be given to its constructor. */
    public void explainWith(Supplier<List<Cause>> known) {
        causes = known;
    }

    /** Sets the test for a cluster that has never had a quorum, and so cannot have lost it. */
    public void foundingWhile(BooleanSupplier test) {
        founding = test;
    }

    /** Starts polling the agents. */
    @Override
    public void start() {
        pods.onChange(() -> signals.add(new Signal.AgentsChanged()));
        signals.add(new Signal.AgentsChanged());
        startedAt = nanos.getAsLong();
        super.start();
    }

    /** The current view; {@link QuorumView#NOTHING} until the agents have had time to answer. Never blocks. */
    public QuorumView view() {
        return view;
    }

    /** The source agent, which also receives change requests; empty while there is none. */
    public Optional<AgentPod> source() {
        return Optional.ofNullable(sourceAgent);
    }

    @Override
    public void close() {
        super.close();
        leaveSource("the operator stopped watching the agents");
    }

    @Override
    protected void turn() throws InterruptedException {
        Signal signal = signals.poll(untilNext(), TimeUnit.NANOSECONDS);
        while (signal != null) {
            take(signal);
            signal = signals.poll();
        }
        act();
    }

    private long untilNext() {
        long now = nanos.getAsLong();
        long next = now + IDLE.toNanos();
        next = Math.min(next, sightings.nextAt().orElse(next));
        if (source != null) {
            next = Math.min(next, source.nextAt());
        }
        return Math.max(0, next - now);
    }

    private void take(Signal signal) {
        long now = nanos.getAsLong();
        switch (signal) {
            case Signal.AgentsChanged changed -> {
                List<AgentPod> there = pods.list();
                sightings.are(there, now);
                agents.forgetAllBut(there);
            }
            case Signal.Stood(AgentPod agent, var standing) -> {
                AgentSight sight = AgentSight.of(agent, standing);
                sightings.saw(sight, isSource(agent), now);
                if (sight.confirmed() && eventsOf.filter(sight::isAstray).isEmpty()) {
                    quorumAt = now;
                }
            }
            case Signal.Silent(AgentPod agent, String why) ->
                sightings.saw(AgentSight.unreached(agent, why), isSource(agent), now);
            case Signal.FromSource result -> {
                if (source != null && current(result.session())) {
                    take(result, source, now);
                }
            }
        }
    }

    private void take(Signal.FromSource result, SourceSession from, long now) {
        switch (result) {
            case Signal.Read all -> {
                took(all.status(), now);
                from.done(vips, now);
            }
            case Signal.ReadSome some -> from.done(took(some.vips(), now), now);
            case Signal.ReadFailed failed -> {
                from.failed(now);
                sightings.askSoon(from.agent(), now);
            }
            case Signal.Happened(long session, ClusterEvent event) -> {
                lastEvent = Optional.of(event.id());
                from.want(event);
                eventsOf.ifPresent(cluster -> listener.happened(cluster, event));
            }
            case Signal.StreamEnded ended -> {
                LOG.atDebug().addKeyValue("reason", ended.why()).log("the event stream ended");
                from.streamEnded(now);
                sightings.askSoon(from.agent(), now);
            }
        }
    }

    private void act() {
        long now = nanos.getAsLong();
        sightings.giveUp(now);
        chooseSource(now);
        sightings.due(now).forEach(this::ask);
        if (source != null) {
            source.follow(lastEvent, now);
            source.read(now);
        }
        publish(now);
    }

    private void ask(AgentPod agent) {
        AgentCalls.start(
                "agent-ask",
                () -> signals.add(new Signal.Stood(agent, agents.to(agent).standing())),
                why -> signals.add(new Signal.Silent(agent, why)));
    }

    private void chooseSource(long now) {
        Optional<AgentPod> present = Optional.ofNullable(source).map(SourceSession::agent);
        Optional<String> cluster = cluster();
        if (cluster.isPresent() && !cluster.equals(eventsOf)) {
            eventsOf = cluster;
            lastEvent = Optional.empty();
            read = false;
        }
        Optional<AgentPod> best = cluster.flatMap(id -> sightings.best(id, present));
        if (best.equals(present)) {
            return;
        }
        leaveSource(
                best.isPresent()
                        ? "the operator now reads the cluster's state from another agent"
                        : "no agent provides the cluster's state");
        if (best.isPresent()) {
            LOG.atInfo().addKeyValue("node", best.get().node()).log("reading the cluster's state from this agent");
            source = new SourceSession(++sessions, best.get(), agents.to(best.get()), signals::add, now);
            sourceAgent = best.get();
        }
    }

    /** The cluster to watch. Without a record, it is empty unless exactly one cluster is seen. */
    private Optional<String> cluster() {
        List<String> seen = sightings.clusters();
        return remembered.get().or(() -> seen.size() == 1 ? Optional.of(seen.getFirst()) : Optional.empty());
    }

    private void leaveSource(String why) {
        if (source != null) {
            LOG.atInfo()
                    .addKeyValue("node", source.agent().node())
                    .addKeyValue("reason", why)
                    .log("no longer reading from this agent");
            source.close();
            source = null;
            sourceAgent = null;
        }
    }

    private boolean isSource(AgentPod agent) {
        return source != null && source.agent().equals(agent);
    }

    private boolean current(long session) {
        return source != null && source.number() == session;
    }

    /** Ignores the status of an agent that has lost its quorum since it was chosen. */
    private void took(NodeStatus status, long now) {
        if (status.quorum().state() != QuorumState.CONFIRMED) {
            return;
        }
        vips = status.vips().stream().map(QuorumWatch::quiet).collect(Collectors.toMap(VipStatus::name, v -> v));
        // A proof's age differs in each answer, and would reconcile every VirtualIP. The findings report a failing
        // proof.
        members = status.members().stream()
                .map(member -> member.withProof(null))
                .collect(Collectors.toMap(MemberStatus::name, m -> m, (a, b) -> b));
        roster = Optional.of(Roster.of(status));
        findings = Optional.ofNullable(status.findings());
        fresh(now);
    }

    private Map<String, VipStatus> took(Map<String, Optional<VipStatus>> some, long now) {
        if (some.values().stream().flatMap(Optional::stream).anyMatch(vip -> !vip.confirmed())) {
            return Map.of();
        }
        Map<String, VipStatus> all = new HashMap<>(vips);
        Map<String, VipStatus> told = new HashMap<>();
        some.forEach((name, vip) -> {
            if (vip.isEmpty()) {
                all.remove(name);
            } else {
                all.put(name, quiet(vip.get()));
                told.put(name, vip.get());
            }
        });
        vips = all;
        fresh(now);
        return told;
    }

    /** Without the times of sightings, which differ in each answer: agents compute them from the current time. */
    private static VipStatus quiet(VipStatus vip) {
        return vip.withSeen(vip.seen().stream()
                .map(s -> new SightingStatus(s.address(), s.macs(), s.verdict(), Instant.EPOCH, Instant.EPOCH))
                .toList());
    }

    private void fresh(long now) {
        read = true;
        readAt = now;
        quorumAt = now;
        confirmedAt = Optional.of(wall.instant());
    }

    private void publish(long now) {
        QuorumView before = view;
        Reach reach = reach(now);
        settled = settled
                || reach == Reach.CONFIRMED
                || (sightings.allAsked() && sightings.all().stream().noneMatch(AgentSight::confirmed))
                || now - startedAt >= GOOD_FOR.toNanos();
        if (!settled) {
            return;
        }
        boolean confirmed = reach == Reach.CONFIRMED;
        QuorumView after = new QuorumView(
                reach,
                Explanation.of(reach, sightings.all()),
                confirmedAt,
                confirmed ? vips : Map.of(),
                confirmed ? members : Map.of(),
                confirmed ? roster : Optional.empty(),
                sightings.timings(),
                sightings.all(),
                confirmed ? findings : Optional.empty(),
                Explanation.causes(causes.get(), sightings.all()));
        view = after;
        if (!after.sameAs(before)) {
            if (before.reach() != after.reach()) {
                LOG.atInfo()
                        .addKeyValue("reach", after.reach())
                        .addKeyValue("before", before.reach())
                        .addKeyValue("reason", after.detail())
                        .log("the observed state of the agents' cluster changed");
            }
            listener.changed(before, after);
        }
    }

    private Reach reach(long now) {
        Optional<String> cluster = cluster();
        List<AgentSight> all = sightings.all().stream()
                .filter(sight -> cluster.filter(sight::isAstray).isEmpty())
                .toList();
        if (cluster.isEmpty()
                ? sightings.clusters().size() > 1
                : all.isEmpty() && !sightings.all().isEmpty()) {
            return Reach.SPLIT;
        }
        if (read && now - readAt < GOOD_AT_MOST.toNanos() && now - quorumAt < GOOD_FOR.toNanos() && !all.isEmpty()) {
            return Reach.CONFIRMED;
        }
        if (all.isEmpty()) {
            return pods.known() ? Reach.NO_AGENTS : Reach.UNREACHABLE;
        }
        if (all.stream().anyMatch(AgentSight::confirmed)) {
            // This is temporary: the agent's status is being read.
            return Reach.UNREACHABLE;
        }
        if (all.stream().anyMatch(sight -> sight.clusterId().isPresent())) {
            return confirmedAt.isEmpty() && founding.getAsBoolean() ? Reach.UNFORMED : Reach.NO_QUORUM;
        }
        boolean unformed = all.stream()
                .flatMap(sight -> sight.state().stream())
                .anyMatch(state -> state != MembershipState.MEMBER && state != MembershipState.REMOVED);
        return unformed ? Reach.UNFORMED : Reach.UNREACHABLE;
    }
}
