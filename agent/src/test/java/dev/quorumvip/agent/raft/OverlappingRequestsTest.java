package dev.quorumvip.agent.raft;

import static dev.quorumvip.agent.raft.LeaderRequests.CHANGES_NOTHING;
import static dev.quorumvip.agent.raft.LeaderRequests.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.raft.transport.PeerClient;
import dev.quorumvip.agent.raft.transport.PeerMethod;
import dev.quorumvip.agent.raft.transport.PortSecurity;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two requests reach a follower at once, as they do after it was paused or cut off. No committed entry may get lost. */
@Timeout(120)
class OverlappingRequestsTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int ROUNDS = 100;

    /** No other test has this node, so no other test's disk hangs. */
    private static final NodeId FOLLOWER = new NodeId(4_711);

    private static final String LOG_WRITER_STARTS = "SegmentedRaftLogWorker.runWorker";

    private final Path directory;
    private final CompletableFuture<Boolean> diskWorks = new CompletableFuture<>();
    private final ExecutorService callers = Executors.newCachedThreadPool();
    private TestPeer follower;
    private LeaderRequests leader;
    private PeerClient client;

    OverlappingRequestsTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeEach
    void start() throws Exception {
        CodeInjectionForTesting.put(
                LOG_WRITER_STARTS,
                (peer, other, arguments) -> RaftPeers.id(FOLLOWER, 1).equals(peer) && diskWorks.join());
        follower = TestPeer.joiner(FOLLOWER.value(), directory);
        leader = new LeaderRequests(follower);
        client = new PeerClient(follower.member.address().toSocketAddress(), PortSecurity.none(), SocketChannel::open);
    }

    @AfterEach
    void close() {
        diskWorks.complete(true);
        CodeInjectionForTesting.remove(LOG_WRITER_STARTS);
        client.close();
        callers.close();
        follower.close();
    }

    @Test
    void entriesThatAreSentAgainAreNotAcknowledgedBeforeTheyAreOnDisk() throws Exception {
        AppendEntriesRequestProto entries = leader.founding();
        Future<Boolean> first = callers.submit(() -> acknowledges(entries));
        TestPeer.eventually(
                "the entries are in memory",
                () -> follower.consensus.localPeer().division().getRaftLog().getNextIndex() == 2);

        long end = System.nanoTime() + Duration.ofSeconds(1).toNanos();
        do {
            assertThat(acknowledges(entries)).isFalse();
        } while (System.nanoTime() - end < 0);
        assertThat(first).isNotDone();

        diskWorks.complete(true);
        assertThat(first).succeedsWithin(LIMIT).isEqualTo(true);
    }

    /** Otherwise the old leader commits an entry that the new one does not have. */
    @Test
    void aFollowerThatAcknowledgesAnEntryDoesNotVoteForACandidateWithoutIt() throws Exception {
        diskWorks.complete(true);
        assertThat(acknowledges(leader.founding())).isTrue();
        TermIndexProto last = at(1, 1);
        List<Long> lost = new ArrayList<>();
        for (long term = 2; term < 2 * ROUNDS; term += 2) {
            long index = last.getIndex() + 1;
            AppendEntriesRequestProto entry = leader.append(term, last, leader.entry(term, index, CHANGES_NOTHING));
            RequestVoteRequestProto vote = leader.vote(term + 1, last);
            List<Future<Boolean>> answers = together(() -> acknowledges(entry), () -> grants(vote));
            boolean granted = answers.getLast().get();
            if (answers.getFirst().get()) {
                last = at(term, index);
                if (granted) {
                    lost.add(index);
                }
            }
        }
        assertThat(last.getIndex()).as("some entries come first").isGreaterThan(1);
        assertThat(lost).isEmpty();
    }

    /** Pauses the follower while two requests arrive, by taking the lock that Ratis checks them under. */
    private List<Future<Boolean>> together(Callable<Boolean> one, Callable<Boolean> other) throws InterruptedException {
        synchronized (follower.consensus.localPeer().division()) {
            Future<Boolean> first = callers.submit(one);
            Thread.sleep(2);
            Future<Boolean> second = callers.submit(other);
            Thread.sleep(2);
            return List.of(first, second);
        }
    }

    private boolean acknowledges(AppendEntriesRequestProto request) throws IOException {
        try {
            byte[] reply = client.call(PeerMethod.APPEND_ENTRIES, request.toByteArray(), LIMIT);
            return AppendEntriesReplyProto.parseFrom(reply).getResult() == AppendResult.SUCCESS;
        } catch (PeerClient.RefusedException refused) {
            return false;
        }
    }

    private boolean grants(RequestVoteRequestProto request) throws IOException {
        try {
            byte[] reply = client.call(PeerMethod.REQUEST_VOTE, request.toByteArray(), LIMIT);
            return RequestVoteReplyProto.parseFrom(reply).getServerReply().getSuccess();
        } catch (PeerClient.RefusedException refused) {
            return false;
        }
    }
}
