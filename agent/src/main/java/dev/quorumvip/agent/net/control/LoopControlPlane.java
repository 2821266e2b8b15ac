package dev.quorumvip.agent.net.control;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.events.EventLog;
import dev.quorumvip.agent.model.finding.Denial;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.VipChangeSet;
import dev.quorumvip.agent.net.rest.ClusterUnavailableException;
import dev.quorumvip.agent.net.rest.HttpLimits;
import dev.quorumvip.agent.net.rest.RecoveryPlane;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.quorum.lifecycle.LifecycleMachine;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Waiter;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.local.HolderParts;
import dev.quorumvip.agent.status.ClusterStatusReport;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.agent.status.Diagnosis;
import dev.quorumvip.agent.status.ForeignSubnets;
import dev.quorumvip.agent.status.MemberFacts;
import dev.quorumvip.agent.status.NodeStatusReport;
import dev.quorumvip.api.ClusterStanding;
import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.HealthReport;
import dev.quorumvip.api.HolderProbe;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.Readiness;
import dev.quorumvip.api.SubnetList;
import dev.quorumvip.api.VipList;
import dev.quorumvip.api.VipStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * Serves queries about the agent and the cluster, from any thread. Results come from the event loop, or from the leader if this
 * node has no current replica.
 */
public final class LoopControlPlane extends AgentControlPlane {
    /**
     * The status is polled, including during each startup, so the disk is read only after the quorum has been lost for this long.
     */
    private static final Duration LASTING = Duration.ofSeconds(2);

    /** How long a read waits for this node's replica to catch up, before it asks the leader. */
    private static final Duration CATCHING_UP = Duration.ofMillis(250);

    /** How long a status waits for the agents of silent members. Later answers appear in the next status. */
    private static final Duration ROUND_TRIP = Duration.ofMillis(100);

    /** How long members may take to try definitions. It leaves a part of {@link HttpLimits#HANDLING} for the other checks. */
    private static final Duration TRIALS = Duration.ofMillis(2_300);

    private static final Duration LOOK_AGAIN = Duration.ofMillis(5);

    private final AgentLoop loop;
    private final LoopRecoveryPlane recovery;
    private final NodeStatusReport report;
    private final Path dataDirectory;

    private final LeaderViews views;
    private final Supplier<HealthReport> health;
    private final BiPredicate<String, String> expedite;
    private final EventLog events;
    private final LifecycleMachine<? extends MemberFacts> lifecycle;
    private final HolderParts parts;

    /** @param dataDirectory used in messages that name one of its files */
    public LoopControlPlane(
            HolderParts parts,
            LifecycleMachine<? extends MemberFacts> lifecycle,
            NodeStatusReport report,
            Supplier<HealthReport> health,
            BiPredicate<String, String> expedite,
            EventLog events,
            Path dataDirectory,
            Waiter waiter) {
        super(parts.consensus(), parts.timing(), waiter);
        this.loop = parts.loop();
        this.dataDirectory = dataDirectory;
        this.recovery = new LoopRecoveryPlane(parts, lifecycle.recovery(), dataDirectory, waiter);
        this.report = report;
        this.health = health;
        this.expedite = expedite;
        this.events = events;
        this.lifecycle = lifecycle;
        this.parts = parts;
        this.views = new LeaderViews(parts.self().value(), parts.consensus(), loop, waiter);
    }

    @Override
    public NodeStatus status() {
        View view = recovery.withNewest(this::known, LASTING).orElse(ClusterStatusReport.NOTHING);
        if (waiter.orElse(loop.ask(() -> report.askSilentMembers(view)), () -> false)) {
            waiter.pause(ROUND_TRIP);
        }
        List<Diagnostic> examined = report.machine().examine();
        NodeStatusReport.Facts facts = answer(() -> report.status(view, examined));
        return Diagnosis.of(facts.status(), facts.reported(), facts.running());
    }

    @Override
    public ClusterStanding standing() {
        return answer(() -> report.standing(dataDirectory.toString()));
    }

    private <T> T answer(Supplier<T> question) {
        return waiter.orElse(loop.ask(question), () -> {
            throw new IllegalStateException("the agent's event loop is not responding");
        });
    }

    @Override
    public VipList vips() throws ClusterUnavailableException {
        return vips(indexHeard(), CATCHING_UP);
    }

    private VipList vips(long index, Duration patience) throws ClusterUnavailableException {
        Supplier<Optional<View>> source =
                recovery.lacksQuorum() || replicaReaches(index, patience) ? this::known : () -> ledView(index);
        View view = recovery.withNewest(source, Duration.ZERO).orElseThrow(LoopControlPlane::cannotTell);
        return new VipList(view.vips(), LeaderViews.isConfirmed(view));
    }

    /** The voters' applied log index, according to their replies to this node's renewals. */
    private long indexHeard() {
        return waiter.orElse(
                loop.ask(() -> lifecycle
                        .cluster()
                        .map(in -> in.session().newestIndexHeard())
                        .orElse(0L)),
                () -> 0L);
    }

    private boolean replicaReaches(long index, Duration patience) {
        if (!waiter.orElse(loop.ask(report::followsLog), () -> false)) {
            return false;
        }
        long deadline = loop.now() + patience.toNanos();
        while (parts.consensus().applied().index() < index) {
            if (loop.now() - deadline >= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            waiter.pause(LOOK_AGAIN);
        }
        return true;
    }

    /**
     * Returns the leader's view, for a node whose replica is missing or behind. Falls back to the local view, marked unconfirmed.
     */
    private Optional<View> ledView(long index) {
        Optional<View> leaders = views.fromLeader(index);
        return leaders.filter(LeaderViews::isConfirmed)
                .or(() -> waiter.orElse(loop.ask(report::ownView), Optional::<View>empty)
                        .map(ClusterStatusReport::unknown))
                .or(() -> leaders);
    }

    @Override
    View freshView() throws ClusterUnavailableException {
        return views.freshFromLeader()
                .filter(LeaderViews::isConfirmed)
                .orElseThrow(
                        () -> new ClusterUnavailableException(
                                "the request's condition cannot be checked, because no leader with a majority answers. Changes are possible again when a majority is back"));
    }

    @Override
    ClusterState knownState() {
        ClusterState replica = super.knownState();
        return replica.isVoter(parts.self())
                ? replica
                : waiter.orElse(
                        loop.ask(() -> lifecycle
                                .cluster()
                                .map(in -> in.holder().learnedState())
                                .orElse(replica)),
                        () -> replica);
    }

    @Override
    void proposed() {
        views.outdate();
    }

    @Override
    public RecoveryPlane recovery() {
        return recovery;
    }

    @Override
    FeatureLevelStatus featureLevel() throws ClusterUnavailableException {
        return waiter.orElse(loop.ask(report::ownFeatureLevel), Optional::<FeatureLevelStatus>empty)
                .or(() -> views.fromLeader().map(View::featureLevel))
                .orElseThrow(LoopControlPlane::cannotTell);
    }

    @Override
    public List<MemberStatus> members() throws ClusterUnavailableException {
        return waiter.orElse(loop.ask(report::ownMembers), Optional::<List<MemberStatus>>empty)
                .or(() -> views.fromLeader().map(View::members))
                .orElseThrow(LoopControlPlane::cannotTell);
    }

    @Override
    public Optional<VipStatus> vip(String name) throws ClusterUnavailableException {
        long index = indexHeard();
        if (replicaReaches(index, CATCHING_UP)) {
            // Avoids building the status of all VIPs.
            Optional<Optional<VipStatus>> own = waiter.orElse(
                    loop.ask(() -> lifecycle
                                    .cluster()
                                    .filter(in -> in.session().confirmedAt(loop.now()))
                                    .isPresent()
                            ? report.ownVip(name)
                            : Optional.<Optional<VipStatus>>empty()),
                    Optional::empty);
            if (own.isPresent()) {
                return own.get();
            }
        }
        VipList all = vips(index, Duration.ZERO);
        Optional<VipStatus> found =
                all.vips().stream().filter(vip -> vip.name().equals(name)).findFirst();
        if (found.isEmpty() && !Boolean.TRUE.equals(all.confirmed())) {
            throw ClusterUnavailableException.cannotDeny("virtual IP", name);
        }
        return found;
    }

    private static ClusterUnavailableException cannotTell() {
        return new ClusterUnavailableException("the cluster's state is unknown: this node's copy of the Raft log is"
                + " out of date, and the leader does not answer");
    }

    @Override
    public EventLog events() throws ClusterUnavailableException {
        if (waiter.orElse(loop.ask(report::followsLog), () -> false)) {
            return events;
        }
        throw new ClusterUnavailableException(
                "only voters have an up-to-date copy of the Raft log: send the request to a voter");
    }

    @Override
    Optional<Denial> follow(Instruction instruction) throws ClusterUnavailableException {
        CompletableFuture<Optional<Denial>> told = loop.askForLater(() -> lifecycle.instruct(instruction));
        return waiter.orElse(told.thenApply(Optional::of), Optional::<Optional<Denial>>empty)
                .orElseThrow(
                        () -> new ClusterUnavailableException("this node is starting, or its disk is slow: try again"));
    }

    private Optional<View> known() {
        Optional<View> own = waiter.orElse(loop.ask(report::ownView), Optional::empty);
        Set<String> kept = waiter.orElse(loop.ask(report::kept), Set::of);
        return own.or(views::fromLeader).map(view -> view.keeping(kept));
    }

    @Override
    List<String> strangeSubnets(String vip, List<VipAddress> addresses) {
        return waiter.orElse(loop.ask(() -> report.strangeSubnets(vip, addresses)), List::of);
    }

    @Override
    public List<String> outages(VipChangeSet changes) throws ClusterUnavailableException {
        boolean allAnswer = featureLevel().level() >= FeatureLevel.SIXTH.value();
        OutageCheck.Members asked =
                (member, vip, next) -> allAnswer || member.id() == parts.self().value()
                        ? tryOn(ClusterAddress.parse(member.address()), vip, next)
                        : CompletableFuture.completedFuture(Optional.empty());
        return new OutageCheck(members(), asked, waiter, loop::now)
                .problems(changes, vips().vips(), TRIALS.plus(HttpLimits.extraTime()));
    }

    private CompletableFuture<Optional<Message.Objection>> tryOn(
            ClusterAddress member, String vip, VipDefinition next) {
        CompletableFuture<Optional<Message.Objection>> answer = new CompletableFuture<>();
        loop.deliver(() -> lifecycle.cluster().ifPresent(in -> in.holder().tryOn(member, vip, next, answer)));
        return answer;
    }

    @Override
    public Readiness ready() {
        return waiter.orElse(
                loop.ask(report::readiness), () -> Readiness.no(List.of("the agent's event loop is not responding")));
    }

    @Override
    public HolderProbe holds(String name) {
        return waiter.orElse(
                        loop.ask(() ->
                                lifecycle.cluster().flatMap(in -> in.holder().served(name))),
                        Optional::<HeldVip>empty)
                .map(held -> new HolderProbe(true, held.vip().grant().value()))
                .orElse(HolderProbe.NO);
    }

    /** Does not need the loop, because health checks have their own threads. */
    @Override
    public HealthReport health() {
        return health.get();
    }

    @Override
    public boolean expedite(String vip, String check) {
        return expedite.test(vip, check);
    }

    @Override
    public SubnetList subnets() {
        return ForeignSubnets.local(parts.links(), parts.addresses());
    }

    @Override
    public boolean live() {
        return waiter.orElse(loop.ask(() -> true), () -> false);
    }
}
