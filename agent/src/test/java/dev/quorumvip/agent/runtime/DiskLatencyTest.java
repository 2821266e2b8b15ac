package dev.quorumvip.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DiskLatencyTest {
    private long now;
    private final DiskLatency disk = new DiskLatency(() -> now);

    @Test
    void dividesAWriteByItsSyncs() {
        disk.measure(2, () -> pass(600));

        assertThat(disk.latest()).hasMillis(300);
        assertThat(disk.pending()).isZero();
    }

    @Test
    void oneSlowWriteIsNotSustained() {
        disk.measure(1, () -> pass(2));
        disk.measure(1, () -> pass(900));
        assertThat(disk.sustained()).hasMillis(2);

        disk.measure(1, () -> pass(800));
        assertThat(disk.sustained()).hasMillis(800);
    }

    @Test
    void knowsOfTheOldestUnfinishedWrite() {
        DiskLatency.Write hanging = disk.begin(1);
        pass(5_000);
        disk.measure(1, () -> pass(1));
        assertThat(disk.pending()).hasMillis(5_001);

        hanging.end();
        assertThat(disk.pending()).isZero();
    }

    @Test
    void ignoresAWriteThatFails() {
        disk.measure(1, () -> pass(300));

        assertThatThrownBy(() -> disk.measure(1, () -> {
                    throw new IOException("no space");
                }))
                .isInstanceOf(IOException.class);

        assertThat(disk.latest()).hasMillis(300);
        pass(1);
        assertThat(disk.pending()).isZero();
    }

    private void pass(long millis) {
        now += Duration.ofMillis(millis).toNanos();
    }
}
