package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.ReconfigurationEpoch;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.model.state.RefusalCause;
import dev.quorumvip.agent.quorum.lease.LeaseVoter;
import dev.quorumvip.agent.quorum.membership.MembershipPlanner.Step;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import dev.quorumvip.agent.quorum.reach.PortWatch;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Outbox;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.api.MemberLabels;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** On the leader: executes the steps of {@link MembershipPlanner} one at a time, and sends beacons to silent members. */
public final class MembershipController {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipController.class);

    /** How long a voter may be silent before another member replaces it. An agent restarts faster than this. */
    public static final Duration LOST_AFTER = Duration.ofSeconds(10);

    private static final Duration BEACON_INTERVAL = Duration.ofMillis(500);
    private static final Duration AFTER_FAILED_STEP = Duration.ofSeconds(1);

    private static final Duration MEMBERSHIP_INTERVAL = Duration.ofMillis(250);

    private final NodeId self;
    private final AgentLoop loop;
    private final Outbox outbox;
    private final Consensus consensus;
    private final NodeTable peers;
    private final LeaseVoter ownVoter;
    private final StoppingNodes stopping;
    private final SuccessorChooser successors;
    private final Duration liveSpan;
    private final VoterRules voterRules;
    private final Runnable lookAgain;
    private final OnlyVote onlyVote;
    private final OwnReconfiguration reconfiguration = new OwnReconfiguration();
    private final FailingProofs failingProofs = new FailingProofs();
    private Optional<PortWatch> ports = Optional.empty();
    private Optional<VoterSet> votersSeen = Optional.empty();
    private long votersSeenAt;
    private long leadingSince;
    private long nextBeacon;
    private long nextMembershipStep;
    private boolean stepping;

    /** @param lookAgain called when the next step can be planned immediately */
    public MembershipController(
            NodeId self,
            AgentLoop loop,
            Outbox outbox,
            Consensus consensus,
            NodeTable peers,
            LeaseVoter ownVoter,
            SuccessorChooser successors,
            Duration liveSpan,
            VoterRules voterRules,
            Runnable lookAgain) {
        this.self = self;
        this.loop = loop;
        this.outbox = outbox;
        this.consensus = consensus;
        this.peers = peers;
        this.ownVoter = ownVoter;
        this.stopping = new StoppingNodes(peers);
        this.successors = successors;
        this.liveSpan = liveSpan;
        this.voterRules = voterRules;
        this.lookAgain = lookAgain;
        this.onlyVote = new OnlyVote(self);
    }

    /** Call whenever this node is observed to be the leader. */
    public void leadingIn(long term) {
        reconfiguration.leadingIn(term);
    }

    public void leadershipChanged(long now) {
        leadingSince = now;
        onlyVote.leadershipChanged();
    }

    /** Whether a step is in progress. */
    public boolean stepping() {
        return stepping;
    }

    public void transferLeadership(NodeId to) {
        take(new Step.TransferLeadership(to));
    }

    /** Starts the next step, unless one is in progress. */
    public void plan(ClusterState state, long now) {
        if (stepping || now - nextMembershipStep < 0) {
            return;
        }
        nextMembershipStep = now + MEMBERSHIP_INTERVAL.toNanos();
        boolean suspectsOwnLink = successors.suspectsOwnLink(now);
        Availability nodes = availability(state, now);
        Optional<NodeId> onlyVoter =
                onlyVote.afterWait(nodes.onlyVoter(), consensus.raftMembers().keySet(), now);
        Optional<Step> step = MembershipPlanner.next(new MembershipPlanner.View(
                state,
                consensus.raftMembers(),
                live(now),
                nodes.withOnlyVoter(onlyVoter),
                heardSinceLastChange(state, now),
                ownVoter.table().hasRetired(state.voters().orElseThrow().version()),
                successors.at(state, now),
                suspectsOwnLink,
                self,
                reconfiguration.own(),
                reconfiguration.next(state.reconfiguration()),
                voterRules));
        if (suspectsOwnLink && step.orElse(null) instanceof Step.TransferLeadership) {
            successors.handsOverLossyLinks(now);
            LOG.warn("many datagrams are lost between this leader and every other node: transferring leadership");
        }
        step.ifPresent(this::take);
    }

    private Set<NodeId> heardSinceLastChange(ClusterState state, long now) {
        if (!state.voters().equals(votersSeen)) {
            votersSeen = state.voters();
            votersSeenAt = now;
        }
        return live(now).keySet().stream()
                .filter(n -> peers.of(n)
                        .filter(heard -> heard.atNanos() - votersSeenAt >= 0)
                        .isPresent())
                .collect(Collectors.toSet());
    }

    private void take(Step step) {
        stepping = true;
        LOG.atInfo().addKeyValue("step", step).log("changing the membership");
        if (step instanceof Step.Propose(Command.OpenReconfiguration(ReconfigurationEpoch epoch))) {
            reconfiguration.opening(epoch);
        } else {
            reconfiguration.used();
        }
        CompletableFuture<?> done = switch (step) {
            case Step.Propose(Command.ChangeVoters change) ->
                announceSettling(change).thenCompose(sent -> propose(change));
            case Step.Propose(Command command) -> propose(command);
            case Step.ChangeRaft(var members) -> consensus.changeRaftMembers(members);
            case Step.TransferLeadership(NodeId to) -> consensus.transferLeadership(to);
            case Step.StepDown down -> stepDown();
        };
        loop.whenDone(done, (result, failure) -> {
            stepping = false;
            if (failure == null && step instanceof Step.Propose(Command.OpenReconfiguration(var epoch))) {
                reconfiguration.opened(epoch);
                nextMembershipStep = loop.now();
                lookAgain.run();
            } else if (failure != null) {
                nextMembershipStep = loop.now() + AFTER_FAILED_STEP.toNanos();
                if (step instanceof Step.TransferLeadership(NodeId successor)) {
                    successors.passOver(successor, loop.now());
                }
                LOG.atWarn()
                        .addKeyValue("step", StepText.of(step))
                        .addKeyValue("reason", failure.getMessage())
                        .log("a membership change failed and will be retried");
            }
        });
    }

    /**
     * Retires a single-voter set and notifies the Raft group, before a second voter is added. Only the sole voter knows when the
     * leases under its set end. The other two of three nodes can then complete the change without it.
     *
     * <p>No lease is renewed until the change is committed, which takes three syncs. So slow disks skip this step.
     */
    private CompletableFuture<Void> announceSettling(Command.ChangeVoters change) {
        ClusterState state = consensus.applied().state();
        var raft = new TreeMap<>(consensus.raftMembers());
        raft.remove(self);
        Duration halfALease = liveSpan.dividedBy(4);
        boolean leasesWouldExpire = consensus.slowestSync().multipliedBy(3).compareTo(halfALease) > 0;
        if (state.voters().orElseThrow().members().size() > 1 || raft.size() < 2 || leasesWouldExpire) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> sent = new CompletableFuture<>();
        ownVoter.retire(state.clusterId().orElseThrow(), change.from(), notice -> {
            outbox.sendToAll(
                    raft.values().stream().map(Consensus.RaftMember::address).toList(), notice);
            sent.complete(null);
        });
        return sent;
    }

    /** Proposes one command. The result also fails if the log refuses the command. */
    private CompletableFuture<Void> propose(Command command) {
        return consensus.propose(List.of(command)).thenAccept(outcomes -> {
            if (outcomes.getFirst() instanceof Outcome.Refused(RefusalCause cause)) {
                throw new CompletionException("the cluster refused the change: " + StepText.of(cause), null);
            }
        });
    }

    private CompletableFuture<Void> stepDown() {
        consensus.stepDown();
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Sends the voters' addresses to members that are silent. Such a node may have restarted with an empty disk and be
     * looking for its cluster.
     */
    public void beacon(ClusterState state, long now) {
        if (now - nextBeacon < 0) {
            return;
        }
        nextBeacon = now + BEACON_INTERVAL.toNanos();
        Message beacon = new Message.Beacon(
                state.clusterId().orElseThrow(), state.voters().orElseThrow());
        for (Member member : state.members().values()) {
            if (!member.id().equals(self) && !peers.heardWithin(member.id(), liveSpan, now)) {
                outbox.send(member.address(), beacon);
            }
        }
    }

    /** Excludes members whose ports are blocked from becoming voters. */
    public void use(PortWatch watch) {
        ports = Optional.of(watch);
    }

    /** A member's agent is stopping; it may be this node. */
    void stopping(NodeId node, long epoch) {
        stopping.reported(node, epoch, loop.now());
        lookAgain.run();
    }

    /** The live members that are not stopping. */
    Set<NodeId> running(long now) {
        Set<NodeId> running = new HashSet<>(peers.live(liveSpan, now).keySet());
        running.removeAll(stopping.all());
        return running;
    }

    /** Whether this node leads, and {@code node} is not part of any quorum. That node's own replica may never learn this. */
    boolean dismisses(NodeId node) {
        ClusterState state = consensus.applied().state();
        return consensus.leadership().leading()
                && !stepping
                && !state.isVoter(node)
                && !consensus.raftMembers().containsKey(node)
                && state.settling().isEmpty();
    }

    /** Whether the voters or the Raft group are being changed, or are about to be. */
    boolean changing(ClusterState state, long now) {
        Set<NodeId> raft = consensus.raftMembers().keySet();
        return state.settling().isPresent()
                || !raft.equals(state.voters().orElseThrow().members().keySet())
                || VoterPlanner.next(state, availability(state, now), self, raft, voterRules)
                        .isPresent();
    }

    /** How many failures the cluster can tolerate, as this voter sees it. */
    public Tolerance failureTolerance(ClusterState state, long now) {
        return awaitedOnlyVoter(state, now)
                .map(successor -> OnlyVote.waiting(state, successor))
                .orElseGet(() -> quorumTolerance(state, now));
    }

    /** The member that gets the only vote next, unless the voters change for another reason. */
    private Optional<NodeId> awaitedOnlyVoter(ClusterState state, long now) {
        if (state.voters().orElseThrow().members().size() > 1) {
            return Optional.empty();
        }
        Availability nodes = availability(state, now);
        return nodes.onlyVoter()
                .filter(any -> VoterPlanner.next(
                                state, nodes.withOnlyVoter(Optional.empty()), self, Set.of(), voterRules)
                        .isEmpty());
    }

    private Tolerance quorumTolerance(ClusterState state, long now) {
        Set<NodeId> live = peers.live(liveSpan, now).keySet();
        return new QuorumHealth(
                        state,
                        consensus.raftMembers().keySet(),
                        live,
                        stopping.all(),
                        peers.ports(now),
                        peers.proofs(live, now),
                        peers.eligible(liveSpan, now),
                        changing(state, now),
                        voterRules.most())
                .tolerance();
    }

    private SortedMap<NodeId, Consensus.RaftMember> live(long now) {
        SortedMap<NodeId, Consensus.RaftMember> live = peers.live(liveSpan, now);
        Set<NodeId> exited = stopping.exited(now);
        live.keySet().removeIf(node -> exited.contains(node) && !node.equals(self));
        return live;
    }

    private Availability availability(ClusterState state, long now) {
        Set<NodeId> lost = state.members().keySet().stream()
                .filter(n -> !peers.heardWithin(n, LOST_AFTER, now) && now - leadingSince > LOST_AFTER.toNanos())
                .collect(Collectors.toSet());
        Set<NodeId> unfit = new HashSet<>(stopping.all());
        ports.ifPresent(watch -> unfit.addAll(watch.withoutTcp()));
        state.members().keySet().stream()
                .filter(node -> peers.cannotWrite(node, now))
                .forEach(unfit::add);
        Set<NodeId> drained = state.members().values().stream()
                .filter(Member::drained)
                .map(Member::id)
                .collect(Collectors.toSet());
        Availability nodes = new Availability(live(now).keySet(), lost, unfit, drained, stopping.ifOneWaits(now))
                .avoiding(avoided(state, now));
        return nodes.withOnlyVoter(OnlyVote.best(state, nodes, peers, now));
    }

    /** The members that should not vote if a spare can vote instead. */
    private Set<NodeId> avoided(ClusterState state, long now) {
        Set<NodeId> failing = failingProofs.avoided(
                state, peers.proofs(state.members().keySet(), now), peers.eligible(liveSpan, now), now);
        return state.members().values().stream()
                .filter(member ->
                        failing.contains(member.id()) || MemberLabels.isSet(member.labels(), MemberLabels.CORDONED))
                .map(Member::id)
                .collect(Collectors.toSet());
    }

    /** A live voter that could lead instead of this node. */
    public Optional<NodeId> successor() {
        ClusterState state = consensus.applied().state();
        return successors
                .at(state, loop.now())
                .all()
                .filter(n -> !n.equals(self) && state.isVoter(n))
                .findFirst();
    }

    /**
     * Called when no majority answers this node's datagrams. If this node still leads, only Raft's connections work. It then
     * cannot expire any session, not even its own, so it steps down if the other voters are a majority without it.
     */
    public void cutOff() {
        if (loop.now() - leadingSince < liveSpan.toNanos()) {
            return;
        }
        VoterSet voters = consensus.applied().state().voters().orElse(null);
        // While the two groups differ, voters may be dead although Raft has a majority. Only a leader can repair that.
        if (voters != null
                && voters.members().size() > voters.majority()
                && voters.members().keySet().equals(consensus.raftMembers().keySet())) {
            consensus.stepDown();
            LOG.warn("stepping down as Raft leader: no majority of voters answers by UDP");
        }
    }
}
