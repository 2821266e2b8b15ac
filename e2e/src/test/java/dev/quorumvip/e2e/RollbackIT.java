package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.AgentProcess;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The disk of a pair's only voter returns to a snapshot that was taken while its agent ran. The fixture checks the wire. */
class RollbackIT extends ClusterFixture {
    /** The tests may share a cluster, so each defines its own VIP. */
    private int laterVips;

    @Override
    int nodeCount() {
        return 2;
    }

    @Test
    void aFormerOnlyVoterRejoinsAndTheHolderIsUndisturbed() throws IOException {
        Node first = awaitOnlyVoter();
        Node second = allBut(first).getFirst();
        Path snapshot = snapshot(first);
        move("default", second);
        awaitServed(Instant.now());
        awaitTrue("the vote has moved", () -> haveVoter(second));
        defineLaterVip(second);
        Instant since = Instant.now();

        rollBack(first, snapshot);

        assertUninterrupted(second, since);
    }

    @Test
    void thePeerOfAnOnlyVoterRecoversTheClusterWithTheLaterChanges() throws IOException {
        Node voter = awaitOnlyVoter();
        Node spare = allBut(voter).getFirst();
        Path snapshot = snapshot(voter);
        defineLaterVip(voter);
        awaitTrue(
                "the spare has saved the change",
                () -> read(cluster.dataDir(spare), "definitions").contains(laterVip()));
        awaitTrue("the spare knows a later generation than the snapshot's", () -> {
            String newest = newestGeneration(cluster.dataDir(voter));
            return !newest.equals(newestGeneration(snapshot))
                    && read(cluster.dataDir(spare), "generations").contains(newest);
        });

        rollBack(voter, snapshot);

        assertThat(cluster.agent(spare).output()).contains("recovering the cluster");
    }

    private Node awaitOnlyVoter() {
        awaitTrue("the holder has the only vote", () -> haveVoter(holder()));
        return holder();
    }

    private boolean haveVoter(Node node) {
        // The Raft group shrinks last.
        return haveSettled(1)
                && !rest(node)
                        .status()
                        .path("failureTolerance")
                        .path("changing")
                        .asBoolean(true)
                && rest(node).voters().equals(Set.of(rest(node).id()));
    }

    private Path snapshot(Node node) {
        Path snapshot = cluster.directory().resolve("snapshot");
        cluster.agent(node).pause();
        Programs.run("cp", "-a", cluster.dataDir(node).toString(), snapshot.toString());
        cluster.agent(node).resume();
        return snapshot;
    }

    private void defineLaterVip(Node node) {
        laterVips++;
        awaitAccepted(
                node,
                "PUT",
                "/v1/vips/" + laterVip(),
                "{\"addresses\":[\"203.0.113." + laterVips + "/32\"],\"paused\":true}");
    }

    private String laterVip() {
        return "later" + laterVips;
    }

    /** Returns when the machine is a new member, and the change since the snapshot has survived. */
    private void rollBack(Node node, Path snapshot) throws IOException {
        long former = rest(node).id();
        cluster.agent(node).kill();
        cluster.wipe(node);
        Files.move(snapshot, cluster.dataDir(node));

        AgentProcess agent = cluster.start(node);

        awaitTrue(
                "it notices the rollback",
                () -> agent.output().contains("rolled back to an earlier state: continuing"));
        awaitAllReady();
        awaitServed(Instant.now());
        assertThat(rest(node).id()).isNotEqualTo(former);
        awaitTrue(
                "the later VIP is still defined",
                () -> rest(node).get("/v1/vips/" + laterVip()).status() == 200);
    }

    private static String newestGeneration(Path directory) {
        String record = read(directory, "generations");
        int end = record.indexOf(']');
        return end < 0
                ? ""
                : record.substring(record.lastIndexOf('{', end), end).strip();
    }

    private static String read(Path directory, String record) {
        try {
            return Files.readString(directory.resolve(record));
        } catch (IOException e) {
            return "";
        }
    }
}
