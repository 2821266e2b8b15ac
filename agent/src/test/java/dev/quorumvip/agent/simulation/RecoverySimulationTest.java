package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.simulation.RecoverySimulation.NeedlessRecoveryError;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RecoverySimulationTest {
    private static final int SEEDS = 200;

    @Test
    void neverTwoServeAndOneClusterRemains() {
        Set<Integer> recoveries = new HashSet<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            RecoverySimulation simulation = new RecoverySimulation(seed, RecoverySabotage.NONE);
            simulation.run();
            recoveries.add(simulation.recoveries());
        }
        assertThat(recoveries).containsExactlyInAnyOrder(1, 2, 3, 4);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void findsOutEachRuleThatIsSwitchedOff(RecoverySabotage sabotage) {
        assertThat(LongStream.rangeClosed(1, SEEDS).anyMatch(seed -> isUnsafe(seed, sabotage)))
                .isTrue();
    }

    private static boolean isUnsafe(long seed, RecoverySabotage sabotage) {
        try {
            new RecoverySimulation(seed, sabotage).run();
            return false;
        } catch (TwoHoldersError | NeedlessRecoveryError | RecoveryGrants.GrantWentBackError e) {
            return true;
        } catch (NotInPlaceError e) {
            return false; // It has to show as a danger.
        }
    }
}
