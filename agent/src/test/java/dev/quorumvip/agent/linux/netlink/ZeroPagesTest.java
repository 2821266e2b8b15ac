package dev.quorumvip.agent.linux.netlink;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class ZeroPagesTest {
    @Test
    void leavesZerosThatCanBeWrittenTo() {
        ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 20);
        for (int i = 0; i < buffer.capacity(); i++) {
            buffer.put(i, (byte) 1);
        }

        ZeroPages.release(buffer);

        byte[] content = new byte[buffer.capacity()];
        buffer.get(0, content);
        // The pages that are whole were given back, and all but 128 KiB at the ends are.
        int zeros = 0;
        for (byte b : content) {
            zeros += b == 0 ? 1 : 0;
        }
        assertThat(zeros).isBetween((1 << 20) - (1 << 17), 1 << 20);
        buffer.put(1 << 19, (byte) 7);
        assertThat(buffer.get(1 << 19)).isEqualTo((byte) 7);
    }

    @Test
    void leavesASmallBufferAlone() {
        ByteBuffer buffer = ByteBuffer.allocateDirect(100).put(7, (byte) 7);

        ZeroPages.release(buffer);

        assertThat(buffer.get(7)).isEqualTo((byte) 7);
    }
}
