package dev.quorumvip.e2e.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class RoutedNetworkIT {
    private static final int PORT = 7000;

    @Test
    void theRouterConnectsSubnetsAndPartsThem() throws Exception {
        try (TestNetwork network = TestNetwork.routed(2)) {
            Node node = network.nodes().getFirst();
            NetworkNamespace peer = network.nodes().getLast().namespace();
            try (ServerSocket server = node.namespace().call(() -> new ServerSocket(PORT))) {
                assertThat(server.isBound()).isTrue();
                assertThat(reaches(peer, node.address6(), true)).isTrue();

                network.sever(node);
                assertThat(reaches(peer, node.address(), false)).isFalse();
                assertThat(reaches(network.client(), node.address(), true)).isTrue();
                network.rejoin(node);

                network.isolate(node);
                assertThat(reaches(network.client(), node.address6(), false)).isFalse();
                assertThat(reaches(network.observer(), node.address(), true)).isTrue();
                network.rejoin(node);

                network.unplug(node);
                network.replug(node);
                assertThat(reaches(peer, node.address(), true)).isTrue();
                assertThat(reaches(peer, node.address6(), true)).isTrue();
            }
        }
    }

    private static boolean reaches(NetworkNamespace from, String ip, boolean patient) throws Exception {
        return from.call(() -> {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(ip, PORT), patient ? 20_000 : 200);
                return true;
            } catch (IOException e) {
                return false;
            }
        });
    }
}
