package dev.quorumvip.agent.quorum.session;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.assigned;
import static dev.quorumvip.agent.testkit.Sample.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.RefusalCause;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.testkit.LoopBench;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReleaseProposerTest {
    private static final Duration AGAIN = Duration.ofMillis(50);
    private static final AssignedVip WEB = assigned("web", 1);
    private static final AssignedVip DB = assigned("db", 2);
    private static final AssignedVip MAIL = assigned("mail", 3);

    private final LoopBench bench = new LoopBench();
    private final ScriptedConsensus log = new ScriptedConsensus();
    private final ReleaseProposer proposer = new ReleaseProposer(bench.loop, log, releases -> false);

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void proposesAReleaseAndIsDoneWhenItIsCommitted() {
        release(WEB);
        CompletableFuture<Void> done = proposer.allDone();
        assertThat(log.takeOnlyProposal()).containsExactly(releaseOf(WEB));
        assertThat(done).isNotDone();
        log.refuse(RefusalCause.NOT_ASSIGNED);
        settle();
        assertThat(done)
                .as("a grant that ended otherwise is given back as well")
                .isCompleted();
        assertThat(log.isUnderWay()).isFalse();
    }

    @Test
    void reportsSimultaneousReleasesToTheLeaderTogether() {
        List<List<Command.Release>> told = new ArrayList<>();
        ReleaseProposer toLeader = new ReleaseProposer(bench.loop, log, told::add);
        bench.run(() -> {
            toLeader.release(WEB, session(A, 1), TransitionReason.NODE_STOPPING);
            toLeader.release(DB, session(A, 1), TransitionReason.NODE_STOPPING);
        });
        settle();
        assertThat(told).containsExactly(List.of(releaseOf(WEB), releaseOf(DB)));
        assertThat(log.takeProposed()).as("the leader does it").isEmpty();
        bench.advance(Duration.ofMillis(30));
        assertThat(log.takeOnlyProposal()).as("unless it does not").containsExactly(releaseOf(WEB), releaseOf(DB));
    }

    @Test
    void tellsTheLeaderAgainWhileItsOwnProposalHangs() {
        List<List<Command.Release>> told = new ArrayList<>();
        ReleaseProposer toLeader = new ReleaseProposer(bench.loop, log, told::add);
        bench.run(() -> toLeader.release(WEB, session(A, 1), TransitionReason.NODE_STOPPING));
        settle();

        bench.advance(Duration.ofMillis(100));
        bench.advance(Duration.ofMillis(100));
        assertThat(told).hasSize(3).containsOnly(List.of(releaseOf(WEB)));

        log.takeProposed();
        log.commit();
        settle();
        bench.advance(Duration.ofSeconds(1));
        assertThat(told).hasSize(3);
    }

    @Test
    void isDoneWithoutReleases() {
        assertThat(proposer.allDone()).isCompleted();
    }

    @Test
    void proposesAgainUntilItIsCommitted() {
        release(WEB);
        for (int attempt = 0; attempt < 5; attempt++) {
            assertThat(log.takeOnlyProposal()).containsExactly(releaseOf(WEB));
            log.fail();
            bench.advance(AGAIN.minusMillis(1));
            assertThat(log.takeProposed()).as("not yet").isEmpty();
            bench.advance(Duration.ofMillis(1));
        }
        assertThat(proposer.allDone()).isNotDone();
        log.commit();
        settle();
        assertThat(proposer.allDone()).isCompleted();
    }

    @Test
    void collectsLaterReleasesInOneProposal() {
        release(WEB);
        log.takeProposed();
        release(DB);
        release(MAIL);
        assertThat(log.takeProposed()).as("one at a time").isEmpty();
        log.commit();
        settle();
        assertThat(log.takeOnlyProposal()).containsExactly(releaseOf(DB), releaseOf(MAIL));
        assertThat(proposer.allDone()).isNotDone();
        log.commit();
        settle();
        assertThat(proposer.allDone()).isCompleted();
    }

    @Test
    void retriesTogetherWithLaterReleases() {
        release(WEB);
        log.takeProposed();
        release(DB);
        log.fail();
        bench.advance(AGAIN);
        assertThat(log.takeOnlyProposal()).containsExactly(releaseOf(WEB), releaseOf(DB));
    }

    @Test
    void forgetsReleasesWithTheSession() {
        release(WEB);
        CompletableFuture<Void> done = proposer.allDone();
        log.takeProposed();
        bench.run(proposer::forgetAll);
        assertThat(done).isCompleted();
        log.fail();
        bench.advance(AGAIN.multipliedBy(3));
        assertThat(log.takeProposed()).isEmpty();
    }

    @Test
    void aCommitForTheOldSessionDoesNotCompleteReleasesOfTheNewOne() {
        release(WEB);
        log.takeProposed();
        bench.run(proposer::forgetAll);
        release(DB);
        CompletableFuture<Void> done = proposer.allDone();
        log.commit();
        settle();
        assertThat(log.takeOnlyProposal()).containsExactly(releaseOf(DB));
        assertThat(done).isNotDone();
        log.commit();
        settle();
        assertThat(done).isCompleted();
    }

    private void release(AssignedVip vip) {
        bench.run(() -> proposer.release(vip, session(A, 1), TransitionReason.NODE_STOPPING));
    }

    private void settle() {
        bench.run(() -> {});
    }

    private static Command.Release releaseOf(AssignedVip vip) {
        return new Command.Release(vip.vip(), vip.grant(), session(A, 1), TransitionReason.NODE_STOPPING);
    }
}
