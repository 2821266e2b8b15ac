package dev.quorumvip.agent.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class LogFillTest {
    /** A new release of Ratis may have another one, and then an agent takes 1 MiB more. */
    @Test
    void hasOnlyZeros() {
        ByteBuffer fill = LogFill.buffer().orElseThrow().duplicate();

        assertThat(fill.isDirect()).isTrue();
        assertThat(fill.capacity()).isEqualTo(1 << 20);
        assertThat(fill.remaining()).isEqualTo(fill.capacity());
        byte[] content = new byte[fill.remaining()];
        fill.get(content);
        assertThat(content).containsOnly(0);
    }
}
