package dev.quorumvip.agent.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.runtime.log.ConsensusFailure;
import dev.quorumvip.agent.testkit.TestConcurrently;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.ResourceLockTarget;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(300)
@ResourceLock(value = RatisStorageTest.RATIS, mode = ResourceAccessMode.READ, target = ResourceLockTarget.CHILDREN)
class DamagedSnapshotTest {
    enum Damage {
        EMPTY,
        /** The snapshot can still be decoded. */
        CHANGED_DIGIT,
        GARBAGE_CHECKSUM,
        EMPTY_WITHOUT_CHECKSUM;

        void applyTo(Path snapshot) throws IOException {
            Path checksum = Path.of(snapshot + ".md5");
            switch (this) {
                case EMPTY -> Files.writeString(snapshot, "");
                case CHANGED_DIGIT ->
                    Files.writeString(snapshot, Files.readString(snapshot).replace("192.0.2.1/", "192.0.2.7/"));
                case GARBAGE_CHECKSUM -> Files.writeString(checksum, "?");
                case EMPTY_WITHOUT_CHECKSUM -> {
                    Files.writeString(snapshot, "");
                    Files.delete(checksum);
                }
            }
        }
    }

    private final Path directory;
    private final Path group;
    private final TestPeer stopped;
    private final ClusterState state;

    /** Newest first. The log's first segment ends with the older one, and its second with the newer one. */
    private final List<Path> snapshots;

    DamagedSnapshotTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        this.group = directory.resolve("1").resolve(TestPeer.CLUSTER.toString());
        stopped = TestPeer.founder(1, directory);
        stopped.foundCluster();
        defineAndClose(stopped, 1);
        state = defineAndClose(TestPeer.elect(TestPeer.again(stopped, directory)), 2);
        snapshots = StoredSnapshots.newestFirst(group);
    }

    private static ClusterState defineAndClose(TestPeer peer, int number) throws Exception {
        try (peer) {
            VipDefinition definition = VipDefinition.of(VipAddress.parse("192.0.2." + number + "/24"));
            peer.propose(new Command.SetVip("v" + number, definition));
            peer.takeSnapshot();
            return peer.consensus.applied().state();
        }
    }

    private void purgeFirstSegment() throws IOException {
        Files.delete(group.resolve(
                "current/log_0-" + StoredSnapshots.at(snapshots.getLast()).getIndex()));
    }

    private void assertNothingIsLost() throws Exception {
        assertThat(StoredLog.read(directory, 1, TestPeer.CLUSTER).state()).isEqualTo(state);
        try (TestPeer back = TestPeer.elect(TestPeer.again(stopped, directory))) {
            assertThat(back.consensus.applied().state()).isEqualTo(state);
        }
    }

    @ParameterizedTest
    @EnumSource
    @Execution(ExecutionMode.CONCURRENT)
    void anOlderSnapshotAndTheLogReplaceIt(Damage damage) throws Exception {
        purgeFirstSegment();
        damage.applyTo(snapshots.getFirst());
        assertNothingIsLost();
    }

    @TestConcurrently
    void theWholeLogReplacesAllSnapshots() throws Exception {
        for (Path snapshot : snapshots) {
            Damage.EMPTY.applyTo(snapshot);
        }
        assertNothingIsLost();
    }

    /** Ratis would find no snapshot at all. */
    @TestConcurrently
    void theChecksumOfAnOlderSnapshotDoesNotMatter() throws Exception {
        purgeFirstSegment();
        Damage.GARBAGE_CHECKSUM.applyTo(snapshots.getLast());
        assertNothingIsLost();
    }

    @TestConcurrently
    void withoutTheEntriesItIsRefusedAndKept() throws Exception {
        purgeFirstSegment();
        for (Path snapshot : snapshots) {
            Damage.CHANGED_DIGIT.applyTo(snapshot);
        }
        assertThatThrownBy(() -> TestPeer.again(stopped, directory))
                .isInstanceOf(ConsensusFailure.class)
                .hasMessageContaining(snapshots.getFirst().getFileName().toString())
                .hasMessageContaining("the snapshot is damaged");
        assertThat(snapshots).allSatisfy(file -> assertThat(file).exists());
    }
}
