package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.AgentVersion;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.PeerState;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.model.finding.Outage;
import dev.quorumvip.agent.model.finding.VipTrouble;
import dev.quorumvip.agent.quorum.lease.ClockRate;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.quorum.lifecycle.LifecycleMachine;
import dev.quorumvip.agent.runtime.log.Consensus.Leadership;
import dev.quorumvip.agent.serving.local.HolderParts;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.agent.status.catalogue.Catalogue;
import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.agent.status.catalogue.PeerText;
import dev.quorumvip.api.AdmissionStatus;
import dev.quorumvip.api.BlockedPort;
import dev.quorumvip.api.ClusterStanding;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.LeaderStatus;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.NodeIdentity;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.QuorumState;
import dev.quorumvip.api.QuorumStatus;
import dev.quorumvip.api.Readiness;
import dev.quorumvip.api.SessionState;
import dev.quorumvip.api.SessionStatus;
import dev.quorumvip.api.TimingStatus;
import dev.quorumvip.api.VipStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports this node's own status. Call it on the agent's loop. */
public final class NodeStatusReport {
    /** After this long without a quorum, the leader that this node knew may be long gone. */
    private static final Duration LEADER_UNKNOWN_AFTER = Duration.ofSeconds(2);

    private final HolderParts parts;
    private final NodeSetup setup;

    private final LifecycleMachine<? extends MemberFacts> lifecycle;
    private final ClusterStatusReport report;
    private final OwnFindings own;
    private final SilentMembers silent;
    private final MachineWatch machine;

    public NodeStatusReport(HolderParts parts, NodeSetup setup, LifecycleMachine<? extends MemberFacts> lifecycle) {
        this.parts = parts;
        this.setup = setup;

        this.lifecycle = lifecycle;
        // A node counts as alive if its last renewal is not older than two leases.
        Duration heardSpan = parts.timing().leaseDuration().multipliedBy(2);
        this.report = new ClusterStatusReport(parts.self(), parts.consensus(), heardSpan);
        this.silent = new SilentMembers(lifecycle, setup);
        this.own = new OwnFindings(parts, setup, lifecycle);
        this.machine = new MachineWatch(parts.loop(), lifecycle::cluster, setup, own);
    }

    /** Any thread may call it. */
    public MachineWatch machine() {
        return machine;
    }

    /** What this node's own replica says, current or not, for nodes that ask the leader. */
    public View view() {
        MemberFacts cluster = lifecycle
                .cluster()
                .orElseThrow(() -> new IllegalStateException("this node does not know the cluster's voters yet"));
        return report.view(cluster, parts.loop().now());
    }

    /** The cluster's state from this node's own replica; empty if that is not current. */
    public Optional<View> ownView() {
        return informed().map(c -> report.view(c, parts.loop().now()));
    }

    /** The names of the VIPs that this node keeps without a quorum. */
    public Set<String> kept() {
        return lifecycle.cluster().map(in -> in.holder().keeper().kept()).orElse(List.of()).stream()
                .map(held -> held.vip().vip())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The members of {@link #ownView}. */
    public Optional<List<MemberStatus>> ownMembers() {
        return informed().map(c -> report.members(c, parts.loop().now()));
    }

    /** The feature level of {@link #ownView}. */
    public Optional<FeatureLevelStatus> ownFeatureLevel() {
        return informed().map(MemberFacts::featureLevel);
    }

    /** The VIP of this name in {@link #ownView}; the outer one is empty if that is. */
    @SuppressWarnings("OptionalMapToOptional")
    public Optional<Optional<VipStatus>> ownVip(String name) {
        return informed().map(c -> report.vip(name, c, parts.loop().now()));
    }

    /** Warnings about the subnets of a virtual IP's addresses; none if this node does not know the members. */
    public List<String> strangeSubnets(String vip, List<VipAddress> addresses) {
        return ownMembers().map(members -> strangeSubnets(Map.of(vip, addresses), members)).orElse(List.of()).stream()
                .map(found -> Catalogue.describe(found).sentence())
                .toList();
    }

    /** A witness gives no warnings: it may be in another network and does not know the others' subnets. */
    private List<Diagnostic> strangeSubnets(Map<String, List<VipAddress>> vips, List<MemberStatus> members) {
        return parts.nodeDefault().isNone() ? List.of() : ForeignSubnets.of(vips, members, parts.addresses());
    }

    /** Whether this node's own replica follows the cluster's log. */
    public boolean followsLog() {
        return informed().isPresent();
    }

    private Optional<? extends MemberFacts> informed() {
        return lifecycle.cluster().filter(report::canAnswer);
    }

    /** This node's standing in its cluster. Names are included as far as its own replica has them. */
    public ClusterStanding standing(String dataDirectory) {
        Optional<? extends MemberFacts> cluster = lifecycle.cluster();
        return new ClusterStanding(
                identity(),
                lifecycle.clusterId().map(Object::toString).orElse(null),
                lifecycle.state(),
                quorum(cluster),
                leader(cluster, ownMembers().orElse(List.of())),
                timing(),
                cluster.map(in -> parts.consensus().applied().state().level().value())
                        .orElse(null),
                cluster.flatMap(MemberFacts::failureTolerance).orElse(null),
                admission(),
                dataDirectory);
    }

    private @Nullable AdmissionStatus admission() {
        if (!(lifecycle.whyOutside().orElse(null) instanceof Diagnostic.NotAdmitted asking)) {
            return null;
        }
        List<String> otherSecret = setup.portProblems().get().stream()
                .flatMap(problem -> problem instanceof MachineDiagnostic.OtherSecret(var peer)
                        ? Stream.of(IpText.of(peer))
                        : Stream.empty())
                .toList();
        return new AdmissionStatus(asking.lastAnswer().orElse(null), otherSecret);
    }

    /** A status without its verdict, and the members' findings from which {@link Diagnosis} makes that off the loop. */
    public record Facts(NodeStatus status, List<Finding> reported, Map<String, PeerState> running) {}

    /** Asks the agents of silent members for their state. Returns whether {@link #status} should wait a moment for the answers. */
    public boolean askSilentMembers(View view) {
        return silent.ask(view);
    }

    /** @param examined the findings of {@link MachineWatch} */
    public Facts status(View view, List<Diagnostic> examined) {
        Optional<? extends MemberFacts> cluster = lifecycle.cluster();
        Map<String, PeerState> running = silent.running(view);
        List<BlockedPort> blocked = blockedPorts(cluster, view, running);
        String name = view.members().stream()
                .filter(MemberStatus::self)
                .map(MemberStatus::name)
                .findFirst()
                .orElse(setup.name());
        QuorumStatus quorum = quorum(cluster);
        List<Finding> here = new ArrayList<>();
        own.standing(quorum.state() == QuorumState.CONFIRMED, running)
                .map(Catalogue::describe)
                .ifPresent(here::add);
        if (lifecycle.state() != MembershipState.REMOVED) {
            here.addAll(own.shared(examined));
            unshared(view, name).forEach(found -> here.add(Catalogue.describe(found)));
        }
        NodeStatus status = new NodeStatus(
                identity(),
                lifecycle.clusterId().map(Object::toString).orElse(null),
                lifecycle.state(),
                quorum,
                leader(cluster, view.members()),
                cluster.map(c -> c.session().voters().version().value()).orElse(0L),
                session(cluster),
                timing(),
                parts.fence().layers(),
                view.rebalancing(),
                view.vips(),
                view.members(),
                warnings(here, view, blocked == null ? List.of() : blocked, running),
                view.featureLevel(),
                tolerance(view, running),
                blocked);
        Stream<Finding> elsewhere = Stream.ofNullable(view.reported())
                .flatMap(List::stream)
                .filter(finding -> !finding.subject().equals(name));
        return new Facts(
                status,
                Stream.concat(here.stream().map(finding -> finding.about(name)), elsewhere)
                        .toList(),
                running);
    }

    /** The view's advice assumes that silent members are down. */
    private static @Nullable FailureTolerance tolerance(View view, Map<String, PeerState> running) {
        FailureTolerance tolerance = view.failureTolerance();
        if (tolerance == null || tolerance.failures() > 0 || running.isEmpty()) {
            return tolerance;
        }
        Map.Entry<String, PeerState> first = running.entrySet().iterator().next();
        return new FailureTolerance(0, tolerance.changing(), PeerText.advice(first.getKey(), first.getValue()));
    }

    /** Those of the view, which may be the leader's, and this node's own. Null if there are none, but one of them cannot tell. */
    private @Nullable List<BlockedPort> blockedPorts(
            Optional<? extends MemberFacts> cluster, View view, Map<String, PeerState> running) {
        List<BlockedPort> own = cluster.map(
                        c -> PortReport.of(c, view.members(), parts.loop().now()))
                .orElse(null);
        List<BlockedPort> all = Stream.concat(Stream.ofNullable(view.blockedPorts()), Stream.ofNullable(own))
                .flatMap(List::stream)
                // An agent in another state accepts connections, but does not answer the test.
                .filter(port -> running.getOrDefault(port.to(), PeerState.MEMBER) == PeerState.MEMBER)
                .distinct()
                .toList();
        return all.isEmpty() && (own == null || view.blockedPorts() == null) ? null : all;
    }

    private NodeIdentity identity() {
        return new NodeIdentity(
                parts.self().value(), setup.name(), parts.address().toString(), AgentVersion.text(), setup.startedAt());
    }

    public Readiness readiness() {
        List<String> reasons = new ArrayList<>();
        Optional<? extends MemberFacts> cluster = lifecycle.cluster();
        Optional<Diagnostic> outside =
                lifecycle.whyOutside().filter(why -> cluster.isEmpty() || why instanceof Diagnostic.ClusterReplaced);
        if (outside.isPresent()) {
            Finding why = Catalogue.describe(outside.get());
            reasons.add(FindingCode.CLUSTER_REPLACED.matches(why) ? why.sentence() : why.cause());
        } else {
            if (!report.confirmed(cluster.get(), parts.loop().now())) {
                reasons.add("no majority of the voters answers this node");
            }
            if (!lifecycle.raftRuns()) {
                reasons.add("this node's Raft peer is being started");
            } else if (cluster.get().session().catchesUp()) {
                reasons.add("this node is a voter, and is still catching up with the log");
            }
            if (misses(cluster.get())) {
                reasons.add("interface " + parts.nodeDefault() + " is missing, down or without carrier");
            }
        }
        return reasons.isEmpty() ? Readiness.yes() : Readiness.no(reasons);
    }

    /** Whether this node's interface cannot be used. A witness has none and needs none. */
    private boolean misses(MemberFacts cluster) {
        return !parts.nodeDefault().isNone() && !cluster.holder().interfaceUsable();
    }

    /** Leases may still be renewed then, but no VIP can move. */
    private boolean isStalled() {
        return lifecycle
                .outage()
                .filter(outage -> outage.kind() == Outage.Kind.STALLED)
                .isPresent();
    }

    private QuorumStatus quorum(Optional<? extends MemberFacts> cluster) {
        @Nullable SessionLease lease = cluster.map(c -> c.session().lease()).orElse(null);
        long now = parts.loop().now();
        long since = lease == null ? Long.MAX_VALUE : lease.sinceConfirmedSend(now);
        if (cluster.isEmpty() || lease == null || since == Long.MAX_VALUE) {
            return new QuorumStatus(QuorumState.UNKNOWN, null);
        }
        return new QuorumStatus(
                report.confirmed(cluster.get(), now) && !isStalled() ? QuorumState.CONFIRMED : QuorumState.LOST,
                TimeUnit.NANOSECONDS.toMillis(since));
    }

    private @Nullable LeaderStatus leader(Optional<? extends MemberFacts> cluster, List<MemberStatus> members) {
        QuorumStatus quorum = quorum(cluster);
        Long age = quorum.lastConfirmedMillisAgo();
        if (quorum.state() == QuorumState.LOST && age != null && age > LEADER_UNKNOWN_AFTER.toMillis()) {
            return null;
        }
        Leadership leadership = parts.consensus().leadership();
        Optional<NodeId> leader = Optional.ofNullable(leadership.leader())
                .or(() -> cluster.flatMap(c -> c.session().leader()));
        return leader.map(id -> new LeaderStatus(id.value(), nameOf(id, members), leadership.term()))
                .orElse(null);
    }

    private static String nameOf(NodeId id, List<MemberStatus> members) {
        return members.stream()
                .filter(m -> m.id() == id.value())
                .map(MemberStatus::name)
                .findFirst()
                .orElse("node " + id);
    }

    private @Nullable SessionStatus session(Optional<? extends MemberFacts> cluster) {
        return cluster.map(c -> {
                    SessionLease lease = c.session().lease();
                    long now = parts.loop().now();
                    return lease == null
                            ? new SessionStatus(0, SessionState.OPENING, 0)
                            : new SessionStatus(
                                    c.session().epoch(),
                                    SessionState.OPEN,
                                    TimeUnit.NANOSECONDS.toMillis(lease.remainingAt(now)));
                })
                .orElse(null);
    }

    private TimingStatus timing() {
        LeaseTiming timing = parts.timing();
        boolean asProfiled = timing.equals(setup.profile().timing());
        return new TimingStatus(
                asProfiled ? setup.profile().name().toLowerCase(Locale.ROOT) : "custom",
                timing.leaseDuration().toMillis(),
                timing.renewInterval().toMillis(),
                TimeUnit.NANOSECONDS.toMillis(
                        ClockRate.stretch(parts.fence().plan().promise().toNanos())));
    }

    /** This node's findings that need the view, and that only its own status has. */
    private List<Diagnostic> unshared(View view, String name) {
        List<Diagnostic> found = new ArrayList<>();
        if (!name.equals(setup.name())) {
            found.add(new Diagnostic.NameNotChanged(name, setup.name()));
        }
        kept().forEach(vip ->
                found.add(new Diagnostic.OfVips(List.of(vip), false, new VipTrouble.KeptWithoutQuorum())));
        found.addAll(strangeSubnets(
                view.vips().stream()
                        .filter(vip -> vip.spec().advertise() == null)
                        .collect(Collectors.toMap(VipStatus::name, NodeStatusReport::addresses)),
                view.members()));
        return found;
    }

    /** The field {@code warnings}: some of the findings, as text. */
    private static List<String> warnings(
            List<Finding> own, View view, List<BlockedPort> blocked, Map<String, PeerState> running) {
        return Stream.of(Diagnosis.ofPorts(blocked), own, Diagnosis.ofSilent(view.members(), running))
                .flatMap(List::stream)
                .map(finding -> FindingCode.NO_CLUSTER.matches(finding) ? finding.cause() : finding.sentence())
                .toList();
    }

    private static List<VipAddress> addresses(VipStatus vip) {
        return vip.addresses().stream().map(VipAddress::parse).toList();
    }
}
