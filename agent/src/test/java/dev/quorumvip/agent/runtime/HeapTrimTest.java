package dev.quorumvip.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapTrimTest {
    private long live;
    private long garbage;
    private int collections;
    private final HeapTrim trim = new HeapTrim(() -> (live + garbage) << 20, () -> {
        garbage = 0;
        collections++;
    });

    @ParameterizedTest
    @CsvSource({"12, 32, 47", "40, 80, 25"})
    void collectsRarelyAndKeepsTheHeapNearItsLiveData(long liveMebibytes, long most, int expected) {
        live = liveMebibytes;
        for (int i = 0; i < 1_000; i++) {
            garbage++;
            trim.run();
            assertThat(live + garbage).isLessThanOrEqualTo(most);
        }
        assertThat(collections).isEqualTo(expected);
    }
}
