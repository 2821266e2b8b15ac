package dev.quorumvip.agent.quorum.secret;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.SecretAnswer;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.runtime.AgentLoop;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets the secret for a node that was not given it.
 *
 * <ul>
 *   <li>Without a secret, it asks its contacts, and agents whose datagrams it cannot read.
 *   <li>With a stored secret, which may be that of an earlier cluster, it asks only contacts whose datagrams it cannot read.
 *   <li>After an answer has shown that a cluster exists, the node must not found one.
 *   <li>After a member has granted the secret, the node uses it, and asks nobody else.
 * </ul>
 */
public final class SecretSeeker {

    private static final Logger LOG = LoggerFactory.getLogger(SecretSeeker.class);

    private static final Duration TICK = Duration.ofMillis(250);
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(5);

    /** A leader sends a beacon to a silent member twice a second. */
    private static final Duration HEARD_LASTS = Duration.ofSeconds(10);

    /** Anybody can send datagrams, from any number of addresses. */
    private static final int STRANGERS_MAX = 8;

    private static final class Peer {
        private boolean contact;
        private boolean unreadable;
        private long unreadableAt;
        private boolean asking;
        private long answeredAt;
        private @Nullable SecretAnswer answer;
    }

    private final SecretHost host;
    private final AgentLoop loop;
    private final BooleanSupplier wanted;
    private final Consumer<ClusterAddress> clusterAt;
    private final Map<ClusterAddress, Peer> peers = new LinkedHashMap<>();
    private boolean started;
    private boolean ticking;
    private boolean granted;

    /**
     * @param wanted whether this node may take another secret now
     * @param clusterAt is given the address of a member, each time that one answers
     */
    public SecretSeeker(SecretHost host, AgentLoop loop, BooleanSupplier wanted, Consumer<ClusterAddress> clusterAt) {
        this.host = host;
        this.loop = loop;
        this.wanted = wanted;
        this.clusterAt = clusterAt;
    }

    /** Starts asking, or adds contacts. */
    public void seek(List<ClusterAddress> contacts) {
        started = true;
        contacts.forEach(contact -> peers.computeIfAbsent(contact, _ -> new Peer()).contact = true);
        wake();
    }

    /** A datagram with another secret has come from this address. */
    public void unreadable(ClusterAddress from) {
        if (!isActive()) {
            return;
        }
        peers.values().removeIf(peer -> !peer.contact && !peer.asking && !isUnreadable(peer));
        if (!host.hasSecret()
                && peers.values().stream().filter(peer -> !peer.contact).count() < STRANGERS_MAX) {
            peers.putIfAbsent(from, new Peer());
        }
        Peer peer = peers.get(from);
        if (peer != null) {
            peer.unreadable = true;
            peer.unreadableAt = loop.now();
            wake();
        }
    }

    /** Whether a founding must wait, because an agent that may be a member of a cluster has not answered yet. */
    public boolean suspectsCluster() {
        return isActive()
                && peers.values().stream()
                        .filter(this::mayHaveIt)
                        .anyMatch(peer ->
                                peer.answer == null || (peer.answer == SecretAnswer.NO_ANSWER && isUnreadable(peer)));
    }

    /** Why this node does not get the secret; empty if nothing is known to be wrong. */
    public Optional<Diagnostic> obstacle() {
        return peers.entrySet().stream()
                .filter(entry -> isActive() && isObstacle(entry.getValue()))
                .flatMap(entry -> Optional.ofNullable(entry.getValue().answer).stream()
                        .<Diagnostic>map(answer -> new Diagnostic.SecretWithheld(entry.getKey(), answer)))
                .findFirst();
    }

    private boolean isObstacle(Peer peer) {
        return peer.answer != null
                && mayHaveIt(peer)
                && (peer.answer.isRefusal() || (peer.answer == SecretAnswer.NO_ANSWER && isUnreadable(peer)));
    }

    private boolean isActive() {
        return started && !granted && !host.isGiven() && wanted.getAsBoolean();
    }

    private boolean isUnreadable(Peer peer) {
        return peer.unreadable && loop.now() - peer.unreadableAt < HEARD_LASTS.toNanos();
    }

    private boolean mayHaveIt(Peer peer) {
        return isUnreadable(peer) || (peer.contact && !host.hasSecret());
    }

    private void wake() {
        if (!ticking) {
            tick();
        }
    }

    private void tick() {
        ticking = isActive() && peers.values().stream().anyMatch(this::mayHaveIt);
        if (!ticking) {
            return;
        }
        peers.forEach((address, peer) -> {
            boolean rests = peer.answer != null
                    && peer.answer.isRefusal()
                    && loop.now() - peer.answeredAt < AFTER_REFUSAL.toNanos();
            if (mayHaveIt(peer) && !peer.asking && !rests) {
                peer.asking = true;
                host.ask(address, reply -> answered(address, peer, reply));
            }
        });
        loop.after(TICK, this::tick);
    }

    private void answered(ClusterAddress address, Peer peer, SecretHost.Reply reply) {
        SecretAnswer answer = reply.answer();
        boolean changed = answer != peer.answer;
        peer.asking = false;
        peer.answer = answer;
        peer.answeredAt = loop.now();
        if (!isActive() || answer == SecretAnswer.NO_MEMBER || answer == SecretAnswer.NO_ANSWER) {
            return;
        }
        clusterAt.accept(address);
        reply.secret().ifPresent(secret -> {
            granted = true;
            secret.adopt(() -> LOG.atInfo().addKeyValue("address", address).log("received the cluster secret"));
        });
        if (changed && answer.isRefusal()) {
            LOG.atError()
                    .addKeyValue("address", address)
                    .addKeyValue("reason", answer)
                    .log(
                            "the cluster refuses this machine, which has no valid token: "
                                    + "run 'quorumvip members add' on a member, and start this agent with the --token that it prints");
        }
    }
}
