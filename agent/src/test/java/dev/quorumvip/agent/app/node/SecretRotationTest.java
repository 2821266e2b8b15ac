package dev.quorumvip.agent.app.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.finding.MachineDiagnostic.FormerSecretAccepted;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.net.datagram.DatagramKeys;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.storage.DataDirectory;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three agents with real keyrings, and a network that loses and reorders datagrams. */
@SuppressWarnings("NullAway.Init") // set before each test
class SecretRotationTest {
    private static final ClusterSecret OLD = new ClusterSecret("the old secret of the cluster".getBytes(UTF_8));
    private static final ClusterSecret NEW = new ClusterSecret("the new secret of the cluster".getBytes(UTF_8));

    @TempDir
    Path root;

    private final Random random = new Random(1);
    private final List<Peer> peers = new ArrayList<>();
    private final List<Runnable> inFlight = new ArrayList<>();
    private boolean quorum = true;
    private int lossPercent;

    @Test
    void theOldSecretEndsOnlyAfterTheLastMemberHasTheNewOne() {
        form(Optional.of(OLD));
        peer(1).keyring.rotateTo(NEW);
        peer(2).keyring.rotateTo(NEW);
        run(10);
        assertThat(peer(1).keyring.accepted()).containsExactly(NEW, OLD);
        assertThat(peer(1).findings.all()).containsExactly(new FormerSecretAccepted(List.of("n3")));

        peer(1).start(Optional.of(NEW));
        peer(3).start(Optional.of(NEW));
        run(10);

        assertAllHaveOnly(NEW);
        peer(1).start(Optional.empty());
        assertAllHaveOnly(NEW);
    }

    @Test
    void aClusterWithoutASecretGetsOne() {
        form(Optional.empty());
        for (Peer peer : peers) {
            assertThat(peers).allMatch(each -> each.keyring.isOpen());
            peer.keyring.rotateTo(NEW);
            run(10);
        }

        assertAllHaveOnly(NEW);
    }

    @Test
    void aGeneratedSecretIsReplacedByAFileOneRestartAtATime() {
        form(Optional.empty());
        peers.forEach(peer -> peer.keyring.adopt(OLD));
        for (Peer peer : peers) {
            peer.start(Optional.of(NEW));
            run(10);
        }

        assertAllHaveOnly(NEW);
    }

    @Test
    void nothingEndsWhileTheMembersAreUnknown() {
        form(Optional.of(OLD));
        quorum = false;
        peers.forEach(peer -> peer.keyring.rotateTo(NEW));
        run(10);

        assertThat(peers).allMatch(peer -> peer.keyring.isRotating());
    }

    @Test
    void membersAlwaysUnderstandEachOtherWhileSecretsAreChangedAndTakenBack() {
        form(Optional.of(OLD));
        lossPercent = 20;
        for (int step = 0; step < 60; step++) {
            peer(1 + random.nextInt(3)).keyring.rotateTo(random.nextBoolean() ? OLD : NEW);
            run(1 + random.nextInt(2 * SecretRotation.QUIET_TICKS));
        }
        peers.forEach(peer -> peer.keyring.rotateTo(NEW));
        run(30);

        assertAllHaveOnly(NEW);
    }

    private void form(Optional<ClusterSecret> secret) {
        Stream.of(1, 2, 3).map(Peer::new).forEach(peers::add);
        peers.forEach(peer -> peer.start(secret));
    }

    private Peer peer(int number) {
        return peers.get(number - 1);
    }

    /** After each second, every member must be able to open what any other one sends. */
    private void run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            peers.forEach(peer -> peer.rotation.tick());
            while (!inFlight.isEmpty()) {
                Collections.shuffle(inFlight, random);
                inFlight.removeLast().run();
            }
            for (Peer from : peers) {
                assertThat(peers)
                        .allMatch(to -> to == from || from.keysFor(to).stream().anyMatch(to::opens));
            }
        }
    }

    private void assertAllHaveOnly(ClusterSecret secret) {
        assertThat(peers).allSatisfy(peer -> {
            assertThat(peer.keyring.accepted()).containsExactly(secret);
            assertThat(peer.keyring.isOpen()).isFalse();
            assertThat(peer.findings.all()).isEmpty();
        });
    }

    private final class Peer {
        final Member member;
        final FindingBoard findings = new FindingBoard();
        Keyring keyring;
        SecretRotation rotation;
        long boot;

        Peer(int number) {
            ClusterAddress address = ClusterAddress.parse("192.0.2." + number + ":8800");
            member = new Member(
                    new NodeId(number),
                    "n" + number,
                    address,
                    new TreeMap<>(),
                    false,
                    List.of(),
                    false,
                    false,
                    0,
                    false);
        }

        void start(Optional<ClusterSecret> configured) {
            try (DataDirectory data = DataDirectory.open(root.resolve(member.name()), random, InstantSource.system())) {
                keyring = new Keyring(data.secrets(), configured, true);
                boot = data.boot();
            }
            rotation = new SecretRotation(keyring, this::send, this::others, findings, random);
        }

        Optional<List<Member>> others() {
            return Optional.of(peers.stream()
                            .filter(peer -> peer != this)
                            .map(peer -> peer.member)
                            .toList())
                    .filter(_ -> quorum);
        }

        List<DatagramKeys> keysFor(Peer to) {
            return keyring.datagrams().forPeer(to.member.address().ip());
        }

        boolean opens(DatagramKeys keys) {
            return keys.equals(DatagramKeys.insecure())
                    ? keyring.isOpen()
                    : keyring.accepted().stream().anyMatch(secret -> keys.equals(DatagramKeys.of(secret.bytes())));
        }

        void send(ClusterAddress address, Message message) {
            Peer to = peer(address.ip().getAddress()[3]);
            for (DatagramKeys keys : keysFor(to)) {
                inFlight.add(() -> {
                    if (to.opens(keys) && random.nextInt(100) >= lossPercent) {
                        to.keyring.datagrams().shown(member.address().ip(), member.id(), boot, keys);
                        to.rotation.received(member.id(), boot, member.address(), (Message.Rotation) message);
                    }
                });
            }
        }
    }
}
