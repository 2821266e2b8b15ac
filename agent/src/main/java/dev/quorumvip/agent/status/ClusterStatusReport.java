package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.DefinitionWriter;
import dev.quorumvip.agent.model.events.ClusterEvents;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.protocol.Message.Holding;
import dev.quorumvip.agent.model.protocol.Message.Stray;
import dev.quorumvip.agent.model.state.Assignment;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Transition;
import dev.quorumvip.agent.model.state.TransitionTiming;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.model.state.VipConflict;
import dev.quorumvip.agent.placement.Eligibility;
import dev.quorumvip.agent.quorum.nodes.LastRenewal;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.holder.StrayAddress;
import dev.quorumvip.agent.status.catalogue.Catalogue;
import dev.quorumvip.api.AddressConflictStatus;
import dev.quorumvip.api.BlockedPort;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.HolderStatus;
import dev.quorumvip.api.InabilityStatus;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.Obstacle;
import dev.quorumvip.api.ObstacleStatus;
import dev.quorumvip.api.RebalanceStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.api.SessionState;
import dev.quorumvip.api.SightingStatus;
import dev.quorumvip.api.StayStatus;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.api.VipTransition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports where each VIP is and the state of each member, as far as this node can be sure.
 *
 * <p>The log records which node may hold a VIP, and that node's renewals confirm that it does. Both are trusted only while a
 * majority of voters answers this node and its log is up to date.
 *
 * @param heardSpan a node heard from within this time counts as alive
 */
public record ClusterStatusReport(NodeId self, Consensus consensus, Duration heardSpan) {
    /**
     * The cluster as one node sees it. Non-voters fetch this view from the leader, which may run a different release.
     *
     * @param featureLevel null if nothing is known
     * @param logIndex the last log entry that the view reflects
     * @param failureTolerance null without a quorum
     * @param blockedPorts null while a new member is being tested
     * @param reported the findings of the members that answer, each with the member as its subject; null if nothing is known
     */
    public record View(
            List<VipStatus> vips,
            List<MemberStatus> members,
            RebalanceStatus rebalancing,
            @Nullable FeatureLevelStatus featureLevel,
            long logIndex,
            @Nullable FailureTolerance failureTolerance,
            @Nullable List<BlockedPort> blockedPorts,
            @Nullable List<Finding> reported) {
        /** A view without information about the quorum's health. */
        public View(
                List<VipStatus> vips,
                List<MemberStatus> members,
                RebalanceStatus rebalancing,
                @Nullable FeatureLevelStatus featureLevel,
                long logIndex) {
            this(vips, members, rebalancing, featureLevel, logIndex, null, null, null);
        }

        /** The leader's view, as the node with this id reports it. */
        public View seenBy(long node) {
            return new View(
                    vips.stream().map(VipStatus::withoutSightings).toList(),
                    members.stream()
                            .map(m -> with(m, m.session(), m.live(), m.id() == node, m.eligible()))
                            .toList(),
                    rebalancing,
                    featureLevel,
                    logIndex,
                    failureTolerance,
                    blockedPorts,
                    reported);
        }

        public View withVips(List<VipStatus> others) {
            return new View(others, members, rebalancing, featureLevel, logIndex);
        }

        /** Returns a copy with the named VIPs marked as kept without a quorum. */
        public View keeping(Set<String> kept) {
            return kept.isEmpty()
                    ? this
                    : new View(
                            vips.stream()
                                    .map(v -> kept.contains(v.name()) ? v.withKeptWithoutQuorum() : v)
                                    .toList(),
                            members,
                            rebalancing,
                            featureLevel,
                            logIndex,
                            failureTolerance,
                            blockedPorts,
                            reported);
        }
    }

    /** The view before this node has heard of the cluster. */
    public static final View NOTHING = new View(List.of(), List.of(), RebalanceStatus.OFF, null, 0);

    /** Whether this node's own replica can answer for the cluster; otherwise a voter must be asked. */
    public boolean canAnswer(MemberFacts cluster) {
        ClusterState state = consensus.applied().state();
        return state.isVoter(self)
                && state.voters()
                        .filter(v ->
                                v.version().equals(cluster.session().voters().version()))
                        .isPresent();
    }

    /** Builds the view from this node's own replica. Must be called on the loop. */
    public View view(MemberFacts cluster, long now) {
        Consensus.Applied applied = consensus.applied();
        ClusterState state = applied.state();
        boolean confirmed = confirmed(cluster, now);
        List<MemberStatus> members = members(cluster, now);
        Eligibility eligibility = cluster.eligibility(state, heardSpan, now);
        ObstacleAllowance allowance = ObstacleAllowance.ofOneView();
        return new View(
                state.vips().values().stream()
                        .map(v -> vip(
                                v,
                                state,
                                cluster,
                                obstacles(v, state, eligibility, allowance, confirmed),
                                confirmed,
                                now))
                        .toList(),
                members,
                new RebalanceStatus(state.rebalancing(), state.keptEven()),
                cluster.featureLevel(),
                applied.index(),
                cluster.failureTolerance().orElse(null),
                PortReport.of(cluster, members, now),
                confirmed ? reported(state, cluster, now) : List.of());
    }

    private static Stream<Finding> lackOfLog(Member member, ClusterState state, MemberFacts cluster, long now) {
        return state.isVoter(member.id()) && cluster.peers().lacksLogForLong(member.id(), now)
                ? Stream.of(Catalogue.describe(new Diagnostic.VoterWithoutLog()))
                : Stream.empty();
    }

    private List<Finding> reported(ClusterState state, MemberFacts cluster, long now) {
        return state.members().values().stream()
                .filter(member -> cluster.peers().heardWithin(member.id(), heardSpan, now))
                .flatMap(member -> Stream.concat(
                                cluster.peers().findings(member.id(), now).stream(),
                                lackOfLog(member, state, cluster, now))
                        .map(finding -> finding.about(member.name())))
                .toList();
    }

    /** Builds only the members of the view, which is cheap. */
    public List<MemberStatus> members(MemberFacts cluster, long now) {
        ClusterState state = consensus.applied().state();
        boolean confirmed = confirmed(cluster, now);
        return state.members().values().stream()
                .map(m -> member(m, state, cluster, confirmed, now))
                .toList();
    }

    /** Builds only the named VIP of the view. */
    public Optional<VipStatus> vip(String name, MemberFacts cluster, long now) {
        ClusterState state = consensus.applied().state();
        boolean confirmed = confirmed(cluster, now);
        Eligibility eligibility = cluster.eligibility(state, heardSpan, now);
        ObstacleAllowance allowance = ObstacleAllowance.ofOneView();
        return state.vip(name)
                .map(v ->
                        vip(v, state, cluster, obstacles(v, state, eligibility, allowance, confirmed), confirmed, now));
    }

    /** The view of a cluster that cannot be reached: all states in it are unknown. */
    public static View unknown(View former) {
        return new View(
                former.vips.stream()
                        .map(v -> new VipStatus(
                                v.name(),
                                v.revision(),
                                v.addresses(),
                                v.spec(),
                                VipState.UNKNOWN,
                                null,
                                false,
                                List.of(),
                                v.addressConflict(),
                                List.of(),
                                v.lastTransition(),
                                v.transitions()))
                        .toList(),
                former.members.stream()
                        .map(m -> with(m, SessionState.UNKNOWN, null, m.self(), null))
                        .toList(),
                former.rebalancing,
                former.featureLevel,
                former.logIndex);
    }

    private static MemberStatus with(
            MemberStatus m, SessionState session, @Nullable Boolean live, boolean self, @Nullable Boolean eligible) {
        return new MemberStatus(
                m.id(),
                m.name(),
                m.address(),
                m.role(),
                m.labels(),
                m.macs(),
                m.drained(),
                session,
                live,
                self,
                eligible,
                live == null ? null : m.proof());
    }

    /** Whether a majority answers this node and its log keeps up with theirs. */
    public boolean confirmed(MemberFacts cluster, long now) {
        return cluster.session().confirmedAt(now);
    }

    private VipStatus vip(
            Vip vip,
            ClusterState state,
            MemberFacts cluster,
            Map<String, Set<Obstacle>> obstacles,
            boolean confirmed,
            long now) {
        @Nullable HolderStatus holder = null;
        VipState where = VipState.UNKNOWN;
        if (confirmed) {
            where = VipState.UNASSIGNED;
            if (vip.assignment().isPresent()) {
                Assignment assignment = vip.assignment().get();
                List<Holding> seen = seen(assignment, cluster, now);
                where = assignment.revoked() ? VipState.RELEASING : seen.isEmpty() ? VipState.ASSIGNED : VipState.HELD;
                holder = vip.deleted() ? null : holder(assignment, seen, state);
            }
        }
        return new VipStatus(
                vip.name(),
                vip.number().value(),
                vip.definition().addresses().stream().map(VipAddress::toString).toList(),
                DefinitionWriter.write(vip.definition()),
                where,
                holder,
                false,
                unable(obstacles),
                vip.conflict()
                        .map(c -> conflict(c, state, cluster.peers(), now))
                        .orElse(null),
                seen(vip, state, cluster, now),
                vip.lastTransition().map(t -> transition(t, state)).orElse(null),
                vip.transitions(),
                vip.assignment()
                        .flatMap(Assignment::stay)
                        .filter(stay -> confirmed)
                        .map(stay -> new StayStatus(
                                stay.despite().name(), stay.reason().name()))
                        .orElse(null),
                confirmed ? ObstacleStatus.of(obstacles) : null);
    }

    private static Map<String, Set<Obstacle>> obstacles(
            Vip vip, ClusterState state, Eligibility eligibility, ObstacleAllowance allowance, boolean confirmed) {
        if (!confirmed) {
            return Map.of();
        }
        Map<String, Set<Obstacle>> byNode = new TreeMap<>();
        for (Member member : state.members().values()) {
            Set<Obstacle> obstacles = eligibility.obstacles(member, vip);
            if (!obstacles.isEmpty()) {
                byNode.put(member.name(), obstacles);
            }
        }
        return allowance.take(vip.name(), vip.lastHolder().map(node -> name(node, state)), byNode);
    }

    private static List<InabilityStatus> unable(Map<String, Set<Obstacle>> obstacles) {
        return obstacles.entrySet().stream()
                .flatMap(node -> node.getValue().stream()
                        .filter(Obstacle::isInability)
                        .limit(1)
                        .map(obstacle -> new InabilityStatus(node.getKey(), obstacle.name())))
                .toList();
    }

    private static AddressConflictStatus conflict(VipConflict conflict, ClusterState state, NodeTable peers, long now) {
        Optional<Member> member = state.members().values().stream()
                .filter(m -> m.macs().contains(conflict.mac()))
                .findFirst();
        Optional<Stray> stray = member.flatMap(m -> peers.stray(m.id(), conflict.address(), now));
        return new AddressConflictStatus(
                IpText.of(conflict.address()),
                conflict.mac().toString(),
                conflict.kind().name(),
                name(conflict.reporter(), state),
                Instant.ofEpochMilli(conflict.sinceEpochMillis()),
                member.map(Member::name).orElse(null),
                stray.map(Stray::interfaceName).orElse(null),
                stray.map(s -> StrayAddress.remedy(s.address(), s.interfaceName()))
                        .orElse(null));
    }

    /** The probe results for the VIP's addresses, evaluated against its current holder, because the VIP may have moved since. */
    private List<SightingStatus> seen(Vip vip, ClusterState state, MemberFacts cluster, long now) {
        Set<MacAddress> holder = vip.holder()
                .flatMap(state::member)
                .map(member -> Set.copyOf(member.macs()))
                .orElse(Set.of());
        Instant wallNow = cluster.wallNow();
        return vip.definition().addresses().stream()
                .flatMap(address -> cluster.segment().sighting(vip.name(), address.ip()).stream())
                .map(seen -> new SightingStatus(
                        IpText.of(seen.address()),
                        seen.macs().stream().map(MacAddress::toString).sorted().toList(),
                        seen.with(holder).verdict().name(),
                        wallNow.minusNanos(now - seen.sinceNanos()),
                        wallNow.minusNanos(now - seen.askedNanos())))
                .toList();
    }

    private List<Holding> seen(Assignment assignment, MemberFacts cluster, long now) {
        NodeId node = assignment.session().node();
        if (node.equals(self)) {
            return cluster.held(assignment.grant()).map(HeldVip::holdings).orElse(List.of());
        }
        return cluster.peers()
                .recent(node, heardSpan, now)
                .map(h -> h.holdings(assignment.grant()))
                .orElse(List.of());
    }

    private static HolderStatus holder(Assignment assignment, List<Holding> all, ClusterState state) {
        Optional<Holding> seen = all.stream().findFirst();
        NodeId node = assignment.session().node();
        return new HolderStatus(
                node.value(),
                name(node, state),
                seen.map(Holding::interfaceName).orElse(null),
                seen.map(h -> new MacAddress(h.mac()).toString()).orElse(null),
                seen.map(h -> Instant.ofEpochMilli(h.sinceMillis())).orElse(null),
                assignment.grant().value(),
                all.size() > 1 ? all.stream().map(Holding::interfaceName).toList() : null);
    }

    private static VipTransition transition(Transition transition, ClusterState state) {
        return new VipTransition(
                transition.from().map(n -> name(n, state)).orElse(null),
                name(transition.to(), state),
                transition.reason().name(),
                Instant.ofEpochMilli(transition.atEpochMillis()),
                transition.timing().map(TransitionTiming::outageMillis).orElse(null),
                transition.timing().map(ClusterEvents::times).orElse(null));
    }

    private MemberStatus member(Member member, ClusterState state, MemberFacts cluster, boolean confirmed, long now) {
        boolean isSelf = member.id().equals(self);
        boolean voter = state.isVoter(member.id());
        boolean live =
                isSelf || cluster.peers().recent(member.id(), heardSpan, now).isPresent();
        Role spare = live && !member.leaving() ? Role.STAND_BY : Role.SPARE;
        return new MemberStatus(
                member.id().value(),
                member.name(),
                member.address().toString(),
                voter ? Role.VOTER : spare,
                member.labels(),
                member.macs().stream().map(MacAddress::toString).toList(),
                member.drained(),
                !confirmed ? SessionState.UNKNOWN : member.open() ? SessionState.OPEN : SessionState.NONE,
                confirmed ? (Boolean) live : null,
                isSelf,
                cluster.peers()
                        .recent(member.id(), heardSpan, now)
                        .filter(heard -> confirmed)
                        .map(LastRenewal::eligible)
                        .orElse(null),
                confirmed && live
                        ? ProofViews.of(member.id(), state, cluster.peers(), now)
                                .orElse(null)
                        : null);
    }

    private static String name(NodeId node, ClusterState state) {
        return state.member(node).map(Member::name).orElse("removed node " + node);
    }
}
