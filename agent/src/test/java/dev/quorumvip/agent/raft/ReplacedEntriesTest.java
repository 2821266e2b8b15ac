package dev.quorumvip.agent.raft;

import static dev.quorumvip.agent.raft.LeaderRequests.CHANGES_NOTHING;
import static dev.quorumvip.agent.raft.LeaderRequests.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A follower with entries that were never committed, such as a leader has that was cut off. The test speaks to it as the
 * leaders that come after.
 */
@Timeout(120)
class ReplacedEntriesTest {
    /** Index and term of the last committed entry. */
    private static final long END = 99;

    private static final Command NEVER_COMMITTED =
            new Command.SetVip("never-committed", VipDefinition.of(VipAddress.parse("192.0.2.1/24")));

    private final Path directory;
    private TestPeer follower;
    private LeaderRequests leader;

    ReplacedEntriesTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeEach
    void start() throws Exception {
        follower = TestPeer.joiner(1, directory);
        leader = new LeaderRequests(follower);
    }

    @AfterEach
    void close() {
        follower.close();
    }

    /**
     * A heartbeat comes right behind the entries that replace the follower's own, and says that they are committed. Leaders
     * send such a heartbeat when they no longer wait for an answer to these entries.
     */
    @Test
    void appliesOnlyWhatTheLeaderCommitted() throws Exception {
        await(send(leader.founding()));
        for (long last = 1; last < END; last += 2) {
            await(append(last + 1, last, leader.entry(last + 1, last + 1, NEVER_COMMITTED)));

            long next = last + 2;
            CompletableFuture<AppendEntriesReplyProto> replaced = append(
                    next,
                    last,
                    leader.entry(next, last + 1, CHANGES_NOTHING),
                    leader.entry(next, next, CHANGES_NOTHING));
            CompletableFuture<AppendEntriesReplyProto> heartbeat = append(next, next);
            await(replaced);
            heartbeat.get(60, TimeUnit.SECONDS);
        }
        await(append(END + 1, END));

        TestPeer.eventually(
                "all is applied", () -> follower.consensus.applied().index() == END || follower.failure.isDone());
        assertThat(follower.failure).isNotDone();
        assertThat(follower.steps)
                .noneMatch(step -> step.now().state().vip("never-committed").isPresent());
    }

    private static void await(CompletableFuture<AppendEntriesReplyProto> reply) throws Exception {
        assertThat(reply.get(60, TimeUnit.SECONDS).getResult()).isEqualTo(AppendResult.SUCCESS);
    }

    /**
     * What a leader sends in its term.
     *
     * @param last index and term of the last committed entry, which the new ones follow
     */
    private CompletableFuture<AppendEntriesReplyProto> append(long term, long last, LogEntryProto... entries)
            throws IOException {
        return send(leader.append(term, at(last, last), entries));
    }

    private CompletableFuture<AppendEntriesReplyProto> send(AppendEntriesRequestProto request) throws IOException {
        return follower.consensus.localPeer().server().appendEntriesAsync(request);
    }
}
