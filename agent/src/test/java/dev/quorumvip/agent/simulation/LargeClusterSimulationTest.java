package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.quorumvip.agent.simulation.LargeCluster.Figures;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Asserts counts and virtual times. {@code bin/simulate --members} runs it with other sizes, and shows CPU times too. */
class LargeClusterSimulationTest {
    private static final List<Logger> LOGGERS = List.of(
            (Logger) LoggerFactory.getLogger("dev.quorumvip.agent"), (Logger) LoggerFactory.getLogger("io.micrometer"));

    /** Smaller clusters have few spares or none, and so less work for each member. */
    private static final int WITH_SPARES = 30;

    @BeforeAll
    static void beQuiet() {
        LOGGERS.forEach(logger -> logger.setLevel(Level.OFF));
    }

    @AfterAll
    static void speakAgain() {
        LOGGERS.forEach(logger -> logger.setLevel(null));
    }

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
