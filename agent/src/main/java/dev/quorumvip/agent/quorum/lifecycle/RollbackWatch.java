package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Recovery;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.quorum.lease.PromisedRecord;
import dev.quorumvip.agent.quorum.recovery.GenerationExchange;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.runtime.AgentLoop;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out from other members whether this member's disk was rolled back. Each of these proves it, and no crash causes either:
 *
 * <ul>
 *   <li>A peer knows a generation that this disk lacks ({@link GenerationExchange}). This needs feature level 6.
 *   <li>This node was the only voter at its start, and a peer knows the voter set after the next. That set cannot exist before this
 *       node has written that it has retired its own.
 * </ul>
 *
 * <p>A member with another secret can prove nothing, but this disk may be older than that secret. So an only voter waits for it.
 *
 * <p>Must be used on the agent's loop.
 */
final class RollbackWatch {
    private static final Logger LOG = LoggerFactory.getLogger(RollbackWatch.class);

    /** The interval between requests, and the shortest one between two generations. */
    private static final Duration TICK = Duration.ofMillis(250);

    /** How long a change has the disk to itself. It may begin a failover, whose syncs a generation would delay. */
    private static final Duration HEAD_START = Duration.ofMillis(100);

    /** How long a stopping agent waits for its last generation to be written. */
    private static final Duration LAST_WRITE = Duration.ofSeconds(1);

    /** With fewer than three voters, so many other members are peers too. */
    private static final int MOST_SPARES = 8;

    /** What another member knows, and this node's disk does not. */
    enum Evidence {
        LATER_GENERATION,
        VOTE_MOVED,
        LATER_SESSION
    }

    /** Changes whenever the disk gets something that other members rely on. */
    private record Progress(long logIndex, long sessionEpoch, long raftIncarnation, PromisedRecord promises) {}

    private final UUID clusterId;
    private final NodeParts parts;
    private final AgentLoop loop;
    private final NodeHost host;
    private final LifecycleMachine<?> node;
    private final StartGate gate;
    private final GenerationExchange generations;

    /** The peers that the disk named at the start, and the voters named by beacons, until they have answered. */
    private final NavigableSet<ClusterAddress> unanswered = new TreeSet<>();

    /** The members that have not yet told an only voter which voters they know. */
    private final NavigableSet<ClusterAddress> votersUnknown = new TreeSet<>();

    /** Those of them that have another secret, and when each was first heard or last accepted a connection. */
    private final NavigableMap<ClusterAddress, Long> unreadable = new TreeMap<>();

    private Optional<VoterSetVersion> onlyVoterIn = Optional.empty();
    private Optional<Progress> recorded = Optional.empty();
    private boolean saving;

    RollbackWatch(UUID clusterId, long run, NodeParts parts, NodeHost host, LifecycleMachine<?> node, StartGate gate) {
        this.clusterId = clusterId;
        this.parts = parts;
        this.loop = parts.loop();
        this.host = host;
        this.node = node;
        this.gate = gate;
        this.generations = new GenerationExchange(clusterId, run, host.generations(), parts.outbox(), host::write);
    }

    /** Starts the watch of a node that has just founded or joined its cluster. */
    void start() {
        tick();
    }

    /** Starts the watch of a restarted member, and opens the gate when the wait is over. */
    void resume(List<ClusterAddress> voters) {
        if (!voters.equals(List.of(parts.address()))) {
            // This node can do nothing without other voters, and it asks each of them until it has an answer.
            ask(generations.hasHistory() ? others(voters.stream()) : List.of(), StartGate.GRACE);
            return;
        }
        loop.whenDone(
                node.recovery().readDefinitions(),
                (saved, failure) -> resumeAlone(failure == null ? saved : Optional.empty()));
    }

    private void resumeAlone(Optional<SavedDefinitions> saved) {
        onlyVoterIn = saved.flatMap(SavedDefinitions::voters)
                .filter(voters -> voters.members().size() == 1 && voters.contains(parts.self()))
                .map(VoterSet::version);
        List<ClusterAddress> members =
                others(saved.stream().flatMap(known -> known.members().stream()).map(SavedDefinitions.Member::address));
        votersUnknown.addAll(members);
        if (!members.isEmpty()) {
            LOG.atInfo()
                    .addKeyValue("limit_s", StartGate.LIMIT.toSeconds())
                    .log("this node has the only vote: asking the other members whether its data is current");
        }
        ask(members, StartGate.LIMIT);
    }

    private void ask(List<ClusterAddress> peers, Duration limit) {
        if (generations.hasHistory()) {
            unanswered.addAll(peers);
        }
        gate.await(peers, limit);
        tick();
    }

    private void tick() {
        if (node.isRemoved()) {
            return;
        }
        if (!saving) {
            saving = true;
            if (progress().equals(recorded)) {
                generations.save(() -> saving = false);
            } else {
                loop.after(HEAD_START, this::saveChange);
            }
        }
        announce();
        if (!votersUnknown.isEmpty()) {
            parts.outbox().sendToAll(votersUnknown, new Recovery.Ask(clusterId));
        }
        if (gate.isOpen()) {
            loop.whenAwakeAfter(TICK, this::tick);
            return;
        }
        gate.awaited().stream()
                .filter(votersUnknown::contains)
                .limit(MOST_SPARES)
                .forEach(this::lookForMachine);
        holdForUnreadable();
        loop.after(TICK, this::tick);
    }

    /** A machine that runs no agent of this cluster cannot answer, but shows that the silence is not the network's. */
    private void lookForMachine(ClusterAddress member) {
        host.probes().ifRefuses(member, gate::networkWorks);
        node.recovery().askState(member);
        if (node.recovery().isLost(member)) {
            gate.networkWorks();
        }
        if (host.probes().hasOtherSecret(member)) {
            unreadable.putIfAbsent(member, loop.now());
            host.probes().ifAccepts(member, () -> unreadable.replace(member, loop.now()));
            node.secret().seek(List.of(member));
        }
    }

    /** An agent that accepts no connection for so long is in no cluster, such as one that has lost its data. */
    private void holdForUnreadable() {
        unreadable.keySet().removeIf(member -> !host.probes().hasOtherSecret(member));
        Optional<ClusterAddress> peer = unreadable.entrySet().stream()
                .filter(seen -> loop.now() - seen.getValue() < StartGate.LIMIT.toNanos())
                .map(Map.Entry::getKey)
                .findFirst();
        if (peer.isPresent() && gate.heldFor().isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("address", peer.get())
                    .log(
                            "a member has another cluster secret, so this node's data may be outdated and it holds no VIPs: "
                                    + "run 'quorumvip status' for the remedy");
        }
        gate.holdFor(peer);
    }

    private Optional<Progress> progress() {
        return node.cluster()
                .filter(member -> member.level().covers(FeatureLevel.SIXTH))
                .map(member -> new Progress(
                        parts.consensus().applied().index(),
                        member.session().epoch(),
                        node.raftIncarnation(),
                        parts.leaseVoter().table().record()));
    }

    private void saveChange() {
        if (!node.isRemoved()) {
            save(() -> saving = false);
        }
    }

    private void save(Runnable then) {
        Optional<Progress> now = progress();
        if (now.isEmpty() || now.equals(recorded)) {
            generations.save(then);
            return;
        }
        recorded = now;
        generations.advance();
        generations.save(() -> {
            announce();
            then.run();
        });
    }

    private void announce() {
        if (generations.hasHistory()) {
            generations.announce(others(Stream.concat(unanswered.stream(), currentPeers())));
        }
    }

    private Stream<ClusterAddress> currentPeers() {
        Collection<ClusterAddress> voters = node.cluster()
                .map(member -> member.session().voters().members().values())
                .orElse(List.of());
        Stream<ClusterAddress> spares = voters.size() < 3
                ? parts.consensus().applied().state().members().values().stream()
                        .map(Member::address)
                        .filter(member -> !voters.contains(member))
                        .limit(MOST_SPARES)
                : Stream.empty();
        return Stream.concat(voters.stream(), spares);
    }

    private List<ClusterAddress> others(Stream<ClusterAddress> members) {
        return members.filter(member -> !member.equals(parts.address()))
                .distinct()
                .toList();
    }

    /** Inspects a datagram, before anything else acts on it. */
    void received(NodeId sender, ClusterAddress from, Message message) {
        switch (message) {
            case Recovery.History history
            when history.clusterId().equals(clusterId) -> generations.received(sender, from, history);
            case Recovery.HistoryReply reply
            when reply.clusterId().equals(clusterId) && reply.about().equals(parts.self()) -> {
                if (generations.provesRollback(from, reply)) {
                    node.rolledBack(from, Evidence.LATER_GENERATION);
                }
                unanswered.remove(from);
                heard(from);
            }
            // Every restarted member sends one of these.
            case Message.Join _, Recovery.Ask _ -> generations.remind(sender, from);
            case Recovery.Answer answer
            when answer.clusterId().equals(clusterId) -> {
                answer.voters().ifPresent(voters -> votersHeard(from, voters));
                heard(from);
            }
            case Message.Beacon beacon
            when beacon.clusterId().equals(clusterId) -> {
                // The leader calls silent members. The disk may not know that leader, if it is older than its
                // admission.
                unanswered.add(from);
                votersHeard(from, beacon.voters());
            }
            default -> {}
        }
    }

    private void votersHeard(ClusterAddress from, VoterSet voters) {
        votersUnknown.remove(from);
        if (onlyVoterIn
                .filter(own -> voters.version().compareTo(own.next()) > 0
                        && !parts.leaseVoter().table().hasRetired(own))
                .isPresent()) {
            node.rolledBack(from, Evidence.VOTE_MOVED);
        }
    }

    private void heard(ClusterAddress peer) {
        if (unanswered.contains(peer) || votersUnknown.contains(peer)) {
            gate.networkWorks();
        } else {
            gate.answered(peer);
        }
    }

    /** Announces the changes that the shutdown has made. Completes within {@link #LAST_WRITE}. */
    CompletableFuture<Void> stop() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        loop.after(LAST_WRITE, () -> done.complete(null));
        save(() -> done.complete(null));
        return done;
    }
}
