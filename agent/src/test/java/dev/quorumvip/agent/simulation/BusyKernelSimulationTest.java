package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Another program holds the lock of nftables, so a flushed fence cannot be restored. Machine 0 has the VIP at first. */
class BusyKernelSimulationTest {
    private static final Duration SAMPLE = Duration.ofMillis(10);

    private final CalmCluster cluster = new CalmCluster(3, FailoverProfile.BALANCED, Optional::of);

    @BeforeEach
    void form() {
        cluster.form(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aFailoverPassesOverAMachineThatCannotOpenAGate(int broken) {
        cluster.machine(broken).kernel.flushRuleset();
        cluster.machine(0).kill();
        assertThat(cluster.comesToServeWithout(0, broken)).as(cluster.story()).isTrue();
    }

    @Test
    void aPlannedMoveWaitsForAMachineThatIsKnownNotToOpenGates() {
        cluster.machine(1).kernel.flushRuleset();
        moveTo(1); // No thread watches the fence here, so this is how the machine finds out.
        cluster.world.time.pass(Duration.ofSeconds(2));
        assertThat(cluster.comesToServeWithout(1)).as(cluster.story()).isTrue();
        long before = cluster.world.grants();
        moveTo(1);
        IntStream.range(0, 300).forEach(sample -> {
            cluster.world.time.pass(SAMPLE);
            assertThat(cluster.servesWithout(1)).isTrue();
        });
        assertThat(cluster.world.grants()).isEqualTo(before);
    }

    private void moveTo(int machine) {
        cluster.world.raft.append(List.of(new Command.MoveVip(VipWishes.name(0), cluster.machine(machine).node)));
    }
}
