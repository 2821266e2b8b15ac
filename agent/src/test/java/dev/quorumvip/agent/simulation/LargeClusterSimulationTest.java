package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.simulation.LargeCluster.Figures;
import dev.quorumvip.agent.testkit.NoLogging;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Asserts counts and virtual times. {@code bin/simulate --members} runs it with other sizes, and shows CPU times too. */
@ExtendWith(NoLogging.class)
class LargeClusterSimulationTest {
    /** Smaller clusters have few spares or none, and so less work for each member. */
    private static final int WITH_SPARES = 30;

    @Test
    void aVotersWorkGrowsLinearlyAndAFailoverTakesNoLonger() {
        List<Figures> all = Stream.of(
                        System.getProperty("simulation.members", "3,30,60").split(",", -1))
                .map(Integer::parseInt)
                .sorted()
                .map(LargeCluster::measure)
                .toList();
        System.out.println(Figures.HEAD);
        all.forEach(figures -> System.out.println(figures.row()));

        assertThat(all)
                .allSatisfy(figures -> assertThat((double) figures.failover().toMillis())
                        .isLessThanOrEqualTo(1.2 * all.getFirst().failover().toMillis()));
        List<Figures> large =
                all.stream().filter(figures -> figures.members() >= WITH_SPARES).toList();
        assertLinear(large, "log entries", Figures::entries);
        assertLinear(large, "datagrams", Figures::datagrams);
        assertLinear(large, "answers to spares", Figures::answerBytes);
    }

    private static void assertLinear(List<Figures> all, String what, ToLongFunction<Figures> figure) {
        for (Figures figures : all) {
            double smallest =
                    (double) figure.applyAsLong(all.getFirst()) / all.getFirst().members();
            assertThat((double) figure.applyAsLong(figures) / figures.members())
                    .as("%s for each of %d members", what, figures.members())
                    .isPositive()
                    .isLessThanOrEqualTo(1.5 * smallest);
        }
    }
}
