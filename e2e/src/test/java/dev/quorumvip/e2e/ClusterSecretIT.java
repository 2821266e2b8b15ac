package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.probe.FrameTap;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** With a secret and no certificates, Raft's connections are TLS. */
class ClusterSecretIT extends SharedClusterFixture {
    private static final String NAME = "confidential-name";
    private static final String DEFINITION = "{\"addresses\":[\"10.77.0.61/24\"]}";

    /** By then the leader has replaced its connection to a silent follower, and waits in the handshake. */
    private static final Duration RECONNECTED = Duration.ofSeconds(4);

    @Test
    void aCaptureOfTheClusterPortDoesNotContainAVipsName() throws Exception {
        Node follower = allBut(awaitLeader("a node leads", any -> true)).getFirst();
        List<String> frames = new CopyOnWriteArrayList<>();
        try (FrameTap _ = FrameTap.open(
                network.hub(),
                follower.port(),
                "tcp port " + StartOptions.CLUSTER_PORT + " and greater 200",
                (frame, at) -> frames.add(new String(frame, StandardCharsets.ISO_8859_1)))) {
            awaitAccepted(follower, "PUT", "/v1/vips/" + NAME, DEFINITION);
            awaitAccepted(follower, "DELETE", "/v1/vips/" + NAME, "");
            awaitTrue("the requests and the entries are captured", () -> frames.size() >= 4);
        }
        assertThat(frames).noneMatch(frame -> frame.contains(NAME));
    }

    @Test
    void plaintextIsRefused() throws Exception {
        for (Node node : nodes()) {
            assertThat(answersPlaintext(node)).as("%s answers", node).isFalse();
        }
    }

    @Test
    void theOldSecretEndsOnceAllMembersHaveTheNewOne() throws Exception {
        Node leader = awaitLeader("a node leads", any -> true);
        Node odd = allBut(leader, holder()).getFirst();
        StartOptions usual = cluster.optionsAlone(odd).foundedBy(nodes());
        Path shared = cluster.directory().resolve("cluster.secret");
        Path old = Files.copy(shared, cluster.directory().resolve("old.secret"));
        Path next = Files.writeString(cluster.directory().resolve("next.secret"), "the next secret of the cluster");

        // One agent gets the new secret while it is down, and restarts again before the others have it.
        for (int start = 0; start < 2; start++) {
            cluster.agent(odd).kill();
            cluster.start(odd, usual.withSecret(next));
            awaitAllReady();
        }
        new Advice(cluster).awaitFinding(leader, FindingCode.SECRET_ROTATION);
        String lacking = allBut(odd).stream().map(Node::toString).sorted().collect(Collectors.joining(", "));
        awaitTrue(
                "the finding names the others", () -> field(leader, "findings").contains("missing on " + lacking));
        awaitAccepted(odd, "PUT", "/v1/vips/" + NAME, DEFINITION);

        Instant replaced = Instant.now();
        Node holder = holder();
        Files.writeString(shared, Files.readString(next));
        for (Node node : nodes()) {
            awaitTrue(node + " has ended the old secret", () -> logOf(node).contains("no other secret is accepted"));
        }
        awaitAccepted(odd, "DELETE", "/v1/vips/" + NAME, "");
        awaitTrue("the finding has gone", () -> !field(leader, "findings").contains("secret"));
        assertUninterrupted(holder, replaced);

        // A machine that has only the old secret hears nobody.
        cluster.agent(odd).kill();
        Files.delete(cluster.dataDir(odd).resolve("secrets"));
        cluster.start(odd, usual.withSecret(old));
        awaitTrue(leader + " says why", () -> warnsOfSecret(leader, odd));
        awaitTrue(odd + " says why", () -> warnsOfSecret(odd, leader));
        new Advice(cluster).awaitFinding(leader, FindingCode.CLUSTER_PORT);
        assertThat(rest(odd).request("PUT", "/v1/vips/" + NAME, DEFINITION).status())
                .isEqualTo(503);
        assertThat(awaitReply(leader, "GET", "/v1/vips/" + NAME, "").status()).isEqualTo(404);
        assertThat(answersPlaintext(odd)).isFalse();

        cluster.agent(odd).kill();
        cluster.start(odd, usual);
        awaitAllReady();
        awaitTrue("the warnings have gone", () -> !field(leader, "findings").contains("secret"));
    }

    /** A leader that holds a VIP hands leadership over. */
    @Test
    void aStoppedFollowerDoesNotHoldUpALeadershipTransfer() throws Exception {
        Node leader = awaitLeader("the leader holds no VIP", node -> !node.equals(holder()));
        Node successor = holder();
        Node stopped = allBut(leader, successor).getFirst();
        cluster.agent(stopped).pause();
        try {
            Thread.sleep(RECONNECTED);
            awaitAccepted(leader, "POST", "/v1/vips/default/move", "{\"to\":\"" + leader + "\"}");
            Instant end = Instant.now().plus(PATIENCE);
            boolean transferred;
            do {
                transferred = leaderSeenBy(successor).equals(Optional.of(successor));
                Instant sent = Instant.now();
                assertThat(rest(successor).putVip(cidr()).status()).isEqualTo(202);
                assertThat(sent).as("the transfer comes").isBefore(end);
            } while (!transferred);
        } finally {
            cluster.agent(stopped).resume();
        }
        awaitAllReady();
    }

    /** During an election or a transfer there is none. */
    private Node awaitLeader(String what, Predicate<Node> wanted) {
        List<Node> found = new ArrayList<>();
        awaitTrue(what, () -> {
            cluster.leader().filter(wanted).ifPresent(found::add);
            return !found.isEmpty();
        });
        return found.getFirst();
    }

    private boolean warnsOfSecret(Node node, Node peer) {
        return field(node, "warnings").contains(peer.address() + " has another cluster secret");
    }

    private String field(Node node, String name) {
        return rest(node)
                .tryGet("/v1/status")
                .map(status -> status.json().path(name).toString())
                .orElse("");
    }

    private String logOf(Node node) {
        try {
            return Files.readString(cluster.log(node));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean answersPlaintext(Node node) throws Exception {
        return network.client().call(() -> {
            try (Socket socket = new Socket()) {
                socket.connect(
                        new InetSocketAddress(node.address(), StartOptions.CLUSTER_PORT), (int) PATIENCE.toMillis());
                socket.setSoTimeout((int) PATIENCE.toMillis());
                try {
                    socket.getOutputStream().write(Http2Frames.greeting());
                    return socket.getInputStream().read() >= 0;
                } catch (SocketException reset) {
                    return false;
                }
            }
        });
    }
}
