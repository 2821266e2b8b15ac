package dev.quorumvip.agent.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.raft.DiskImages.Image;
import dev.quorumvip.agent.raft.RatisConfig.Start;
import dev.quorumvip.agent.testkit.TestConcurrently;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.ResourceLockTarget;

/**
 * Cuts the power during and after every write of real peers, and starts them on what is left. They must take changes again, and
 * have all that they acknowledged. {@code -Dpowercut.seed} chooses where the writes are cut.
 */
@Timeout(600)
@ResourceLock(value = RatisStorageTest.RATIS, mode = ResourceAccessMode.READ, target = ResourceLockTarget.CHILDREN)
class PowerCutTest {
    private static final long SEED = Long.getLong("powercut.seed", 1);

    /** Acknowledged changes other than VIPs. */
    private static final String FOUNDED = "the founding";

    private static final String TWO_VOTERS = "two voters";

    private final Path directory;
    private final Path running;
    private final DiskImages images;
    private final List<TestPeer> peers = new ArrayList<>();
    private int vips;

    PowerCutTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        this.running = Files.createDirectory(directory.resolve("running"));
        this.images = new DiskImages(running);
        images.restart();
    }

    @AfterEach
    void closeAll() throws Exception {
        TestPeer.closeAll(peers);
    }

    @TestConcurrently
    void founding() throws Exception {
        found();
        assertEveryCutIsSurvived("raft-meta", "raft-meta.conf", "log_inprogress_0", "1.started");
    }

    @TestConcurrently
    void changesThatFillASegment() throws Exception {
        TestPeer one = found();
        images.restart();
        define(one);
        for (int i = 0; i < 3; i++) {
            one.propose(
                    new Command.AddMember(new NodeId(99), "x".repeat(100_000), ClusterAddress.parse("192.0.2.99:1")));
        }
        define(one);
        assertEveryCutIsSurvived("log_inprogress_0", "log_inprogress_[1-9]");
    }

    @TestConcurrently
    void snapshots() throws Exception {
        TestPeer one = found();
        images.restart();
        for (int i = 0; i < 2; i++) {
            define(one);
            one.takeSnapshot();
            images.take();
        }
        assertEveryCutIsSurvived("snapshot.1_\\d+", "snapshot.1_\\d+.md5");
    }

    @TestConcurrently
    void changeOfVoters() throws Exception {
        TestPeer one = found();
        define(one);
        one.takeSnapshot();
        TestPeer two = start(2, Start.JOIN);
        images.restart();
        TestPeer.grow(one, two);
        images.acknowledge(TWO_VOTERS);
        define(one);
        assertEveryCutIsSurvived("raft-meta.conf", "log_inprogress_\\d+");
    }

    private TestPeer start(long id, Start start) throws Exception {
        TestPeer peer = TestPeer.observed(id, running.resolve("n" + id), start, images::take);
        peers.add(peer);
        return peer;
    }

    private TestPeer found() throws Exception {
        TestPeer one = start(1, Start.FOUND);
        one.foundCluster();
        images.acknowledge(FOUNDED);
        return one;
    }

    private void define(TestPeer leader) throws Exception {
        String name = "v" + ++vips;
        assertThat(leader.propose(setVip(name, vips))).containsExactly(new Outcome.Accepted());
        images.acknowledge(name);
    }

    private static Command setVip(String name, int host) {
        return new Command.SetVip(name, VipDefinition.of(VipAddress.parse("192.0.2." + host + "/24")));
    }

    /** @param written patterns of files whose writes must be among the cuts */
    private void assertEveryCutIsSurvived(String... written) throws Exception {
        List<Image> cuts = images.powerCuts(new Random(SEED));
        TestPeer.closeAll(peers);
        for (String file : written) {
            assertThat(cuts).extracting(Image::moment).anyMatch(moment -> moment.matches(".*/" + file));
        }
        for (Image cut : cuts) {
            Path disk = Files.createTempDirectory(directory, "cut");
            cut.writeTo(disk);
            assertThatCode(() -> assertContinues(disk, cut.acknowledged()))
                    .as("seed %d, %s, with %s", SEED, cut.moment(), cut.files().keySet())
                    .doesNotThrowAnyException();
        }
    }

    private void assertContinues(Path disk, List<String> acknowledged) throws Exception {
        List<TestPeer> back = new ArrayList<>();
        try {
            for (TestPeer peer : peers) {
                long id = peer.id.value();
                Start start = id == 1 ? Start.FOUND : Start.JOIN;
                back.add(TestPeer.started(id, disk.resolve("n" + id), peer.member, start, new TreeMap<>()));
            }
            TestPeer leader = TestPeer.elect(back.toArray(TestPeer[]::new));
            if (!acknowledged.contains(FOUNDED)) {
                leader.propose(leader.found());
            }
            assertThat(leader.propose(setVip("later", 200))).containsExactly(new Outcome.Accepted());
            assertThat(acknowledged).allMatch(change -> switch (change) {
                case FOUNDED -> leader.consensus.applied().state().founded();
                case TWO_VOTERS -> leader.consensus.raftMembers().size() == 2;
                default -> leader.hasVip(change);
            });
            assertThat(back).allSatisfy(peer -> assertThat(peer.failure).isNotDone());
        } finally {
            TestPeer.closeAll(back);
        }
    }
}
