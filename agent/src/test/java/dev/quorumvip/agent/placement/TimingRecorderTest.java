package dev.quorumvip.agent.placement;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Timing;
import dev.quorumvip.agent.model.protocol.MessagePages;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Transition;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.TransitionTiming;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import dev.quorumvip.agent.testkit.LoopBench;
import dev.quorumvip.agent.testkit.Sample;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leads, and gave B 300 VIPs. */
class TimingRecorderTest {
    private static final int VIPS = 300;
    private static final Duration GATHER = Duration.ofMillis(250);

    private final LoopBench bench = new LoopBench();
    private final ScriptedConsensus log = new ScriptedConsensus();
    private final AtomicBoolean busy = new AtomicBoolean();
    private final TimingRecorder recorder =
            new TimingRecorder(A, bench.loop, log, new NodeTable(Duration.ofMillis(500)), busy::get);

    @BeforeEach
    void giveVips() {
        Sample.found(log);
        log.append(new Command.OpenSession(session(B, 1)));
        for (int i = 1; i <= VIPS; i++) {
            String cidr = "10.1." + i / 200 + "." + (1 + i % 200) + "/16";
            log.append(new Command.SetVip("v" + i, VipDefinition.of(VipAddress.parse(cidr))));
        }
        bench.run(() -> recorder.observe(log.state(), true));
        bench.clock.advance(Duration.ofMillis(7));
        for (int i = 1; i <= VIPS; i++) {
            log.append(new Command.Assign("v" + i, session(B, 1), TransitionReason.FIRST_ASSIGNMENT, 0));
        }
        bench.run(() -> {
            recorder.observe(log.state(), true);
            recorder.told(session(B, 1));
        });
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void hasTheLogKeepThemInFewEntriesOneAfterTheOther() {
        tellAll();
        assertThat(log.takeProposed()).as("not at once").isEmpty();
        bench.advance(GATHER);
        assertThat(log.takeOnlyProposal()).hasSize(256).allMatch(Command.RecordTiming.class::isInstance);
        bench.advance(GATHER.multipliedBy(4));
        assertThat(log.takeProposed()).as("one at a time").isEmpty();
        log.commit();
        bench.run(() -> {});
        assertThat(log.takeOnlyProposal()).hasSize(VIPS - 256);
        log.commit();
        bench.run(() -> {});

        assertThat(log.state().vips().values())
                .extracting(v -> v.lastTransition().flatMap(Transition::timing))
                .containsOnly(Optional.of(
                        new TransitionTiming(Optional.empty(), 7, 9, Optional.of(10L)).withDetection(Optional.of(0L))));
        bench.run(() -> recorder.observe(log.state(), true));
        tellAll();
        bench.advance(GATHER.multipliedBy(2));
        assertThat(log.takeProposed()).as("it is kept already").isEmpty();
    }

    @Test
    void recordsTheDetection() {
        tell(B, timing("v1"));
        bench.advance(GATHER);
        assertThat(log.takeOnlyProposal()).singleElement().isInstanceOfSatisfying(Command.RecordTiming.class, taken -> {
            assertThat(taken.timing().detectionMillis()).contains(0L);
        });
    }

    @Test
    void waitsWhileAFailoverIsUnderWay() {
        busy.set(true);
        tell(B, timing("v1"));
        bench.advance(GATHER.multipliedBy(4));
        assertThat(log.takeProposed()).isEmpty();
        busy.set(false);
        bench.advance(GATHER);
        assertThat(log.takeOnlyProposal()).hasSize(1);
    }

    @Test
    void leavesItToTheHolderToTellAgainWhatDidNotCommit() {
        tell(B, timing("v1"));
        bench.advance(GATHER);
        log.takeOnlyProposal();
        bench.run(log::fail);
        bench.advance(GATHER.multipliedBy(2));
        assertThat(log.takeProposed()).isEmpty();
        tell(B, timing("v1"));
        bench.advance(GATHER);
        assertThat(log.takeOnlyProposal()).hasSize(1);
    }

    @Test
    void takesNobodyElsesWord() {
        tell(A, timing("v1"));
        bench.advance(GATHER.multipliedBy(2));
        assertThat(log.takeProposed()).isEmpty();
    }

    @Test
    void recordsWhatItHasMeasuredAfterItHasLostLeadership() {
        tell(B, timing("v1"));
        bench.run(recorder::leadershipChanged);
        tell(B, timing("v2"));
        bench.advance(GATHER);
        assertThat(log.takeOnlyProposal()).hasSize(2);
    }

    private void tellAll() {
        List<Timing> all =
                LongStream.rangeClosed(1, VIPS).mapToObj(i -> timing("v" + i)).toList();
        MessagePages.timings(all).forEach(page -> tell(B, page.toArray(Timing[]::new)));
    }

    private void tell(NodeId sender, Timing... timings) {
        bench.run(() -> recorder.took(sender, new Message.Timings(CLUSTER, session(B, 1), List.of(timings))));
    }

    private Timing timing(String vip) {
        GrantNumber grant =
                log.state().vip(vip).flatMap(Vip::assignment).orElseThrow().grant();
        return new Timing(grant, Duration.ofMillis(2), Optional.of(Duration.ofMillis(3)));
    }
}
