package dev.quorumvip.e2e;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.app.HttpApplication;
import dev.quorumvip.e2e.app.HttpApplication.Manner;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.probe.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The documentation's example, as it stands there: the VIP is where Patroni's primary is. */
@Tag("thorough")
class PatroniIT extends SharedClusterFixture {
    private static final Path EXAMPLE =
            Path.of(requireNonNull(System.getProperty("quorumvip.home")), "docs/examples/patroni/vip.yaml");
    private static final String ADDRESS_IN_EXAMPLE = "192.0.2.7/24";
    private static final int PORT = 8008;

    private final Map<Node, HttpApplication> patronis = new LinkedHashMap<>();
    private volatile @Nullable Node primary;

    @Override
    void serve() throws Exception {
        for (Node node : nodes()) {
            HttpApplication patroni = HttpApplication.start(node.namespace(), PORT);
            patroni.answers(path -> Manner.status(answer(node, path)));
            patronis.put(node, patroni);
        }
        primary = node(1);
        Path file = cluster.directory().resolve("vip.yaml");
        String example = Files.readString(EXAMPLE);
        assertThat(example).contains(ADDRESS_IN_EXAMPLE);
        Files.writeString(file, example.replace(ADDRESS_IN_EXAMPLE, CIDR));
        Programs.Outcome set = cluster.cli(node(1), "vip", "set", "default", "--file", file.toString());
        assertThat(set.exitCode()).as(set.output()).isZero();
        assertThat(awaitServed(Instant.now())).isEqualTo(node(1));
    }

    /** As Patroni's REST interface does. */
    private int answer(Node node, String path) {
        boolean leads = node.equals(primary);
        return switch (path) {
            case "/primary" -> leads ? 200 : 503;
            case "/replica" -> leads ? 503 : 200;
            case "/health" -> 200;
            default -> 404;
        };
    }

    @Override
    void unform() throws IOException {
        for (HttpApplication patroni : patronis.values()) {
            patroni.close();
        }
        patronis.clear();
    }

    @Override
    boolean whole() {
        return super.whole() && holder().equals(primary);
    }

    @Test
    void aSwitchoverTakesTheVipAlong() throws Exception {
        for (int i = 0; i < 3; i++) {
            Node former = holder();
            Node next = allBut(former).getFirst();
            // No server is the primary for a while, as in a switchover.
            primary = null;
            Thread.sleep(200);
            primary = next;
            assertThat(awaitMovedFrom(former)).isEqualTo(next);
        }
    }

    @Test
    void itIsNowhereWhileNoServerIsThePrimary() throws Exception {
        Instant begun = Instant.now();
        Node former = holder();
        primary = null;
        awaitSilence();
        assertNobodyAnswersFor(Duration.ofSeconds(1));
        assertThat(nodes()).noneMatch(this::hasAddress);
        assertThat(probe.recording(begun, Instant.now()).answers())
                .extracting(Answer::mac)
                .as("no replica had it meanwhile")
                .containsOnly(former.mac());
        Node next = allBut(former).getLast();
        Instant promoted = Instant.now();
        primary = next;
        assertThat(awaitServed(promoted)).isEqualTo(next);
    }

    /** The machine of the primary dies; later Patroni promotes another. */
    @Test
    void afterTheDeathOfTheMachineItWaitsForTheNextPrimary() throws Exception {
        Node former = holder();
        network.isolate(former);
        primary = null;
        awaitSilence();
        assertNobodyAnswersFor(Duration.ofSeconds(1));
        Node next = allBut(former).getFirst();
        Instant promoted = Instant.now();
        primary = next;
        assertThat(awaitServed(promoted)).isEqualTo(next);
        network.rejoin(former);
        awaitAllReady();
        assertThat(holder()).isEqualTo(next);
    }

    @Test
    void aServerWhosePatroniIsStoppedLosesIt() throws Exception {
        Node former = holder();
        requireNonNull(patronis.get(former)).refuse();
        awaitSilence();
        Node next = allBut(former).getFirst();
        Instant promoted = Instant.now();
        primary = next;
        assertThat(awaitServed(promoted)).isEqualTo(next);
        requireNonNull(patronis.get(former)).listen();
    }
}
