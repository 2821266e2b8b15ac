package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.e2e.agent.AgentProcess;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Disks fill up while the cluster serves. An agent ends only if the cluster goes on without it. */
@Tag("thorough")
class FullDiskIT extends DiskFixture {
    /** Longer than an agent waits for its disk when the cluster goes on. */
    private static final Duration FULL = Duration.ofSeconds(15);

    /** Longer than the pause before the entries that follow a founding. */
    private static final Duration QUIET = Duration.ofSeconds(3);

    private static final String OTHER = "{\"address\":\"10.77.0.61/24\"}";

    /** The agents of the second and the third node, whose disks are small. */
    private final Map<Node, AgentProcess> agents = new HashMap<>();

    @Override
    void form() throws Exception {
        Path disk = Files.createDirectories(disk());
        agents.clear();
        cluster.start(node(1), cluster.optionsAlone(node(1)).foundedBy(nodes()));
        for (Node node : allBut(node(1))) {
            agents.put(node, startAfter(node, "mount -t tmpfs -o size=32m tmpfs " + disk, disk.toString()));
        }
        awaitFounded();
        awaitTrue("all vote", () -> haveSettled(nodeCount()));
        awaitVipSet(node(1), CIDR);
        awaitServed(Instant.now());
        move("default", node(3));
        awaitTrue("it is on " + node(3), () -> holder().equals(node(3)));
    }

    @Test
    void holderWhoseDiskFillsUpEndsAndAnotherServes() {
        Node victim = node(3);
        AgentProcess agent = Objects.requireNonNull(agents.get(victim));

        exhaust(filler(agent));
        boolean ended = Cluster.await(PATIENCE, () -> {
            // Each is an entry in everybody's log.
            rest(node(1)).request("PUT", "/v1/vips/other", OTHER);
            rest(node(1)).request("DELETE", "/v1/vips/other", "");
            return !agent.isAlive();
        });
        assertThat(ended).as("the agent with the full disk ends").isTrue();
        assertEnds(agent, "is full", "no space");
        assertThat(agent.output()).doesNotContain("adding them again");
        awaitMovedFrom(victim);
        assertThat(allBut(victim)).extracting(node -> rest(node).vip()).containsOnly(CIDR);
    }

    @Test
    void aStandbyWhoseDiskFillsUpDoesNotCountUntilItHasRoom() throws Exception {
        awaitTrue("the log is quiet", this::logIsQuiet);
        Path filler = filler(Objects.requireNonNull(agents.get(node(2))));
        exhaust(filler);

        new Advice(cluster).awaitFinding(node(1), FindingCode.DISK_FAILING);
        awaitTrue("no failure is survived", () -> survived() == 0);
        assertThat(rest(node(1)).status().at("/failureTolerance/advice").asText())
                .contains("disk of node " + node(2));
        assertThat(rest(node(2)).metric("quorumvip_proven", "")).isZero();
        assertServedBy(node(3));

        Files.delete(filler);
        awaitTrue("a failure is survived", () -> survived() == 1);
    }

    @Test
    void aFailoverUsesTheReserve() throws Exception {
        Path filler = filler(Objects.requireNonNull(agents.get(node(2))));
        fill(filler);
        new Advice(cluster).awaitFinding(node(1), FindingCode.DISK_FAILING);
        assertThat(survived()).isEqualTo(1);

        Objects.requireNonNull(agents.get(node(3))).kill();
        awaitMovedFrom(node(3));
    }

    private int survived() {
        return rest(node(1)).status().at("/failureTolerance/failures").asInt(-1);
    }

    @Test
    void theVipStaysWhileMostDisksAreFullAndTheClusterGoesOnAfterwards() throws Exception {
        // An entry between the filling of the two disks would leave the first node behind, and that one would end.
        awaitTrue("the log is quiet", this::logIsQuiet);
        Instant full = Instant.now();
        agents.values().forEach(agent -> exhaust(filler(agent)));

        assertThat(rest(node(1)).request("PUT", "/v1/vips/other", OTHER).status())
                .isEqualTo(503);
        boolean ended = Cluster.await(FULL, () -> !agents.values().stream().allMatch(AgentProcess::isAlive));
        assertThat(ended).as("an agent ends").isFalse();
        assertUninterrupted(node(3), full);

        for (AgentProcess agent : agents.values()) {
            Files.delete(filler(agent));
        }
        awaitTrue(
                "a write is accepted",
                () -> rest(node(1)).request("PUT", "/v1/vips/other", OTHER).status() < 300);
        assertThat(agents.values()).allMatch(AgentProcess::isAlive);
    }

    private boolean logIsQuiet() {
        long since = Instant.now().minus(QUIET).toEpochMilli();
        try {
            return filesOf(node(1), "log_").stream()
                    .allMatch(file -> file.toFile().lastModified() < since);
        } catch (IOException | UncheckedIOException renamedMeanwhile) {
            return false;
        }
    }

    private Path disk() {
        return cluster.directory().resolve("small-disk");
    }

    private Path filler(AgentProcess agent) {
        return Path.of("/proc/" + agent.pid() + "/root" + disk(), "filler");
    }

    /** Fills the disk, and also the space that the agent has set aside. */
    private static void exhaust(Path filler) {
        File reserve = filler.resolveSibling("reserve").toFile();
        do {
            fill(filler);
        } while (Stream.of(Objects.requireNonNull(reserve.listFiles()))
                        .filter(File::delete)
                        .count()
                > 0);
    }

    private static void fill(Path file) {
        byte[] block = new byte[4096];
        try (OutputStream filler = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (true) {
                filler.write(block);
            }
        } catch (IOException full) {
            assertThat(full).hasMessageContaining("No space left");
        }
    }
}
