package dev.quorumvip.agent.quorum.spare;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.DefinitionWriter;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.agent.status.ViewQueries;
import dev.quorumvip.agent.testkit.LoopBench;
import dev.quorumvip.agent.testkit.Sample;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import dev.quorumvip.api.HolderStatus;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.RebalanceStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.api.SessionState;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A is a spare. */
class StateCopyTest {
    private static final VipDefinition VIP = VipDefinition.of(VipAddress.parse("192.0.2.50/24"));
    private static final Duration A_WHILE = Duration.ofSeconds(3);

    private final LoopBench bench = new LoopBench();
    private final ScriptedConsensus own = new ScriptedConsensus();
    private final ScriptedConsensus leader = new ScriptedConsensus();
    private final List<Applied> copies = new ArrayList<>();
    private long votersIndex;
    private final StateCopy copy =
            new StateCopy(bench.loop, own, () -> votersIndex, new ViewQueries(A, CLUSTER, Map.of(), own), copies::add);

    @BeforeEach
    void found() {
        Sample.found(leader);
        publish();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void asksOnlyWhenTheLogHasGrown() {
        bench.run(copy::start);
        bench.advance(A_WHILE);
        assertThat(own.queries()).isOne();

        defineWeb();
        bench.advance(A_WHILE);

        assertThat(own.queries()).isEqualTo(2);
        assertThat(copy.newest()).isEqualTo(leader.applied());
    }

    @Test
    void asksAgainAfterAStaleOrUnreadableAnswer() {
        votersIndex++;
        bench.run(copy::start);
        own.answer("no JSON".getBytes(StandardCharsets.UTF_8));
        bench.advance(A_WHILE);

        defineWeb();
        bench.advance(A_WHILE);

        assertThat(copy.newest()).isEqualTo(leader.applied());
    }

    @Test
    void asksAtOnceForANeededDefinition() {
        bench.run(copy::start);
        defineWeb();

        bench.run(copy::needed);
        bench.advance(Duration.ofMillis(50));

        assertThat(copy.newest()).isEqualTo(leader.applied());
    }

    @Test
    void aNewVoterUsesTheCopyUntilItsReplicaHasCaughtUp() {
        defineWeb();
        bench.run(copy::start);
        bench.advance(A_WHILE);

        Sample.found(own);
        assertThat(copy.newest()).isEqualTo(leader.applied());

        own.append(new Command.SetVip("web", VIP));
        own.append(new Command.DeleteVip("web"));
        assertThat(copy.newest()).isEqualTo(own.applied());
    }

    @Test
    void underALeaderOfLevel5ItLearnsDefinitionsAtOnceAndMembersInItsTurn() {
        own.answer(view(100, 7, "web"));
        votersIndex = 7;
        bench.run(copy::start);

        own.answer(view(0, 8, "web", "db"));
        votersIndex = 8;
        bench.advance(A_WHILE);
        assertThat(copy.newest().state().vips()).containsOnlyKeys("web", "db");
        assertThat(copies).extracting(state -> state.state().members().size()).containsExactly(100, 100);

        own.answer(view(101, 8, "web", "db"));
        bench.advance(Duration.ofSeconds(30));
        assertThat(own.queries()).isEqualTo(3);
        assertThat(copy.newest().state().members()).hasSize(101);
    }

    /** The address may have been added to the held VIP, and may still be served by keepalived on this spare. */
    @Test
    void underALeaderOfLevel5NoAddressCountsAsClaimed() {
        VipStatus held = status("web", VipState.HELD, new HolderStatus(2, "m2", null, null, null, 1L));
        own.answer(Json.bytes(new View(List.of(held), List.of(member(1), member(2)), RebalanceStatus.OFF, null, 7)));
        votersIndex = 7;

        bench.run(copy::start);
        bench.advance(A_WHILE);

        Vip web = copy.newest().state().vip("web").orElseThrow();
        assertThat(web.holder()).isPresent();
        assertThat(web.hasClaimed(VIP.addresses().getFirst().ip())).isFalse();
    }

    private void defineWeb() {
        leader.append(new Command.SetVip("web", VIP));
        publish();
    }

    private void publish() {
        votersIndex = leader.applied().index();
        own.answer(new StateQuery()
                .answer(StateQuery.question(StateCopy.EMPTY), leader.applied(), 0)
                .orElseThrow());
    }

    private static byte[] view(int members, long index, String... names) {
        return Json.bytes(new View(
                Stream.of(names).map(StateCopyTest::unassigned).toList(),
                IntStream.rangeClosed(1, members)
                        .mapToObj(StateCopyTest::member)
                        .toList(),
                RebalanceStatus.OFF,
                null,
                index));
    }

    private static MemberStatus member(int id) {
        return new MemberStatus(
                id,
                "m" + id,
                "10.9.0." + id + ":8800",
                id == 2 ? Role.VOTER : Role.STAND_BY,
                Map.of(),
                List.of(),
                false,
                SessionState.OPEN,
                true,
                false,
                true,
                null);
    }

    private static VipStatus unassigned(String name) {
        return status(name, VipState.UNASSIGNED, null);
    }

    private static VipStatus status(String name, VipState state, @Nullable HolderStatus holder) {
        return new VipStatus(
                name,
                1,
                List.of(),
                DefinitionWriter.write(VIP),
                state,
                holder,
                false,
                List.of(),
                null,
                List.of(),
                null,
                0,
                null,
                null);
    }
}
