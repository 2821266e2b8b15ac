package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quorumvip.agent.testkit.NoLogging;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Random storms. {@code bin/simulate} runs more of them, longer ones, or one again, by the system properties
 * {@code simulation.seeds}, {@code simulation.from}, {@code simulation.seed}, {@code simulation.seconds} and
 * {@code simulation.jobs}. {@code bin/test --all} sets {@code simulation.everything}.
 */
@ExtendWith(NoLogging.class)
class SingleHolderSimulationTest {
    private static final Duration STORM = Duration.ofSeconds(90);
    private static final int STORMS_TO_FIND_OUT = 1_500;
    private static final int FEW_STORMS = 10;
    private static final int STORMS_AT_LEAST = 60;
    private static final int STORMS_WITH_EVERYTHING = 400;

    @Test
    void noAddressIsEverOnTwoMachinesAndAllAreServedOnceTheStormIsOver() throws InterruptedException {
        boolean again = Long.getLong("simulation.seed") != null;
        Long seeds = again ? Long.valueOf(1) : Long.getLong("simulation.seeds");
        Duration storm = Duration.ofSeconds(Long.getLong("simulation.seconds", STORM.toSeconds()));
        StormSeries series = new StormSeries(storm, Integer.getInteger("simulation.jobs", 2));
        if (seeds == null && Boolean.getBoolean("simulation.everything")) {
            runUntilThereWasEverything(series);
        } else if (seeds == null) {
            System.out.println(FEW_STORMS + " storms; bin/test --all goes on until every kind of fault has happened");
            series.run(1, FEW_STORMS, () -> true, () -> {});
        } else {
            // The build is the same each time; bin/simulate goes where nobody has been.
            long anywhere = new Random().nextInt(Integer.MAX_VALUE);
            long first = Long.getLong("simulation.seed", Long.getLong("simulation.from", anywhere));
            long begin = System.nanoTime();
            series.run(first, seeds, () -> true, () -> tell(series, seeds, first, System.nanoTime() - begin));
        }
        assertThat(series.grants()).as("assignments").isGreaterThan(3 * series.storms());
    }

    /** What takes several steps of chance is seldom, and after any change of the agent it is in other storms. */
    private static void runUntilThereWasEverything(StormSeries series) throws InterruptedException {
        series.run(
                1,
                STORMS_WITH_EVERYTHING,
                () -> series.storms() < STORMS_AT_LEAST || series.happened().size() < Happening.values().length,
                () -> {});
        System.out.println(series.happened());
        assertThat(series.happened()).containsOnlyKeys(Happening.values());
        assertThat(series.happened().get(Happening.KEPT_WITHOUT_QUORUM))
                .as("one was kept, in samples")
                .isGreaterThan(10);
        assertThat(series.servedShare()).as("VIPs are held in storms, too").isGreaterThan(0.2);
    }

    private static void tell(StormSeries series, long all, long first, long nanos) {
        if (series.storms() % 100 == 0 || series.storms() == all) {
            System.out.printf(
                    "%d of %d storms from seed %d on: clean; %.2f storms/s, VIPs served %.0f %% of the storm%n",
                    series.storms(), all, first, series.storms() * 1e9 / nanos, 100 * series.servedShare());
        }
    }

    @Test
    void theSameSeedIsTheSameStorm() {
        SingleHolderSimulation one = new SingleHolderSimulation(7, Sabotage.NONE);
        SingleHolderSimulation again = new SingleHolderSimulation(7, Sabotage.NONE);
        one.run(STORM);
        again.run(STORM);

        assertThat(again.story()).isEqualTo(one.story());
    }

    /** Switches one rule off, and must find what must never be within a bounded number of storms. */
    @ParameterizedTest
    @EnumSource(value = Sabotage.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    @EnabledIfSystemProperty(named = "simulation.rules", matches = "true", disabledReason = "takes long: bin/simulate")
    void aBrokenRuleIsFoundOut(Sabotage sabotage) {
        for (long seed = 1; seed <= STORMS_TO_FIND_OUT; seed++) {
            try {
                new SingleHolderSimulation(seed, sabotage).run(STORM);
            } catch (TwoHoldersError | StrandedVoterError | LostChangeError e) {
                found(sabotage, seed);
                return;
            } catch (NotInPlaceError e) {
                if (sabotage.misplaces()) {
                    found(sabotage, seed);
                    return;
                }
            } catch (AssertionError e) {
                // A broken rule may show in other ways as well; what must never be is looked for.
            }
        }
        throw new AssertionError("not found out in " + STORMS_TO_FIND_OUT + " storms: " + sabotage);
    }

    @Test
    void anEditFromAnOutdatedCopyIsFoundOutIfTheLogAcceptsIt() {
        assertThatExceptionOfType(LostChangeError.class).isThrownBy(() -> {
            for (long seed = 1; seed <= STORMS_AT_LEAST; seed++) {
                new SingleHolderSimulation(seed, Sabotage.STALE_COPY_COUNTS).run(STORM);
            }
        });
    }

    private static void found(Sabotage sabotage, long seed) {
        System.out.println(sabotage.name() + ", " + sabotage + ": found out with seed " + seed);
    }
}
