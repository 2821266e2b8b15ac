package dev.quorumvip.agent.raft;

import static dev.quorumvip.agent.raft.LeaderRequests.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.raft.workaround.SnapshotReceiver;
import dev.quorumvip.agent.storage.TinyFileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A full disk damages no file of a Raft peer, and the peer goes on when there is room. */
@Timeout(120)
class FullRaftDiskTest {
    /** Several attempts to write. */
    private static final Duration A_WHILE = Duration.ofSeconds(1);

    private static final String SIZE = "2m";

    private final Path directory;

    FullRaftDiskTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void anEntryWaitsForRoom() throws Exception {
        try (TinyFileSystem disk = TinyFileSystem.mount(directory, SIZE);
                TestPeer peer = TestPeer.founder(1, directory)) {
            peer.foundCluster();
            disk.fill();

            CompletableFuture<List<Outcome>> proposed = peer.consensus.propose(List.of(vip()));
            assertWaits(proposed);
            disk.makeRoom();

            assertThat(proposed.get()).containsExactly(new Outcome.Accepted());
            assertThat(peer.failure).isNotDone();
        }
    }

    @Test
    void aVoteWaitsForRoomAndLeavesTheFormerOneWhole() throws Exception {
        try (TinyFileSystem disk = TinyFileSystem.mount(directory, SIZE)) {
            TestPeer peer = TestPeer.joiner(1, directory);
            try (peer) {
                LeaderRequests leader = new LeaderRequests(peer);
                RaftServer server = peer.consensus.localPeer().server();
                server.appendEntries(leader.founding());
                disk.fill();

                FutureTask<RequestVoteReplyProto> vote =
                        new FutureTask<>(() -> server.requestVote(leader.vote(2, at(1, 1))));
                Thread.ofPlatform().daemon().start(vote);
                assertWaits(vote);
                assertThat(Files.readAllLines(current().resolve("raft-meta"))).contains("term=1");
                disk.makeRoom();

                assertThat(vote.get().getServerReply().getSuccess()).isTrue();
                assertThat(peer.failure).isNotDone();
            }
            try (TestPeer back = TestPeer.again(peer, directory)) {
                RaftStorageMetadata read =
                        back.consensus.localPeer().division().getRaftLog().loadMetadata();
                assertThat(read.getTerm()).isEqualTo(2);
                assertThat(read.getVotedFor()).hasToString("2.1");
            }
        }
    }

    @Test
    void aSnapshotIsLeftOutAndThePeerStartsAgain() throws Exception {
        try (TinyFileSystem disk = TinyFileSystem.mount(directory, SIZE)) {
            TestPeer peer = TestPeer.founder(1, directory);
            try (peer) {
                peer.propose(peer.found(), vip());
                disk.fill();

                long taken =
                        peer.consensus.localPeer().division().getStateMachine().takeSnapshot();

                assertThat(taken).isNegative();
                assertThat(current().resolveSibling("sm")).isEmptyDirectory();
                assertThat(peer.failure).isNotDone();
            }
            disk.makeRoom();
            try (TestPeer back = TestPeer.again(peer, directory)) {
                TestPeer.eventually("it has the VIP", () -> back.hasVip("a"));
            }
        }
    }

    @Test
    void aPeerRestartsAndCommitsWithSpaceFromTheReserve() throws Exception {
        try (TinyFileSystem disk = TinyFileSystem.mount(directory, "8m")) {
            Path raft = directory.resolve("raft");
            TinyFileSystem.setAside(directory);
            TestPeer peer = TestPeer.founder(1, raft);
            try (peer) {
                peer.foundCluster();
            }
            disk.fill();
            try (TestPeer back = TestPeer.elect(TestPeer.again(peer, raft))) {
                disk.fill();
                assertThat(back.propose(vip())).containsExactly(new Outcome.Accepted());
            }
        }
    }

    @Test
    void aPeerRestartsAndCommitsWithInodesFromTheReserve() throws Exception {
        try (TinyFileSystem disk = TinyFileSystem.mount(directory, "16m,nr_inodes=200")) {
            Path raft = directory.resolve("raft");
            TinyFileSystem.setAside(directory);
            TestPeer peer = TestPeer.founder(1, raft);
            try (peer) {
                peer.foundCluster();
            }
            disk.useUpInodes();
            try (TestPeer back = TestPeer.elect(TestPeer.again(peer, raft))) {
                assertThat(back.propose(vip())).containsExactly(new Outcome.Accepted());
            }
        }
    }

    @Test
    void aSnapshotArrivesWithSpaceFromTheReserve() throws Exception {
        try (TinyFileSystem disk = TinyFileSystem.mount(directory, "8m");
                TestPeer peer = TestPeer.joiner(1, directory.resolve("raft"))) {
            TinyFileSystem.setAside(directory);
            LeaderRequests leader = new LeaderRequests(peer);
            RaftServer server = peer.consensus.localPeer().server();
            server.appendEntries(leader.founding());
            disk.fill();

            var reply = new SnapshotReceiver(server).install(leader.snapshot(1, at(1, 5), leader.group(1, 0)));

            assertThat(reply.getResult()).isEqualTo(InstallSnapshotResult.SUCCESS);
        }
    }

    private static void assertWaits(Future<?> write) {
        assertThat(write).failsWithin(A_WHILE).withThrowableOfType(TimeoutException.class);
    }

    private static Command vip() {
        return new Command.SetVip("a", VipDefinition.of(VipAddress.parse("192.0.2.1/24")));
    }

    private Path current() {
        return directory.resolve("1/" + TestPeer.CLUSTER + "/current");
    }
}
