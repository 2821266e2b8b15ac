package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SecretAnswer;
import dev.quorumvip.agent.quorum.lifecycle.NodeSecret;
import dev.quorumvip.agent.quorum.secret.SecretHost;
import dev.quorumvip.agent.raft.transport.HandOut;
import dev.quorumvip.agent.raft.transport.HandOutClient;
import dev.quorumvip.agent.raft.transport.HandOutServer;
import dev.quorumvip.agent.raft.transport.JoinToken;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.api.MemberLabels;
import dev.quorumvip.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Connects a {@link NodeSecret} to the {@link Keyring} and to the cluster port.
 *
 * @param write runs a change of the disk off the loop, and then its second argument on the loop
 */
record MachineSecrets(
        AgentConfig config,
        NodeId self,
        Keyring keyring,
        AgentLoop loop,
        InstantSource wallClock,
        BiConsumer<Runnable, Runnable> write,
        Supplier<NodeSecret> decider)
        implements SecretHost, HandOutServer.Source {

    @Override
    public boolean isGiven() {
        return config.clusterSecret().isPresent();
    }

    @Override
    public boolean hasSecret() {
        return keyring.own().isPresent();
    }

    @Override
    public boolean hasToken() {
        return config.token().isPresent();
    }

    @Override
    public boolean isOpen() {
        return keyring.isOpen();
    }

    @Override
    public Secret generate() {
        return usable(ClusterSecret.generate());
    }

    @Override
    public void ask(ClusterAddress member, Consumer<Reply> then) {
        ClusterAddress own = config.bindCluster();
        JoinToken token = config.token().orElse(JoinToken.NONE);
        HandOut.Request request = new HandOut.Request(self.value(), own.port());
        loop.whenDone(
                CompletableFuture.completedFuture(request)
                        .thenComposeAsync(
                                it -> HandOutClient.ask(own.ip(), member, token, it), Threads.task("hand-out")::start)
                        .thenApply(reply -> new Reply(
                                reply.answer(),
                                reply.secret().map(ClusterSecret::new).map(this::usable))),
                (reply, failure) ->
                        then.accept(failure == null ? reply : new Reply(SecretAnswer.NO_ANSWER, Optional.empty())));
    }

    private Secret usable(ClusterSecret secret) {
        return new Secret() {
            @Override
            public void adopt(Runnable then) {
                write.accept(() -> keyring.adopt(secret), then);
            }

            @Override
            public void introduce(Runnable then) {
                write.accept(() -> keyring.rotateTo(secret), then);
            }
        };
    }

    @Override
    public Optional<byte[]> secret() {
        return keyring.own().map(ClusterSecret::bytes);
    }

    @Override
    public List<String> certificate() throws IOException {
        return certificateForWitness(config);
    }

    /** Whoever has the secret can make a witness's token. So only a control plane, which has one key for all, gives its key away. */
    static List<String> certificateForWitness(AgentConfig config) throws IOException {
        boolean ofControlPlane = MemberLabels.isSet(config.labels(), MemberLabels.CONTROL_PLANE)
                || MemberLabels.isWitness(config.labels());
        if (config.tls().isEmpty() || !ofControlPlane) {
            return List.of();
        }
        TlsFiles files = config.tls().get();
        return List.of(
                Files.readString(files.certificate()),
                Files.readString(files.key()),
                Files.readString(files.authorities()));
    }

    @Override
    public CompletableFuture<SecretAnswer> answer(NodeId node, ClusterAddress address) {
        return loop.askForLater(() -> decider.get().answer(node, address));
    }
}
