package dev.quorumvip.agent.app.member;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Claimant;
import dev.quorumvip.agent.model.protocol.Message.GivenBack;
import dev.quorumvip.agent.model.protocol.Message.Inability;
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
import dev.quorumvip.agent.quorum.nodes.HolderReports;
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
import org.jspecify.annotations.Nullable;

/** Addresses this member's messages to the leader, the voters and new holders. One for this node is delivered directly. */
public final class MemberMessenger implements HolderReports {
    private final NodeId self;
    private final UUID clusterId;
    private final NodeParts parts;
    private final SessionClient session;
    private final LeaderController leader;
    private final Consumer<Message.InCluster> toSelf;
    private final Reporter reporter;

    private @Nullable Proof newestProof;

    public MemberMessenger(
            UUID clusterId,
            NodeParts parts,
            SessionClient session,
            LeaderController leader,
            Consumer<Message.InCluster> toSelf) {
        this.clusterId = clusterId;
        this.parts = parts;
        this.session = session;
        this.leader = leader;
        this.toSelf = toSelf;
        this.self = parts.self();
        this.reporter = new Reporter(parts.loop());
    }

    @Override
    public Reporter reporter() {
        return reporter;
    }

    @Override
    public boolean tellOfReleases(List<Command.Release> releases) {
        List<GivenBack> grants = releases.stream()
                .map(release -> new GivenBack(release.vip(), release.grant(), release.reason()))
                .toList();
        MessagePages.released(clusterId, releases.getFirst().session(), grants).forEach(this::toLeader);
        return leader.leading() || leaderAddress().isPresent();
    }

    @Override
    public void tellAbilities(long sequence, long upTo, List<Inability> inabilities) {
        report(
                ReportKind.ABILITIES,
                sequence,
                open -> MessagePages.abilities(clusterId, open, sequence, upTo, inabilities));
    }

    /** Says something about this node's session, if it has one. */
    private void inSession(Consumer<SessionId> say) {
        SessionLease lease = session.lease();
        if (lease != null) {
            say.accept(lease.session());
        }
    }

    private void toVoters(Message.InCluster message) {
        session.voters().members().forEach((voter, address) -> {
            if (voter.equals(self)) {
                toSelf.accept(message);
            } else {
                send(address, message);
            }
        });
    }

    /** To all voters, because only the one that led during the move can complete its timing. */
    @Override
    public void tellTimings(List<Timing> page) {
        inSession(open -> toVoters(new Message.Timings(clusterId, open, page)));
    }

    @Override
    public void tellDowntimes(List<Message.Downtime> downtimes) {
        inSession(open -> MessagePages.downtimes(clusterId, open, downtimes).forEach(this::toLeader));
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

    @Override
    public void tellLeader(String vip, Optional<Claimant> claimant) {
        inSession(open -> toLeader(new Message.Conflict(clusterId, open, vip, claimant)));
    }

    @Override
    public void tellAnswer(Message.Sighted sighted) {
        toLeader(sighted);
    }

    @Override
    public void tellSegments(List<SegmentReach> segments) {
        report(
                ReportKind.SEGMENTS,
                segments,
                open -> segments.isEmpty() ? List.of() : MessagePages.segments(clusterId, open, segments));
    }

    public void tellFindings(List<Finding> findings) {
        report(ReportKind.FINDINGS, findings, open -> MessagePages.findings(clusterId, open, findings));
    }

    /** New figures alone are no news, so they wait for the next repetition. */
    public void tellProof(Proof proof) {
        newestProof = proof;
        report(
                ReportKind.PROOFS,
                List.of(proof.disk(), proof.gates(), proof.distantVoters(), proof.leaseNeeded()),
                open -> List.of(new Message.Proofs(clusterId, open, Objects.requireNonNull(newestProof))));
    }

    @Override
    public void tellVoters(List<Stray> strays) {
        report(
                ReportKind.STRAYS,
                strays,
                open -> strays.isEmpty() ? List.of() : MessagePages.strays(clusterId, open, strays));
    }

    /** It needs no session, because a blocked port may keep this node from opening one. */
    public void tellPorts(Message.Unreachable ports) {
        reporter.report(ReportKind.PORTS, ports, () -> toVoters(ports));
    }

    private void report(ReportKind kind, Object content, Function<SessionId, List<? extends Message.InCluster>> pages) {
        reporter.report(kind, content, () -> inSession(open -> pages.apply(open).forEach(page -> toVoters(page))));
    }
}
