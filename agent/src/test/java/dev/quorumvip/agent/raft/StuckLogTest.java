package dev.quorumvip.agent.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StuckLogTest {
    private static final int HOUR = 3_600;

    private final StuckLog log = new StuckLog();
    private long seconds;

    @Test
    void givesUpTenSecondsAfterTheClusterWentOnWithoutIt() {
        log.appliedElsewhere(8);
        log.appliedElsewhere(7); // from a node that is behind too

        assertThat(givesUpWithin(11, 7, 8)).isFalse();
        assertThat(givesUpWithin(1, 7, 8)).isTrue();
    }

    @Test
    void staysWhileNoOtherNodeGetsFurther() {
        log.appliedElsewhere(7);

        assertThat(givesUpWithin(HOUR, 7, 8)).isFalse();
    }

    @Test
    void hasItsFullTimeWhenOtherDisksComeBackFirst() {
        givesUpWithin(HOUR, 7, 8);
        log.appliedElsewhere(8);

        assertThat(givesUpWithin(10, 7, 8)).isFalse();
        assertThat(givesUpWithin(1, 7, 8)).isTrue();
    }

    @Test
    void staysWhileItCatchesUpOrHasNothingToWrite() {
        log.appliedElsewhere(100);

        for (long flushed = 1; flushed < 10; flushed++) {
            assertThat(givesUpWithin(9, flushed, 10)).isFalse();
        }
        assertThat(givesUpWithin(HOUR, 10, 10)).isFalse();
    }

    /** Looks once a second. */
    private boolean givesUpWithin(int looks, long flushIndex, long lastIndex) {
        boolean givesUp = false;
        for (int look = 0; look < looks; look++) {
            givesUp |= log.givesUp(flushIndex, lastIndex > flushIndex, TimeUnit.SECONDS.toNanos(seconds++));
        }
        return givesUp;
    }
}
