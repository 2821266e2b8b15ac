package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SecretAnswer;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.quorum.migration.SecretMigration;
import dev.quorumvip.agent.quorum.secret.SecretDesk;
import dev.quorumvip.agent.quorum.secret.SecretHost;
import dev.quorumvip.agent.quorum.secret.SecretSeeker;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The part of a {@link LifecycleMachine} that generates the cluster secret, gets it, or hands it out. Use it on the agent's loop. */
public final class NodeSecret {

    private static final Logger LOG = LoggerFactory.getLogger(NodeSecret.class);

    private final NodeParts parts;
    private final SecretHost host;
    private final SecretSeeker seeker;
    private @Nullable SecretDesk desk;
    private @Nullable SecretMigration migration;
    private boolean generated;

    /** @param isNew whether the node has yet to choose its cluster. Any other node takes a secret only for a token */
    NodeSecret(NodeParts parts, SecretHost host, BooleanSupplier isNew, Consumer<ClusterAddress> clusterAt) {
        this.parts = parts;
        this.host = host;
        this.seeker = new SecretSeeker(host, parts.loop(), () -> host.hasToken() || isNew.getAsBoolean(), clusterAt);
    }

    /** Whether this node has a token, but no secret yet. It then founds nothing, and believes no datagram. */
    boolean awaitsRedemption() {
        return host.hasToken() && !host.hasSecret();
    }

    void seek(List<ClusterAddress> contacts) {
        seeker.seek(contacts.stream().filter(c -> !c.equals(parts.address())).toList());
    }

    boolean forbidsFounding() {
        return awaitsRedemption() || seeker.suspectsCluster();
    }

    Optional<Diagnostic> obstacle() {
        return seeker.obstacle();
    }

    /** Whether a founder must {@link #generate} before it starts its log. A stored secret is that of an earlier cluster. */
    boolean mustGenerate() {
        return !host.isGiven() && !generated;
    }

    void generate(Runnable then) {
        host.generate().adopt(() -> {
            generated = true;
            LOG.info("generated the cluster secret");
            then.run();
        });
    }

    /** To whom a new cluster hands its secret without a token. A list that names only the founder restricts nothing. */
    Optional<List<ClusterAddress>> handsOutTo(List<ClusterAddress> initialPeers) {
        return host.isGiven()
                ? Optional.empty()
                : Optional.of(initialPeers.stream()
                        .filter(peer -> !peer.equals(parts.address()))
                        .toList());
    }

    void admitted(RunningMember member) {
        desk = new SecretDesk(parts.self(), parts.loop(), parts.wallClock(), parts.consensus(), member::newestState);
        desk.watch();
        migration = new SecretMigration(parts.self(), parts.loop(), host, member::newestState, member.session()::epoch);
        migration.run();
    }

    /** Whether this node has no secret. */
    public boolean isMissing() {
        return !host.hasSecret();
    }

    /** A datagram with another secret has come from this address. */
    public void unreadable(ClusterAddress from) {
        seeker.unreadable(from);
    }

    /** Decides whether a node gets the secret without a token. */
    public CompletableFuture<SecretAnswer> answer(NodeId node, ClusterAddress address) {
        if (desk == null || migration == null) {
            return CompletableFuture.completedFuture(SecretAnswer.NOT_YET);
        }
        if (host.isGiven()) {
            // It may have replaced the generated one during the founding.
            return CompletableFuture.completedFuture(SecretAnswer.TOKEN_NEEDED);
        }
        Optional<SecretAnswer> open = migration.answer(node, address);
        return open.isPresent() ? CompletableFuture.completedFuture(open.get()) : desk.answer(node, address);
    }
}
