package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Outbox;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays the Raft peer and the session while agents may be running that do not support {@link FeatureLevel#BASE}. The log stays
 * untouched meanwhile, so their release can be installed again. Safety does not depend on the gate, but on the leases.
 *
 * <pre>
 * After the disk or a member has shown that the cluster is at the base level: open.
 * Otherwise: ask the known members for their levels, and repeat.
 * After a majority of the voters has answered, and no running agent is older: open.
 * </pre>
 */
final class UpgradeGate {
    private static final Logger LOG = LoggerFactory.getLogger(UpgradeGate.class);

    private static final Duration ASK_AGAIN = Duration.ofMillis(250);

    /** How long members have to answer, and how long a datagram shows that its sender is running. */
    private static final Duration ANSWER_DUE = Duration.ofSeconds(2);

    private static final class Peer {
        private final long askedSince;
        private OptionalLong heardAt = OptionalLong.empty();
        private OptionalLong supportedAt = OptionalLong.empty();

        /** When it last confirmed its support, or was heard again after a silence. */
        private long unconfirmedSince;

        private Peer(long now) {
            this.askedSince = now;
        }
    }

    private final ClusterAddress address;
    private final AgentLoop loop;
    private final Outbox outbox;
    private final NodeRecovery recovery;
    private final BooleanSupplier wanted;
    private final Runnable opened;
    private final Map<ClusterAddress, Peer> peers = new LinkedHashMap<>();

    /** Any of them may be outdated, so a majority of any one is enough. */
    private final Set<Set<ClusterAddress>> voterSets = new HashSet<>();

    /** A joining node is told the level before it knows its cluster. */
    private @Nullable UUID toldAtBase;

    /** This node's cluster, while it waits. */
    private @Nullable UUID awaited;

    private Optional<SavedDefinitions> stored = Optional.empty();
    private List<String> older = List.of();
    private boolean open;

    /**
     * @param wanted false once this node stops or is removed
     * @param opened runs when a wait ends
     */
    UpgradeGate(NodeParts parts, NodeRecovery recovery, BooleanSupplier wanted, Runnable opened) {
        this.address = parts.address();
        this.loop = parts.loop();
        this.outbox = parts.outbox();
        this.recovery = recovery;
        this.wanted = wanted;
        this.opened = opened;
    }

    boolean isOpen() {
        return open;
    }

    /** Opens without a wait, for a founder and for a node that has passed the gate before. */
    void skip() {
        open = true;
    }

    /** Opens now or starts to wait, unless the gate is open. */
    void await(UUID clusterId, List<ClusterAddress> voters) {
        open |= clusterId.equals(toldAtBase);
        if (open) {
            return;
        }
        awaited = clusterId;
        addVoters(voters);
        loop.whenDone(recovery.readDefinitions(), (saved, failure) -> {
            stored = failure == null ? saved : Optional.empty();
            if (stored.filter(own -> own.level() >= FeatureLevel.BASE.value()).isPresent()) {
                open();
            } else if (waits()) {
                List<SavedDefinitions.Member> members =
                        stored.map(SavedDefinitions::members).orElse(List.of());
                members.forEach(member -> add(member.address()));
                addVoters(members.stream()
                        .filter(SavedDefinitions.Member::voter)
                        .map(SavedDefinitions.Member::address)
                        .toList());
                recovery.protocol().watchOutages();
                ask(clusterId);
            }
        });
    }

    /** The older agents that keep this node waiting. */
    Optional<Diagnostic> obstacle() {
        return waits() && !older.isEmpty() ? Optional.of(new Diagnostic.UpgradeBlocked(older)) : Optional.empty();
    }

    void received(ClusterAddress from, Message.InCluster message) {
        if (message instanceof Message.AskLevel ask && ask.level().covers(FeatureLevel.BASE)) {
            toldAtBase = ask.clusterId();
        }
        // A probe does not come from its sender's cluster port.
        if (!waits() || !message.clusterId().equals(awaited) || message instanceof Message.Probe) {
            return;
        }
        Peer peer = add(from);
        if (!isRecent(peer.heardAt)) {
            peer.unconfirmedSince = loop.now();
        }
        peer.heardAt = OptionalLong.of(loop.now());
        switch (message) {
            case Message.AskLevel ask -> {
                outbox.send(from, new Message.LevelReply(ask.clusterId(), 0, ask.level(), FeatureLevel.NEWEST, false));
                if (ask.level().covers(FeatureLevel.BASE)) {
                    open();
                }
            }
            case Message.LevelReply reply
            when reply.readable().covers(FeatureLevel.BASE) -> {
                peer.supportedAt = peer.heardAt;
                peer.unconfirmedSince = loop.now();
            }
            case Message.Beacon beacon -> learn(beacon.voters());
            default -> {}
        }
    }

    void learn(VoterSet voters) {
        if (waits()) {
            addVoters(voters.members().values());
        }
    }

    private boolean waits() {
        return awaited != null && !open && wanted.getAsBoolean();
    }

    private void addVoters(Collection<ClusterAddress> voters) {
        voters.forEach(this::add);
        voterSets.add(Set.copyOf(voters));
    }

    private Peer add(ClusterAddress member) {
        return peers.computeIfAbsent(member, any -> new Peer(loop.now()));
    }

    private void ask(UUID clusterId) {
        if (!waits()) {
            return;
        }
        decide();
        if (!open) {
            // The receiver believes the level in the question.
            outbox.sendToAll(
                    peers.keySet().stream()
                            .filter(member -> !member.equals(address))
                            .toList(),
                    new Message.AskLevel(clusterId, FeatureLevel.FIRST));
            loop.after(ASK_AGAIN, () -> ask(clusterId));
        }
    }

    private void decide() {
        Set<ClusterAddress> supporting = new HashSet<>(Set.of(address));
        Set<ClusterAddress> running = new HashSet<>();
        boolean answerPending = false;
        for (Map.Entry<ClusterAddress, Peer> entry : peers.entrySet()) {
            Peer peer = entry.getValue();
            if (entry.getKey().equals(address) || isRecent(peer.supportedAt)) {
                supporting.add(entry.getKey());
            } else if (isRecent(peer.heardAt)
                    && peer.heardAt.getAsLong() - peer.unconfirmedSince >= ANSWER_DUE.toNanos()) {
                // An agent at level 1 never answers, so any datagram counts.
                running.add(entry.getKey());
            } else {
                answerPending |= isRecent(peer.heardAt) || isRecent(OptionalLong.of(peer.askedSince));
            }
        }
        report(running);
        if (!answerPending
                && running.isEmpty()
                && voterSets.stream()
                        .anyMatch(voters ->
                                2 * voters.stream().filter(supporting::contains).count() > voters.size())) {
            open();
        }
    }

    private boolean isRecent(OptionalLong at) {
        return at.isPresent() && loop.now() - at.getAsLong() < ANSWER_DUE.toNanos();
    }

    private void report(Set<ClusterAddress> running) {
        List<String> names = running.stream()
                .map(member -> stored.map(own -> own.nameOf(member)).orElse(member.toString()))
                .sorted()
                .toList();
        if (!names.isEmpty() && !names.equals(older)) {
            LOG.atError()
                    .addKeyValue("members", names)
                    .log(
                            "members run a release before 0.5.0, so this agent waits and holds no VIPs. Stop or upgrade their agents. To avoid an outage, install 0.5.0 here instead, and upgrade all machines to 0.5.0 first");
        }
        older = names;
    }

    private void open() {
        if (waits()) {
            open = true;
            opened.run();
        }
    }
}
