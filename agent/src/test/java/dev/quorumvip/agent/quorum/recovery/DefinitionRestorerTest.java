package dev.quorumvip.agent.quorum.recovery;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.LogCodec;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord.NextNode;
import dev.quorumvip.agent.testkit.LoopBench;
import dev.quorumvip.agent.testkit.Sample;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DefinitionRestorerTest {
    private static final String SPEC =
            "{\"addresses\":[\"10.1.%d.%d/16\"],\"gateway\":\"10.1.255.1\",\"owner\":\"uid\",\"ownerGeneration\":3}";

    private final ScriptedConsensus lost = founded();
    private final ScriptedConsensus recovered = founded();

    private static ScriptedConsensus founded() {
        ScriptedConsensus log = new ScriptedConsensus();
        log.append(new Command.Found(CLUSTER, A, "a", Sample.address(A)));
        return log;
    }

    private static VipDefinition definition(int number) {
        return new SavedDefinitions.Vip("any", 1, SPEC.formatted(number / 200, 1 + number % 200)).definition();
    }

    private void define(int vips) {
        lost.append(
                new Command.KeepEven(2),
                new Command.LabelMember(A, new TreeMap<>(Map.of("rack", "1"))),
                new Command.DrainMember(A, true));
        for (int i = 0; i < vips; i++) {
            lost.append(new Command.SetVip("vip-" + i, definition(i)));
        }
    }

    /** The first proposal fails. */
    private ClusterState restore(boolean founds) throws Exception {
        NextNode next = new NextNode(9, founds, 0, SavedDefinitions.of(CLUSTER, A, lost.applied()));
        CompletableFuture<Void> done = new CompletableFuture<>();
        try (LoopBench bench = new LoopBench()) {
            bench.run(
                    new DefinitionRestorer(A, bench.loop, recovered, next, () -> true, () -> done.complete(null))
                            ::start);
            recovered.commitAtOnce();
            recovered.fail();
            bench.advance(Duration.ofMillis(250));
            done.get(60, TimeUnit.SECONDS);
        }
        return recovered.applied().state();
    }

    @Test
    void theFounderRestoresAThousandVipsInEntriesThatFitTheLog() throws Exception {
        define(1_000);

        ClusterState state = restore(true);

        assertThat(state.vips()).hasSize(1_000);
        assertThat(state.vips().values())
                .allMatch(vip -> !vip.claimed()
                        && vip.definition()
                                .equals(lost.applied()
                                        .state()
                                        .vip(vip.name())
                                        .orElseThrow()
                                        .definition()));
        assertThat(state.keptEven()).isEqualTo(2);
        assertThat(state.member(A).orElseThrow().labels()).containsEntry("rack", "1");
        assertThat(state.member(A).orElseThrow().drained()).isFalse();
        assertThat(recovered.takeProposed()).allMatch(entry -> LogCodec.encodeEntry(entry).length < 64 * 1024);
    }

    @Test
    void leavesAVipThatWasSetSinceTheRecovery() throws Exception {
        define(2);
        recovered.append(new Command.SetVip("vip-0", definition(7)));

        ClusterState state = restore(true);

        assertThat(state.vips()).containsOnlyKeys("vip-0", "vip-1");
        assertThat(state.vip("vip-0").orElseThrow().definition()).isEqualTo(definition(7));
    }

    @Test
    void aNodeThatRejoinsStaysDrainedAndBringsNoVips() throws Exception {
        define(2);

        ClusterState state = restore(false);

        assertThat(state.vips()).isEmpty();
        assertThat(state.member(A).orElseThrow().drained()).isTrue();
    }
}
