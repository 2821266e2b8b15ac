package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Claimant;
import dev.quorumvip.agent.model.protocol.Message.GivenBack;
import dev.quorumvip.agent.model.protocol.Message.Inability;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.model.protocol.Message.SegmentReach;
import dev.quorumvip.agent.model.protocol.Message.Stray;
import dev.quorumvip.agent.model.protocol.Message.Timing;
import dev.quorumvip.agent.model.protocol.MessagePages;
import dev.quorumvip.agent.model.protocol.Proof;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.VipChanges.Changed;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.quorum.lifecycle.NodeParts;
import dev.quorumvip.agent.quorum.nodes.ReportKind;
import dev.quorumvip.agent.quorum.nodes.Reporter;
import dev.quorumvip.agent.quorum.session.SessionClient;
import dev.quorumvip.api.Finding;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Addresses this member's messages to the leader, the voters and new holders. One for this node is delivered directly. */
public final class MemberMessenger {
    private final NodeId self;
    private final UUID clusterId;
    private final NodeParts parts;
    private final SessionClient session;
    private final LeaderController leader;
    private final Supplier<FeatureLevel> level;
    private final Consumer<Message.InCluster> toSelf;
    private final Reporter reporter;
    /**
     * Voters that have asked for the feature level. Agents of 0.1.0 never ask, and cannot read all newer
     * messages.
     */
    private final Set<NodeId> laterVoters = new HashSet<>();

    private @Nullable Proof newestProof;

    public MemberMessenger(
            UUID clusterId,
            NodeParts parts,
            SessionClient session,
            LeaderController leader,
            Supplier<FeatureLevel> level,
            Consumer<Message.InCluster> toSelf) {
        this.clusterId = clusterId;
        this.parts = parts;
        this.session = session;
        this.leader = leader;
        this.level = level;
        this.toSelf = toSelf;
        this.self = parts.self();
        this.reporter = new Reporter(parts.loop());
    }

    public Reporter reporter() {
        return reporter;
    }

    public void askedForLevel(NodeId voter) {
        laterVoters.add(voter);
    }

    public boolean tellOfReleases(List<Command.Release> releases) {
        List<GivenBack> grants = releases.stream()
                .map(release -> new GivenBack(release.vip(), release.grant(), release.reason()))
                .toList();
        MessagePages.released(clusterId, releases.getFirst().session(), grants).forEach(this::toLeader);
        return leader.leading() || leaderAddress().isPresent();
    }

    public void tellAbilities(long sequence, long upTo, List<Inability> inabilities) {
        report(
                ReportKind.ABILITIES,
                sequence,
                voter -> true,
                open -> MessagePages.abilities(clusterId, open, sequence, upTo, readable(inabilities)));
    }

    /** Older voters ignore a report with a reason that they do not know. */
    private List<Inability> readable(List<Inability> inabilities) {
        if (level.get().covers(FeatureLevel.FIFTH)) {
            return inabilities;
        }
        return inabilities.stream()
                .filter(inability -> inability.reason() != InabilityReason.CANNOT_ANNOUNCE)
                .map(inability -> switch (inability.reason()) {
                    case FENCE_FAILING, CANNOT_BIND ->
                        new Inability(inability.definition(), InabilityReason.NO_INTERFACE);
                    default -> inability;
                })
                .toList();
    }

    /** Says something about this node's session, if it has one. */
    private void inSession(Consumer<SessionId> say) {
        SessionLease lease = session.lease();
        if (lease != null) {
            say.accept(lease.session());
        }
    }

    private void toVoters(Message.InCluster message, Predicate<NodeId> which) {
        session.voters().members().forEach((voter, address) -> {
            if (voter.equals(self)) {
                toSelf.accept(message);
            } else if (which.test(voter)) {
                send(address, message);
            }
        });
    }

    /** To all voters, because only the one that led during the move can complete its timing. */
    public void tellTimings(List<Timing> page) {
        inSession(open -> toVoters(new Message.Timings(clusterId, open, page), voter -> true));
    }

    public void tellDowntimes(List<Message.Downtime> downtimes) {
        if (level.get().covers(FeatureLevel.THIRD)) {
            inSession(open -> MessagePages.downtimes(clusterId, open, downtimes).forEach(this::toLeader));
        }
    }

    /** Sends a message to the leader, which may be this node. Without a known leader it is dropped. */
    private void toLeader(Message.InCluster message) {
        if (leader.leading()) {
            toSelf.accept(message);
        } else {
            leaderAddress().ifPresent(address -> send(address, message));
        }
    }

    private Optional<ClusterAddress> leaderAddress() {
        return knownLeader()
                .flatMap(
                        leader -> Optional.ofNullable(session.voters().members().get(leader)));
    }

    /** Tells new holders at once, so that they need not wait until their own replica has the committed entry. */
    public void notice(ClusterState state, List<Changed> changes) {
        Map<SessionId, Set<GrantNumber>> news = new TreeMap<>(Comparator.comparing(SessionId::node));
        for (Changed vip : changes) {
            vip.newAssignment()
                    .ifPresent(assignment -> news.computeIfAbsent(assignment.session(), open -> new HashSet<>())
                            .add(assignment.grant()));
        }
        news.forEach((open, grants) -> state.member(open.node())
                .filter(member -> !member.id().equals(self))
                .ifPresent(member -> {
                    knowledgeAbout(member.id())
                            .ifPresent(known -> MessagePages.all(
                                            known,
                                            known.assignments().stream()
                                                    .filter(vip -> grants.contains(vip.grant()))
                                                    .toList())
                                    .forEach(page -> send(member.address(), new Message.Notice(clusterId, page))));
                    leader.timings().told(open);
                }));
    }

    public Optional<Message.Knowledge> knowledgeAbout(NodeId node) {
        return session.views().about(node, parts.consensus().applied(), knownLeader(), Optional.of(session.voters()));
    }

    /** Who leads, as this node knows it. If it leads no more, it does not say that it does. */
    public Optional<NodeId> knownLeader() {
        NodeId seen = parts.consensus().leadership().leader();
        return seen != null ? Optional.of(seen) : session.leader().filter(leader -> !leader.equals(self));
    }

    public void send(ClusterAddress to, Message message) {
        parts.outbox().send(to, message);
    }

    public void tellLeader(String vip, Optional<Claimant> claimant) {
        inSession(open -> toLeader(new Message.Conflict(clusterId, open, vip, claimant)));
    }

    public void tellSegments(List<SegmentReach> segments) {
        report(
                ReportKind.SEGMENTS,
                segments,
                voter -> true,
                open -> segments.isEmpty() ? List.of() : MessagePages.segments(clusterId, open, segments));
    }

    public void tellFindings(List<Finding> findings) {
        if (level.get().covers(FeatureLevel.THIRD)) {
            report(
                    ReportKind.FINDINGS,
                    findings,
                    voter -> true,
                    open -> MessagePages.findings(clusterId, open, findings));
        }
    }

    /** New figures alone are no news, so they wait for the next repetition. */
    public void tellProof(Proof proof) {
        newestProof = proof;
        if (level.get().covers(FeatureLevel.FIFTH)) {
            report(
                    ReportKind.PROOFS,
                    List.of(proof.disk(), proof.gates(), proof.distantVoters(), proof.leaseNeeded()),
                    voter -> true,
                    open -> List.of(new Message.Proofs(clusterId, open, Objects.requireNonNull(newestProof))));
        }
    }

    public void tellVoters(List<Stray> strays) {
        report(
                ReportKind.STRAYS,
                strays,
                laterVoters::contains,
                open -> strays.isEmpty() ? List.of() : MessagePages.strays(clusterId, open, strays));
    }

    /** It needs no session, because a blocked port may keep this node from opening one. */
    public void tellPorts(Message.Unreachable ports, Predicate<NodeId> readers) {
        reporter.report(ReportKind.PORTS, ports, () -> toVoters(ports, readers));
    }

    private void report(
            ReportKind kind,
            Object content,
            Predicate<NodeId> readers,
            Function<SessionId, List<? extends Message.InCluster>> pages) {
        reporter.report(
                kind, content, () -> inSession(open -> pages.apply(open).forEach(page -> toVoters(page, readers))));
    }
}
