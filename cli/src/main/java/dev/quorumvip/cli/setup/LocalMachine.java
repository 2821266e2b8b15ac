package dev.quorumvip.cli.setup;

import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigInspection;
import dev.quorumvip.agent.linux.host.OwnAddress;
import dev.quorumvip.agent.linux.netlink.RtnlAddressTable;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.raft.transport.HandOut;
import dev.quorumvip.agent.raft.transport.HandOutClient;
import dev.quorumvip.agent.raft.transport.JoinToken;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;

/** What a command can find out about this machine without changing it. Tests override single methods. */
interface LocalMachine {
    LocalMachine REAL = new LocalMachine() {};

    /** Long enough for a lost SYN, and for the kernel to give up on ARP. */
    Duration CONNECT_TIMEOUT = Duration.ofSeconds(4);

    /** Binding a socket would not tell, because of {@code net.ipv4.ip_nonlocal_bind}. */
    default boolean has(InetAddress ip) throws IOException {
        return OwnAddress.isHere(ip);
    }

    /** Whether an agent has added the address to this machine. */
    default boolean holdsAsVip(InetAddress ip) throws IOException {
        try (RtnlAddressTable addresses = RtnlAddressTable.open()) {
            return addresses.listOurs().stream().anyMatch(vip -> vip.ip().equals(ip));
        }
    }

    /** @throws IOException if no server could listen there */
    default void bindTcp(InetSocketAddress address) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(address);
        }
    }

    /** @throws IOException if no server could listen there */
    default void bindUdp(InetSocketAddress address) throws IOException {
        new DatagramSocket(address).close();
    }

    /** @param source matters, because firewalls may admit only the cluster address */
    default void connect(InetAddress source, ClusterAddress member) throws IOException {
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(source, 0));
            socket.connect(member.toSocketAddress(), Math.toIntExact(CONNECT_TIMEOUT.toMillis()));
        }
    }

    /** Exchanges a token for the cluster secret. The member keeps no record of that. */
    default HandOut.Reply redeem(InetAddress source, ClusterAddress member, JoinToken token) {
        return HandOutClient.ask(source, member, token, new HandOut.Request(0, 0))
                .join();
    }

    /** Reads a configuration as the service would, which does not have this command's environment. */
    default ConfigInspection inspect(ConfigFlags files) {
        return new AgentConfigLoader(Map.of(), AgentConfigLoader::kernelHostName).inspect(files);
    }
}
