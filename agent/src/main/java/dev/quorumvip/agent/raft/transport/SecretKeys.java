package dev.quorumvip.agent.raft.transport;

import dev.quorumvip.tls.SecretIdentity;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;

/**
 * The TLS keys of the cluster secrets that an agent accepts. When a secret ends, so do the connections that it has
 * authenticated. Safe for use by several threads.
 */
public final class SecretKeys implements PortKeys {
    private final Predicate<InetAddress> lacksSecret;
    private final Map<Channel, Optional<SSLEngine>> connections = new HashMap<>();
    private List<byte[]> secrets = List.of();
    private Optional<SecretIdentity> identity = Optional.empty();
    private boolean plaintext = true;

    /**
     * Starts without a secret.
     *
     * @param lacksSecret whether a peer may have no secret yet. Only asked while plaintext is accepted
     */
    public SecretKeys(Predicate<InetAddress> lacksSecret) {
        this.lacksSecret = lacksSecret;
    }

    /**
     * Replaces the secrets.
     *
     * @param next newest first
     * @param withPlaintext whether connections without TLS are accepted too
     */
    public synchronized void use(List<byte[]> next, boolean withPlaintext) {
        boolean anyEnds = secrets.stream().anyMatch(old -> next.stream().noneMatch(one -> Arrays.equals(old, one)));
        secrets = List.copyOf(next);
        identity = next.isEmpty() ? Optional.empty() : Optional.of(new SecretIdentity(next));
        plaintext = withPlaintext;
        Map.copyOf(connections).forEach((channel, tls) -> {
            if (tls.isEmpty() ? !plaintext : anyEnds && !isTrusted(tls.get())) {
                Netty.abort(channel);
            }
        });
    }

    private boolean isTrusted(SSLEngine engine) {
        return identity.filter(keys -> keys.trusts(engine.getSession())).isPresent();
    }

    @Override
    public synchronized boolean accepts(boolean tls) {
        return tls ? identity.isPresent() : plaintext;
    }

    @Override
    public synchronized Optional<SSLEngine> client(Channel channel, InetAddress peer) {
        return track(channel, !plaintext || !lacksSecret.test(peer), SecretIdentity::clientEngine);
    }

    @Override
    public synchronized Optional<SSLEngine> server(Channel channel, boolean tls) {
        return track(channel, tls || !plaintext, SecretIdentity::serverEngine);
    }

    private Optional<SSLEngine> track(Channel channel, boolean tls, Function<SecretIdentity, SSLEngine> side) {
        Optional<SSLEngine> engine = identity.filter(_ -> tls).map(side);
        connections.put(channel, engine);
        // Netty needs a channel's event loop to call a listener, and a new client's channel has none yet.
        connections.keySet().removeIf(other -> !other.isOpen());
        return engine;
    }
}
