package dev.quorumvip.cli.setup;

import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigInspection;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.SecretAnswer;
import dev.quorumvip.agent.raft.transport.HandOut;
import dev.quorumvip.agent.raft.transport.JoinToken;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A machine that has every address and every port free, unless a test says otherwise. It connects only over loopback. */
final class PretendedMachine implements LocalMachine {
    final Set<InetAddress> missing = new HashSet<>();
    final Set<InetAddress> vips = new HashSet<>();
    final Set<Integer> usedPorts = new HashSet<>();

    /** Cluster ports on other machines that accept connections. */
    final Set<ClusterAddress> answering = new HashSet<>();

    /** Source addresses from which no other machine is reached. */
    final Set<InetAddress> firewalled = new HashSet<>();

    /** What the other machines hand out for a token. */
    byte[] secret = new byte[16];

    List<String> certificate = List.of();

    @Override
    public HandOut.Reply redeem(InetAddress source, ClusterAddress member, JoinToken token) {
        if (!token.isFor(secret)) {
            return HandOut.Reply.of(SecretAnswer.TOKEN_INVALID);
        }
        return token.expires().isAfter(Instant.now())
                ? HandOut.Reply.granted(secret, token.terms().withCertificate() ? certificate : List.of())
                : HandOut.Reply.of(SecretAnswer.TOKEN_EXPIRED);
    }

    @Override
    public boolean has(InetAddress ip) {
        return !missing.contains(ip);
    }

    @Override
    public boolean holdsAsVip(InetAddress ip) {
        return vips.contains(ip);
    }

    @Override
    public void bindTcp(InetSocketAddress address) throws IOException {
        if (usedPorts.contains(address.getPort())) {
            throw new BindException("Address already in use");
        }
    }

    @Override
    public void bindUdp(InetSocketAddress address) throws IOException {
        bindTcp(address);
    }

    @Override
    public void connect(InetAddress source, ClusterAddress member) throws IOException {
        if (member.ip().isLoopbackAddress()) {
            LocalMachine.super.connect(InetAddress.getLoopbackAddress(), member);
        } else if (!answering.contains(member) || firewalled.contains(source)) {
            throw new ConnectException("Connection refused");
        }
    }

    /** {@code iface: auto} would look for the pretended address on the real interfaces. */
    @Override
    public ConfigInspection inspect(ConfigFlags files) {
        return new AgentConfigLoader(Map.of(), () -> "node-1")
                .inspect(new ConfigFlags(Map.of(ConfigKey.IFACE, "eth0"), files.configFile(), files.environmentFile()));
    }
}
