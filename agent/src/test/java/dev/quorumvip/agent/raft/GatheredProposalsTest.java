package dev.quorumvip.agent.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.model.state.RefusalCause;
import dev.quorumvip.agent.runtime.log.NoQuorumException;
import dev.quorumvip.agent.testkit.Sample;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

@SuppressWarnings("FutureReturnValueIgnored") // what becomes of a proposal is asked where it matters
class GatheredProposalsTest {
    private final ScriptedConsensus log = new ScriptedConsensus();
    private final GatheredProposals proposals = new GatheredProposals(log, pause -> Runnable::run);

    private static Command.SetVip set(String name, int host) {
        return new Command.SetVip(name, VipDefinition.of(VipAddress.parse("192.0.2." + host + "/32")));
    }

    @Test
    void proposesASingleChangeImmediately() {
        CompletableFuture<Outcome> web = proposals.propose(set("web", 1), Duration.ZERO);
        assertThat(log.takeOnlyProposal()).containsExactly(set("web", 1));
        assertThat(web).isNotDone();
        Sample.found(log);
        log.commit();
        assertThat(web.join().accepted()).isTrue();
        proposals.propose(set("db", 2), Duration.ZERO);
        assertThat(log.takeOnlyProposal()).containsExactly(set("db", 2));
    }

    @Test
    void batchesWaitingChangesIntoTheNextEntryAndReportsEachOutcome() {
        Sample.found(log);
        proposals.propose(set("web", 1), Duration.ZERO);
        CompletableFuture<Outcome> same = proposals.propose(set("db", 1), Duration.ZERO);
        CompletableFuture<Outcome> other = proposals.propose(set("mail", 3), Duration.ZERO);
        assertThat(log.takeOnlyProposal()).containsExactly(set("web", 1));

        log.commit();
        assertThat(log.takeOnlyProposal()).containsExactly(set("db", 1), set("mail", 3));
        log.commit();
        assertThat(same.join()).isEqualTo(new Outcome.Refused(RefusalCause.ADDRESS_IN_USE));
        assertThat(other.join()).isEqualTo(new Outcome.Accepted());
        assertThat(log.isUnderWay()).isFalse();
    }

    @Test
    void waitsBrieflyForMoreChangesAfterABatch() {
        Sample.found(log);
        List<Runnable> later = new ArrayList<>();
        GatheredProposals patient = new GatheredProposals(log, pause -> later::add);
        patient.propose(set("web", 1), Duration.ZERO);
        patient.propose(set("db", 2), Duration.ZERO);
        patient.propose(set("mail", 3), Duration.ZERO);
        log.takeProposed();
        log.commit();
        assertThat(log.takeOnlyProposal())
                .as("after one alone there is no waiting")
                .hasSize(2);
        log.commit();
        patient.propose(set("ftp", 4), Duration.ZERO);
        patient.propose(set("dns", 5), Duration.ZERO);
        assertThat(log.isUnderWay()).isFalse();
        later.removeFirst().run();
        assertThat(log.takeOnlyProposal()).containsExactly(set("ftp", 4), set("dns", 5));
        log.commit();
        later.removeFirst().run();
        patient.propose(set("ntp", 6), Duration.ZERO);
        assertThat(log.takeOnlyProposal()).as("nor is there after a while").containsExactly(set("ntp", 6));
    }

    @Test
    void throttlesABurstToAHundredChangesASecond() {
        Sample.found(log);
        List<Duration> pauses = new ArrayList<>();
        GatheredProposals paced = new GatheredProposals(log, pause -> {
            pauses.add(pause);
            return Runnable::run;
        });
        for (int host = 1; host <= 51; host++) {
            paced.propose(set("v" + host, host), Duration.ZERO);
        }
        log.takeProposed();
        log.commit();
        assertThat(log.takeOnlyProposal()).hasSize(50);
        log.commit();

        assertThat(pauses).containsExactly(Duration.ofMillis(500));
    }

    @Test
    void failsTheChangesOfAnUncommittedEntryAndContinues() {
        CompletableFuture<Outcome> first = proposals.propose(set("web", 1), Duration.ZERO);
        CompletableFuture<Outcome> second = proposals.propose(set("db", 2), Duration.ZERO);
        log.fail();
        assertThat(first).isCompletedExceptionally();
        assertThat(first.exceptionNow()).isInstanceOf(NoQuorumException.class);
        assertThat(second).isNotDone();
        Sample.found(log);
        log.commit();
        assertThat(second.join().accepted()).isTrue();
    }

    @Test
    void skipsAbandonedChanges() {
        proposals.propose(set("web", 1), Duration.ZERO);
        proposals.propose(set("db", 2), Duration.ZERO).cancel(false);
        CompletableFuture<Outcome> third = proposals.propose(set("mail", 3), Duration.ZERO);
        Sample.found(log);
        log.takeProposed();
        log.commit();
        assertThat(log.takeOnlyProposal()).containsExactly(set("mail", 3));
        log.commit();
        assertThat(third.join().accepted()).isTrue();
    }

    @Test
    void limitsAnEntryToTheLogsMaximumSize() {
        Sample.found(log);
        proposals.propose(set("web", 1), Duration.ZERO);
        // Each takes about 150 bytes, with a name of 60 characters.
        for (int i = 0; i < 500; i++) {
            proposals.propose(set("v".repeat(50) + i, i % 250), Duration.ZERO);
        }
        log.takeProposed();
        log.commit();
        List<Command> next = log.takeOnlyProposal();
        assertThat(next.size()).isGreaterThan(50).isLessThan(500);
        log.commit();
        assertThat(log.takeOnlyProposal().getFirst()).isNotIn(next);
    }
}
