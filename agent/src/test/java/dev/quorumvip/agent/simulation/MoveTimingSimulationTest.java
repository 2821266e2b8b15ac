package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.state.Transition;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MoveTimingSimulationTest {
    private final CalmCluster cluster = new CalmCluster(3, FailoverProfile.BALANCED, Optional::of);

    /** The holder reports 100 ms after the move, and the leader gathers reports for 250 ms. */
    @ParameterizedTest
    @CsvSource({"1, 50", "2, 50", "1, 200", "2, 200"})
    void theTimingOfAFailoverIsRecordedAlthoughTheLeaderChanges(int firstLeader, int changeAfterMillis) {
        cluster.form(3);
        cluster.world.raft.lead(cluster.machine(firstLeader).node);
        cluster.awaitRest();
        cluster.cutOff(0);
        assertThat(cluster.await(() -> cluster.servesWithout(0), Duration.ofMillis(1)))
                .isTrue();
        cluster.world.time.pass(Duration.ofMillis(changeAfterMillis));
        assertThat(move().timing()).isEmpty();

        cluster.world.raft.lead(cluster.machine(3 - firstLeader).node);

        assertThat(cluster.await(() -> move().timing().isPresent()))
                .as(cluster::story)
                .isTrue();
        assertThat(move().from()).contains(cluster.machine(0).node);
        assertThat(move().timing().orElseThrow().closedMillis()).isPresent();
    }

    private Transition move() {
        return cluster.state()
                .vip(VipWishes.name(0))
                .flatMap(Vip::lastTransition)
                .orElseThrow();
    }
}
