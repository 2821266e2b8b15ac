package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.quorumvip.agent.testkit.NoLogging;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code bin/simulate --administrator} runs more storms, by the properties {@code simulation.seeds}, {@code .from}, {@code .seed} and {@code .jobs}. */
@ExtendWith(NoLogging.class)
class AdministratorStormTest {
    private static final int FEW_STORMS = 20;
    private static final int STORMS_TO_FIND_OUT = 500;

    @Test
    void aMajorityIsEnoughAndAdviceWorks() throws InterruptedException {
        long first = Long.getLong("simulation.seed", Long.getLong("simulation.from", 1));
        long storms = Long.getLong("simulation.seed") != null ? 1 : Long.getLong("simulation.seeds", FEW_STORMS);
        Map<AdministratorStorm.Event, Integer> events = new EnumMap<>(AdministratorStorm.Event.class);
        SortedMap<Long, Throwable> failures = new TreeMap<>();
        try (ExecutorService workers = Executors.newFixedThreadPool(Integer.getInteger("simulation.jobs", 2))) {
            List<Future<Set<AdministratorStorm.Event>>> outcomes = LongStream.range(first, first + storms)
                    .mapToObj(seed ->
                            workers.submit(() -> new AdministratorStorm(seed, AdministratorSabotage.NONE).run()))
                    .toList();
            for (int i = 0; i < storms; i++) {
                try {
                    outcomes.get(i).get().forEach(event -> events.merge(event, 1, Integer::sum));
                } catch (ExecutionException e) {
                    failures.put(first + i, e.getCause());
                    System.out.println("seed " + (first + i) + " failed: " + firstLine(e.getCause()));
                }
            }
        }
        if (!failures.isEmpty()) {
            throw new AssertionError(
                    "the seeds " + failures.keySet() + " failed; again with: bin/simulate --administrator --seed "
                            + failures.firstKey(),
                    failures.firstEntry().getValue());
        }
        System.out.println(storms + " storms from seed " + first + " on: clean; storms with each event: " + events);
        if (storms >= STORMS_TO_FIND_OUT) {
            assertThat(events).containsOnlyKeys(AdministratorStorm.Event.values());
        }
    }

    /** Its copy of the definitions was from before the feature level rose, so it asked nobody, and advised a refused recovery. */
    @Test
    void aMemberWithAnOldCopyFindsTheOthers() {
        assertThatNoException().isThrownBy(new AdministratorStorm(4459, AdministratorSabotage.NONE)::run);
    }

    /** Raft had no majority. The lease of a spare at a former voter's address hid that, so the status gave no advice. */
    @Test
    void aSpareAtTheAddressOfAVoterDoesNotHideAStalledLog() {
        assertThatNoException().isThrownBy(new AdministratorStorm(3412, AdministratorSabotage.NONE)::run);
    }

    /** Starts at the pinned seed. Changes to the agent alter each storm, so the search continues with the next seeds. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aBrokenRuleIsFoundOut(AdministratorSabotage sabotage) {
        long first = Boolean.getBoolean("simulation.rules") ? 1 : sabotage.seed;
        for (long seed = first; seed < first + STORMS_TO_FIND_OUT; seed++) {
            AdministratorStorm storm = new AdministratorStorm(seed, sabotage);
            Throwable violation = catchThrowable(storm::run);
            if (violation != null) {
                assertThat(violation).as("seed " + seed).isInstanceOf(sabotage.violation);
                System.out.println(sabotage + ": found out with seed " + seed + ": " + firstLine(violation));
                assertThatNoException()
                        .as("the same seed with today's rules")
                        .isThrownBy(new AdministratorStorm(seed, AdministratorSabotage.NONE)::run);
                return;
            }
        }
        throw new AssertionError("not found out in " + STORMS_TO_FIND_OUT + " storms: " + sabotage);
    }

    private static String firstLine(@Nullable Throwable failure) {
        return String.valueOf(failure).lines().findFirst().orElse("");
    }
}
