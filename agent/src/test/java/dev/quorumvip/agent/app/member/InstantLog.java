package dev.quorumvip.agent.app.member;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.events.ClusterEvents;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.LogCodec;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.model.state.UnknownEntryException;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.log.NoQuorumException;
import dev.quorumvip.api.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A log in memory: what is proposed is committed, and applied on all nodes, at once. */
final class InstantLog {
    private final Map<NodeId, Runnable> followers = new HashMap<>();
    private Consensus.Applied applied = new Consensus.Applied(0, ClusterState.unfounded());
    private SortedMap<NodeId, Consensus.RaftMember> group = Collections.emptySortedMap();
    private @Nullable NodeId leader;
    private long term;

    /** @param moved told when more is applied, or another node leads */
    Consensus openedBy(NodeId node, Runnable moved) {
        followers.put(node, moved);
        return new Replica(node);
    }

    ClusterState state() {
        return applied.state();
    }

    void lead(@Nullable NodeId next) {
        leader = next;
        term++;
        followers.values().forEach(Runnable::run);
    }

    boolean isLedBy(NodeId node) {
        return node.equals(leader);
    }

    void consistOf(SortedMap<NodeId, Consensus.RaftMember> members) {
        group = members;
        followers.values().forEach(Runnable::run);
    }

    /** Encodes the commands as the real log does, decodes them again, and applies them. */
    List<Outcome> append(List<Command> commands) {
        ClusterState state = applied.state();
        List<Outcome> outcomes = new ArrayList<>();
        try {
            for (Command command : LogCodec.decodeEntry(LogCodec.encodeEntry(commands))) {
                ClusterState.Applied one = state.apply(command);
                outcomes.add(one.outcome());
                state = one.state();
            }
            Consensus.Applied next = new Consensus.Applied(applied.index() + 1, state);
            // Warms up the code of the event stream; nobody reads the result.
            ClusterEvents.between(next.index(), Optional.empty(), applied.state(), state)
                    .forEach(Json::bytes);
            applied = next;
            followers.values().forEach(Runnable::run);
            return LogCodec.decodeOutcomes(LogCodec.encodeOutcomes(outcomes));
        } catch (UnknownEntryException e) {
            throw new IllegalStateException("what this agent writes it can read", e);
        }
    }

    private final class Replica implements Consensus {
        private final NodeId self;

        Replica(NodeId self) {
            this.self = self;
        }

        @Override
        public CompletableFuture<List<Outcome>> propose(List<Command> commands) {
            return leader == null ? nobodyLeads() : CompletableFuture.completedFuture(append(commands));
        }

        @Override
        public CompletableFuture<byte[]> query(byte[] question) {
            return nobodyLeads();
        }

        private static <T> CompletableFuture<T> nobodyLeads() {
            return CompletableFuture.failedFuture(new NoQuorumException("nobody leads the rehearsal"));
        }

        @Override
        public Applied applied() {
            return applied;
        }

        @Override
        public Leadership leadership() {
            return new Leadership(self.equals(leader), leader, term);
        }

        @Override
        public SortedMap<NodeId, RaftMember> raftMembers() {
            return group;
        }

        @Override
        public CompletableFuture<Void> changeRaftMembers(SortedMap<NodeId, RaftMember> members) {
            consistOf(new TreeMap<>(members));
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletableFuture<Void> transferLeadership(NodeId to) {
            lead(to);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void stepDown() {
            lead(null);
        }

        @Override
        public void useVoters(SortedMap<NodeId, RaftMember> voters) {}

        @Override
        public void reachableAgain(NodeId member) {}

        @Override
        public void close() {
            followers.remove(self);
        }
    }
}
