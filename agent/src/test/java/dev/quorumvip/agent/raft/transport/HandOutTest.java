package dev.quorumvip.agent.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SecretAnswer;
import dev.quorumvip.agent.raft.transport.JoinToken.Terms;
import dev.quorumvip.agent.testkit.Ports;
import dev.quorumvip.tls.TlsRole;
import dev.quorumvip.tls.testing.TestCa;
import dev.quorumvip.tls.testing.TestIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The real client and the real cluster port, over loopback. */
class HandOutTest implements HandOutServer.Source {
    private static final byte[] SECRET = "the secret of this cluster".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] OTHER = "the secret of another one".getBytes(StandardCharsets.US_ASCII);
    private static final List<String> CERTIFICATE = List.of("certificate", "key", "authorities");
    private static final Terms TERMS = new Terms(2_000, false);

    private final ClusterAddress member = new ClusterAddress(InetAddress.getLoopbackAddress(), Ports.free());
    private final PortSecurity security = PortSecurity.none();
    private final PeerServer server = new PeerServer(member.toSocketAddress(), security, Map.of());
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private volatile Optional<byte[]> secret = Optional.of(SECRET);
    private volatile Instant now = Instant.ofEpochSecond(1_999);
    private volatile SecretAnswer decision = SecretAnswer.TOKEN_NEEDED;

    @BeforeEach
    void listen() throws IOException {
        security.handOutFrom(this);
        server.start();
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void aTokenIsExchangedForTheSecretUntilItExpires() {
        JoinToken token = JoinToken.parse(JoinToken.of(SECRET, TERMS).text()).orElseThrow();

        assertThat(ask(token)).isEqualTo(HandOut.Reply.granted(SECRET, List.of()));
        now = token.expires();
        assertThat(ask(token)).isEqualTo(HandOut.Reply.of(SecretAnswer.TOKEN_EXPIRED));
        assertThat(asked).isEmpty();
    }

    @Test
    void onlyTheTokenOfAWitnessBringsTheCertificate() {
        assertThat(ask(JoinToken.of(SECRET, new Terms(2_000, true))).certificate())
                .isEqualTo(CERTIFICATE);
    }

    @Test
    void aPortWithCertificatesHandsOutTheSecretToo() throws IOException {
        server.close();
        decision = SecretAnswer.GRANTED;
        try (TestIdentity agent = TestIdentity.of(TestCa.named("the CA"), TlsRole.AGENT)) {
            PortSecurity certified = PortSecurity.of(agent.identity());
            certified.handOutFrom(this);
            try (PeerServer other = new PeerServer(member.toSocketAddress(), certified, Map.of())) {
                other.start();
                assertThat(List.of(JoinToken.NONE, JoinToken.of(SECRET, TERMS)))
                        .map(this::ask)
                        .containsOnly(HandOut.Reply.granted(SECRET, List.of()));
            }
        }
    }

    @Test
    void refusesATokenWithOtherTermsOrOfAnotherSecret() {
        String text = JoinToken.of(SECRET, TERMS).text();

        assertThat(List.of(
                        JoinToken.parse(text.replace(".2000.", ".3000.")).orElseThrow(),
                        JoinToken.parse(text.replace("qvt1.", "qvw1.")).orElseThrow(),
                        JoinToken.of(OTHER, TERMS)))
                .map(this::ask)
                .containsOnly(HandOut.Reply.of(SecretAnswer.TOKEN_INVALID));
    }

    @Test
    void theHolderOfATokenDoesNotBelieveAMemberThatLacksItsKey() {
        decision = SecretAnswer.GRANTED;
        secret = Optional.empty();

        assertThat(ask(JoinToken.of(SECRET, TERMS))).isEqualTo(HandOut.Reply.of(SecretAnswer.TOKEN_INVALID));
        assertThat(asked).isEmpty();
    }

    @Test
    void withoutATokenTheMemberDecidesByTheSourceAddress() {
        assertThat(ask(JoinToken.NONE)).isEqualTo(HandOut.Reply.of(SecretAnswer.TOKEN_NEEDED));
        decision = SecretAnswer.GRANTED;
        assertThat(ask(JoinToken.NONE)).isEqualTo(HandOut.Reply.granted(SECRET, List.of()));
        assertThat(asked).containsOnly(new NodeId(7) + " at 127.0.0.2:8801");
    }

    @Test
    void tellsAMachineWithoutAMemberFromOneThatDoesNotAnswer() throws IOException {
        server.close();
        assertThat(ask(JoinToken.NONE).answer()).isEqualTo(SecretAnswer.NO_MEMBER);

        try (PeerServer older = new PeerServer(member.toSocketAddress(), PortSecurity.none(), Map.of())) {
            older.start();
            assertThat(ask(JoinToken.NONE).answer()).isEqualTo(SecretAnswer.NO_ANSWER);
        }
    }

    private HandOut.Reply ask(JoinToken token) {
        return HandOutClient.ask(InetAddress.ofLiteral("127.0.0.2"), member, token, new HandOut.Request(7, 8801))
                .join();
    }

    @Override
    public Optional<byte[]> secret() {
        return secret;
    }

    @Override
    public List<String> certificate() {
        return CERTIFICATE;
    }

    @Override
    public InstantSource wallClock() {
        return () -> now;
    }

    @Override
    public CompletableFuture<SecretAnswer> answer(NodeId node, ClusterAddress address) {
        asked.add(node + " at " + address);
        return CompletableFuture.completedFuture(decision);
    }
}
