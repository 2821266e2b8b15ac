package dev.quorumvip.agent.linux.nftables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.serving.connection.ConnectionTable.Translated;
import dev.quorumvip.agent.testkit.VethPair;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TrackedConnectionsTest {
    private static final InetAddress VIP = InetAddress.ofLiteral("192.0.2.50");

    @Test
    void deletesEntriesThatTakeManyDatagramsToList() throws Exception {
        try (VethPair net = VethPair.create()) {
            net.ipNear("address add 192.0.2.1/24 dev eth0");
            net.ipNear("address add 192.0.2.50/32 dev eth0");
            net.ipNear("link set lo up");
            net.ipNear("netns exec " + net.near()
                    + " nft add table ip t; add chain ip t c { type nat hook output priority 0; };"
                    + " add rule ip t c ip daddr 192.0.2.50 dnat to 192.0.2.1");
            String count = "netns exec " + net.near() + " cat /proc/sys/net/netfilter/nf_conntrack_count";
            try (DatagramSocket client = net.inNear(DatagramSocket::new)) {
                for (int port = 1; port <= 5_000; port++) {
                    client.send(new DatagramPacket(new byte[1], 1, VIP, port));
                }
            }
            assertThat(net.ipNear(count).strip()).isEqualTo("5000");

            net.inNear(() -> {
                try (NetfilterRequests kernel = new NetfilterRequests()) {
                    TrackedConnections.delete(kernel, PacketFamily.IPV4, Set.of(VIP), Set.of());
                }
                return true;
            });

            assertThat(net.ipNear(count).strip()).isEqualTo("0");
        }
    }

    @Test
    void listsAndDeletesTranslatedConnections() throws Exception {
        try (VethPair net = VethPair.create()) {
            net.ipNear("address add 192.0.2.1/24 dev eth0");
            net.ipNear("address add 192.0.2.50/32 dev eth0");
            net.ipFar("address add 192.0.2.2/24 dev eth0");
            net.ipNear("netns exec " + net.near()
                    + " nft add table ip t; add chain ip t c { type nat hook prerouting priority 0; };"
                    + " add rule ip t c tcp dport 80 dnat to 192.0.2.1:8080");
            try (ServerSocket listener = net.inNear(() -> new ServerSocket(8080));
                    Socket client = net.inFar(() -> new Socket(VIP, 80));
                    Socket server = listener.accept()) {
                Connection outside = new Connection(VIP, 80, client.getLocalAddress(), client.getLocalPort());
                Connection backend =
                        new Connection(server.getInetAddress(), server.getPort(), server.getLocalAddress(), 8080);

                assertThat(net.inNear(() -> TrackedConnections.translated(Set.of(VIP), 10)))
                        .containsExactly(new Translated(outside, backend));
                assertThat(net.inNear(() -> TrackedConnections.translated(Set.of(VIP), 0)))
                        .isEmpty();
                assertThat(net.inNear(() -> TrackedConnections.translated(Set.of(server.getLocalAddress()), 10)))
                        .isEmpty();

                assertThat(net.inNear(() -> {
                            try (NetfilterRequests kernel = new NetfilterRequests()) {
                                TrackedConnections.delete(kernel, PacketFamily.IPV4, Set.of(VIP), Set.of());
                            }
                            return TrackedConnections.translated(Set.of(VIP), 10);
                        }))
                        .isEmpty();
            }
        }
    }
}
