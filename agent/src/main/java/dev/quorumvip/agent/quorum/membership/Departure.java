package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.CommaList;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Outbox;
import dev.quorumvip.agent.runtime.log.Consensus;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays the exit of a stopping agent while the cluster needs its vote.
 *
 * <pre>
 * After the stop has begun: notify the members, and ask whether they keep running. Repeat until the exit.
 * After a majority has answered that it keeps running: exit. That takes one round trip, and changes no voters.
 * Otherwise the leader may move votes to members that keep running ({@link VoterPlanner}). After the move: exit.
 * After it is clear that no vote can be moved, or after {@link #LIMIT}: warn that the quorum will be lost, and exit.
 * </pre>
 *
 * Only answers to this node's own request count, so if several agents stop at once, the last to ask knows of the others.
 */
public final class Departure {
    private static final Logger LOG = LoggerFactory.getLogger(Departure.class);

    /** With the hooks' 10 s, this is below the 45 s after which systemd or the kubelet kills the agent. */
    public static final Duration LIMIT = Duration.ofSeconds(30);

    /** Moving a vote takes one promise and a few log entries. With a longer promise the move would not finish in time. */
    public static final Duration LONGEST_PROMISE = Duration.ofSeconds(5);

    private static final Duration ASK_AGAIN = Duration.ofMillis(50);

    /** How long an answer stays valid, and how long this node waits while no vote moves. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private record Answer(boolean stays, long at) {}

    private final NodeId self;
    private final UUID clusterId;
    private final AgentLoop loop;
    private final Outbox outbox;
    private final Consensus consensus;
    private final MembershipController membership;
    private final Duration promise;
    private final Map<NodeId, Answer> answers = new HashMap<>();
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private boolean stopping;
    private boolean asking;
    private boolean waiting;
    private boolean dispensable;
    private long begunAt;

    /** When votes were last seen to move. */
    private long movingAt;

    /** @param promise how long voters keep their promises to this node */
    public Departure(
            NodeId self,
            UUID clusterId,
            AgentLoop loop,
            Outbox outbox,
            Consensus consensus,
            MembershipController membership,
            Duration promise) {
        this.self = self;
        this.clusterId = clusterId;
        this.loop = loop;
        this.outbox = outbox;
        this.consensus = consensus;
        this.membership = membership;
        this.promise = promise;
    }

    /**
     * Completes when this agent may exit.
     *
     * @param epoch the epoch of this node's last session
     * @param known the newest voters that this node knows of
     */
    public CompletableFuture<Void> begin(long epoch, VoterSet known) {
        if (stopping) {
            return done;
        }
        stopping = true;
        begunAt = loop.now();
        movingAt = begunAt;
        ClusterState state = consensus.applied().state();
        Message.Stopping message = new Message.Stopping(clusterId, epoch);
        if (state.founded() && isNeeded(state, Set.of()) && promise.compareTo(LONGEST_PROMISE) <= 0) {
            asking = true;
            ask(message);
        } else {
            known.members().forEach((voter, address) -> {
                if (!voter.equals(self)) {
                    outbox.send(address, message);
                }
            });
            endUnasked(state, "the lease is too long to transfer a vote during a stop");
        }
        return done;
    }

    /** Whether the stop has shown that the cluster manages without this node's vote. */
    public boolean isDispensable() {
        return dispensable;
    }

    private void endUnasked(ClusterState state, String reason) {
        Set<NodeId> others = membership.running(loop.now());
        others.remove(self);
        if (state.founded() && isNeeded(state, others)) {
            giveUp(others, reason);
        } else {
            end();
        }
    }

    /** Another node is stopping. */
    public void asked(NodeId node, ClusterAddress from, Message.Stopping message) {
        membership.stopping(node, message.epoch());
        outbox.send(from, new Message.StoppingReply(clusterId, !stopping, membership.dismisses(node)));
        answers.put(node, new Answer(false, loop.now()));
    }

    public void answered(NodeId node, Message.StoppingReply reply) {
        answers.put(node, new Answer(reply.stays(), loop.now()));
        if (asking && reply.dismissed()) {
            end();
        } else if (asking) {
            decide();
        }
    }

    private void ask(Message.Stopping message) {
        if (!asking) {
            return;
        }
        membership.stopping(self, message.epoch());
        outbox.sendToAll(
                consensus.applied().state().members().values().stream()
                        .filter(member -> !member.id().equals(self))
                        .map(Member::address)
                        .toList(),
                message);
        decide();
        loop.after(ASK_AGAIN, () -> ask(message));
    }

    private void decide() {
        long now = loop.now();
        ClusterState state = consensus.applied().state();
        answers.values().removeIf(answer -> now - answer.at > PATIENCE.toNanos());
        Set<NodeId> staying = answers.entrySet().stream()
                .filter(e -> e.getValue().stays && !VoterPlanner.isLeaving(state, e.getKey()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        if (!state.founded() || !isNeeded(state, staying)) {
            end();
        } else if (now - begunAt >= LIMIT.toNanos()) {
            giveUp(staying, "no other member replaced this node as a voter in time");
        } else if (membership.changing(state, now) && hasQuorum()) {
            movingAt = now;
            if (!waiting) {
                waiting = true;
                LOG.info("the cluster needs this node's vote: waiting until the vote is transferred to another member");
            }
        } else if (allHaveAnswered(now) && (staying.isEmpty() || now - movingAt >= PATIENCE.toNanos())) {
            giveUp(staying, "no other member can replace this node as a voter");
        }
    }

    /** Whether the cluster loses its quorum if only {@code staying} keep running, and this node's vote is part of that quorum. */
    private boolean isNeeded(ClusterState state, Set<NodeId> staying) {
        VoterSet voters = state.voters().orElseThrow();
        return (voters.contains(self) && !voters.isMajority(staying))
                || (consensus.raftMembers().containsKey(self) && !isRaftMajority(staying))
                || state.settling()
                        .filter(former -> former.contains(self) && !former.needsOneOf(staying))
                        .isPresent();
    }

    private boolean allHaveAnswered(long now) {
        return membership.running(now).stream().allMatch(answers::containsKey);
    }

    private boolean hasQuorum() {
        Set<NodeId> present = new HashSet<>(answers.keySet());
        present.add(self);
        return isRaftMajority(present);
    }

    private boolean isRaftMajority(Set<NodeId> nodes) {
        Set<NodeId> raft = consensus.raftMembers().keySet();
        return raft.stream().filter(nodes::contains).count() > raft.size() / 2;
    }

    private void end() {
        if (waiting) {
            LOG.info("the cluster no longer needs this node's vote");
        }
        // A node that has applied nothing yet does not know who votes.
        dispensable = consensus.applied().state().founded();
        asking = false;
        done.complete(null);
    }

    private void giveUp(Set<NodeId> staying, String reason) {
        ClusterState state = consensus.applied().state();
        if (state.members().size() > 1) {
            LOG.atWarn()
                    .addKeyValue("reason", reason)
                    .addKeyValue(
                            "missing_voters",
                            CommaList.of(state.members().values().stream()
                                    .filter(member -> state.isVoter(member.id()) && !staying.contains(member.id()))
                                    .map(Member::name)
                                    .sorted()
                                    .toList()))
                    .log("the cluster will have no quorum after this node stops: "
                            + "it serves no virtual IP until a majority of the voters runs again");
        }
        asking = false;
        done.complete(null);
    }
}
