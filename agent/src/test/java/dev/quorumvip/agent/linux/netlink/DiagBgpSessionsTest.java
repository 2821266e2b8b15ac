package dev.quorumvip.agent.linux.netlink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.serving.route.BgpPeer;
import dev.quorumvip.agent.serving.route.BgpPeers;
import dev.quorumvip.agent.testkit.VethPair;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiagBgpSessionsTest {
    private static final int HANDSHAKE_BYTES = 48;

    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, 192.0.2.2, true, 179",
        "192.0.2.1, 192.0.2.2, false, 1790",
        "2001:db8::1, 2001:db8::2, true, 1790",
        "2001:db8::1, 2001:db8::2, false, 179"
    })
    void aSessionLastsFromItsHandshakeUntilItIsClosed(String own, String peer, boolean listens, int port)
            throws Exception {
        try (VethPair net = VethPair.create();
                DiagBgpSessions sessions = new DiagBgpSessions(new BgpPeers(true, List.of(), List.of(1790)))) {
            String suffix = own.contains(":") ? "/64 dev eth0 nodad" : "/24 dev eth0";
            net.ipNear("address add " + own + suffix);
            net.ipFar("address add " + peer + suffix);
            try (ServerSocket listener = listens
                            ? net.inNear(() -> new ServerSocket(port))
                            : net.inFar(() -> new ServerSocket(port));
                    Socket client = listens
                            ? net.inFar(() -> new Socket(own, port))
                            : net.inNear(() -> new Socket(peer, port));
                    Socket server = listener.accept()) {
                Socket here = listens ? server : client;
                Socket there = listens ? client : server;
                here.setSoTimeout(20_000);
                assertThat(established(net, sessions, true)).isEmpty();

                there.getOutputStream().write(new byte[HANDSHAKE_BYTES]);
                assertThat(here.getInputStream().readNBytes(HANDSHAKE_BYTES)).hasSize(HANDSHAKE_BYTES);
                assertThat(established(net, sessions, true)).containsExactly(BgpPeer.parse(peer));
                assertThat(established(net, sessions, false)).containsExactly(BgpPeer.parse(peer));

                there.close();
                assertThat(here.getInputStream().read()).isEqualTo(-1);
                assertThat(established(net, sessions, false)).isEmpty();
            }
        }
    }

    /** The first call starts the thread, which stays in the caller's namespace. */
    private static Set<BgpPeer> established(VethPair net, DiagBgpSessions sessions, boolean search) throws Exception {
        return net.inNear(() -> sessions.established(search))
                .get(20, TimeUnit.SECONDS)
                .keySet();
    }
}
