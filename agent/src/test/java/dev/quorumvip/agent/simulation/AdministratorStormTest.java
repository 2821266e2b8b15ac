package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** {@code bin/simulate --administrator} runs more storms, by the properties {@code simulation.seeds}, {@code .from} and {@code .seed}. */
class AdministratorStormTest {
    private static final int FEW_STORMS = 20;
    private static final int STORMS_TO_FIND_OUT = 500;
    private static final List<Logger> LOGGERS = List.of(
            (Logger) LoggerFactory.getLogger("dev.quorumvip.agent"), (Logger) LoggerFactory.getLogger("io.micrometer"));

    @BeforeAll
    static void beQuiet() {
        LOGGERS.forEach(logger -> logger.setLevel(Level.OFF));
    }

    @AfterAll
    static void speakAgain() {
        LOGGERS.forEach(logger -> logger.setLevel(null));
    }

    @Test
    void aMajorityIsEnoughAndAdviceWorks() {
        long first = Long.getLong("simulation.seed", Long.getLong("simulation.from", 1));
        long storms = Long.getLong("simulation.seed") != null ? 1 : Long.getLong("simulation.seeds", FEW_STORMS);
        Map<AdministratorStorm.Event, Integer> events = new EnumMap<>(AdministratorStorm.Event.class);
        for (long seed = first; seed < first + storms; seed++) {
            AdministratorStorm storm = new AdministratorStorm(seed, AdministratorSabotage.NONE);
            try {
                storm.run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "again with: bin/simulate --administrator --seed " + seed + "\n" + e.getMessage(), e);
            }
            storm.events.forEach(event -> events.merge(event, 1, Integer::sum));
        }
        System.out.println(storms + " storms from seed " + first + " on: clean; storms with each event: " + events);
        if (storms >= STORMS_TO_FIND_OUT) {
            assertThat(events).containsOnlyKeys(AdministratorStorm.Event.values());
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    @EnabledIfSystemProperty(named = "simulation.rules", matches = "true", disabledReason = "takes long: bin/simulate")
    void aBrokenRuleIsFoundOut(AdministratorSabotage sabotage) {
        for (long seed = 1; seed <= STORMS_TO_FIND_OUT; seed++) {
            try {
                new AdministratorStorm(seed, sabotage).run();
            } catch (TwoHoldersError | NotInPlaceError e) {
                assertThat(e instanceof TwoHoldersError)
                        .as(e.getMessage())
                        .isEqualTo(sabotage == AdministratorSabotage.NO_PROBE_AFTER_RESTART);
                System.out.println(sabotage + ": found out with seed " + seed + ": "
                        + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
                return;
            }
        }
        throw new AssertionError("not found out in " + STORMS_TO_FIND_OUT + " storms: " + sabotage);
    }
}
