package dev.quorumvip.agent.testkit;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.model.state.RefusalCause;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.log.NoQuorumException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A log in which the test decides when a proposal commits, if it does. What it decides happens on the test's thread, as
 * a library's would.
 */
public final class ScriptedConsensus implements Consensus {
    private final Deque<Proposal> underWay = new ArrayDeque<>();
    private final List<List<Command>> proposed = Collections.synchronizedList(new ArrayList<>());
    private final List<SortedMap<NodeId, RaftMember>> raftChanges = Collections.synchronizedList(new ArrayList<>());
    private final List<Duration> turns = Collections.synchronizedList(new ArrayList<>());
    private final List<NodeId> heirs = Collections.synchronizedList(new ArrayList<>());
    private final AtomicInteger queries = new AtomicInteger();
    private final AtomicInteger stepsDown = new AtomicInteger();
    private final AtomicInteger paced = new AtomicInteger();
    private volatile Applied applied = new Applied(0, ClusterState.unfounded());
    private volatile Leadership leadership = new Leadership(false, null, 0);
    private volatile SortedMap<NodeId, RaftMember> raftMembers = new TreeMap<>();
    private volatile boolean starting;
    private volatile Optional<CompletableFuture<byte[]>> answer = Optional.empty();
    private volatile Duration slowestSync = Duration.ZERO;
    private boolean atOnce;

    private record Proposal(List<Command> commands, CompletableFuture<List<Outcome>> answer) {}

    /** From now on proposals commit as they come. */
    public synchronized void commitAtOnce() {
        atOnce = true;
    }

    public void slowDisk(Duration sync) {
        slowestSync = sync;
    }

    @Override
    public Duration slowestSync() {
        return slowestSync;
    }

    /** The peer is being started: requests fail until somebody has waited for it. */
    public void starting() {
        starting = true;
    }

    @Override
    public void awaitStart(Duration limit) {
        starting = false;
    }

    /** From now on the leader gives this answer to queries. */
    public void answer(byte[] bytes) {
        answer(CompletableFuture.completedFuture(bytes));
    }

    /** From now on queries wait for this answer. */
    public void answer(CompletableFuture<byte[]> later) {
        answer = Optional.of(later);
    }

    /** How often the leader was asked. */
    public int queries() {
        return queries.get();
    }

    /** The oldest proposal under way commits. */
    public void commit() {
        Proposal oldest = take();
        oldest.answer.complete(apply(oldest.commands));
    }

    /** The oldest proposal under way does not commit in time. */
    public void fail() {
        take().answer.completeExceptionally(new NoQuorumException("a test says so"));
    }

    /** The oldest proposal under way is refused, whatever it is. */
    public void refuse(RefusalCause cause) {
        Proposal oldest = take();
        oldest.answer.complete(oldest.commands.stream()
                .<Outcome>map(c -> new Outcome.Refused(cause))
                .toList());
    }

    /** Somebody else's entry commits; every command in it must be accepted. */
    public synchronized void append(Command... commands) {
        for (Outcome outcome : apply(List.of(commands))) {
            if (!outcome.accepted()) {
                throw new AssertionError(outcome + " for one of " + List.of(commands));
            }
        }
    }

    /** This node has stopped being a voter, and its Raft peer starts anew. */
    public synchronized void empty() {
        applied = new Applied(0, ClusterState.unfounded());
    }

    /** Whether a proposal waits for {@link #commit}, {@link #fail} or {@link #refuse}. */
    public synchronized boolean isUnderWay() {
        return !underWay.isEmpty();
    }

    /** What was proposed since this was asked last. */
    public List<List<Command>> takeProposed() {
        synchronized (proposed) {
            List<List<Command>> taken = List.copyOf(proposed);
            proposed.clear();
            return taken;
        }
    }

    /** The only proposal since the last one was taken. */
    public List<Command> takeOnlyProposal() {
        List<List<Command>> taken = takeProposed();
        if (taken.size() != 1) {
            throw new AssertionError("one proposal expected, not " + taken);
        }
        return taken.getFirst();
    }

    public List<SortedMap<NodeId, RaftMember>> raftChanges() {
        return List.copyOf(raftChanges);
    }

    /** Those that were asked to take leadership over, in turn; none does. */
    public List<NodeId> heirs() {
        return List.copyOf(heirs);
    }

    /** How often it was asked to step down; it does not. */
    public int stepsDown() {
        return stepsDown.get();
    }

    /** How often it was asked to send the heartbeats that are due. */
    public int paced() {
        return paced.get();
    }

    public void lead(boolean leading, @Nullable NodeId leader) {
        leadership = new Leadership(leading, leader, leadership.term() + 1);
    }

    /** From now on the Raft group has the first peers of these nodes. */
    public void raftGroup(NodeId... nodes) {
        SortedMap<NodeId, RaftMember> members = new TreeMap<>();
        List.of(nodes).forEach(node -> members.put(node, new RaftMember(Sample.address(node), 1)));
        raftMembers(members);
    }

    public void raftMembers(SortedMap<NodeId, RaftMember> members) {
        raftMembers = members;
    }

    public ClusterState state() {
        return applied.state();
    }

    @Override
    public synchronized CompletableFuture<List<Outcome>> propose(List<Command> commands) {
        if (starting) {
            return CompletableFuture.failedFuture(NoQuorumException.notSent("the peer is being started"));
        }
        proposed.add(commands);
        if (atOnce) {
            return CompletableFuture.completedFuture(apply(commands));
        }
        Proposal proposal = new Proposal(commands, new CompletableFuture<>());
        underWay.add(proposal);
        return proposal.answer;
    }

    @Override
    public CompletableFuture<byte[]> query(byte[] question) {
        queries.incrementAndGet();
        return answer.filter(bytes -> !starting)
                .orElseGet(() -> CompletableFuture.failedFuture(new NoQuorumException("nobody answers")));
    }

    @Override
    public Applied applied() {
        return applied;
    }

    @Override
    public Leadership leadership() {
        return leadership;
    }

    @Override
    public SortedMap<NodeId, RaftMember> raftMembers() {
        return raftMembers;
    }

    @Override
    public CompletableFuture<Void> changeRaftMembers(SortedMap<NodeId, RaftMember> members) {
        raftChanges.add(members);
        raftMembers = members;
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> transferLeadership(NodeId to) {
        heirs.add(to);
        return CompletableFuture.failedFuture(new NoQuorumException("nobody takes over here"));
    }

    @Override
    public Duration succeed(Duration turn) {
        turns.add(turn);
        return Consensus.super.succeed(turn);
    }

    /** The turns in which this was told to succeed the leader since this was asked last. */
    public List<Duration> takeTurns() {
        synchronized (turns) {
            List<Duration> taken = List.copyOf(turns);
            turns.clear();
            return taken;
        }
    }

    @Override
    public void stepDown() {
        stepsDown.incrementAndGet();
    }

    @Override
    public Duration paceHeartbeats() {
        paced.incrementAndGet();
        return Consensus.super.paceHeartbeats();
    }

    @Override
    public void useVoters(SortedMap<NodeId, RaftMember> voters) {}

    @Override
    public void reachableAgain(NodeId member) {}

    @Override
    public void close() {}

    private synchronized Proposal take() {
        return Optional.ofNullable(underWay.poll()).orElseThrow(() -> new AssertionError("no proposal is under way"));
    }

    private synchronized List<Outcome> apply(List<Command> commands) {
        ClusterState state = applied.state();
        List<Outcome> outcomes = new ArrayList<>();
        for (Command command : commands) {
            ClusterState.Applied next = state.apply(command);
            state = next.state();
            outcomes.add(next.outcome());
        }
        applied = new Applied(applied.index() + 1, state);
        return outcomes;
    }
}
