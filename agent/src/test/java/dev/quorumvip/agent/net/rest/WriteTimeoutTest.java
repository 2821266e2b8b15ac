package dev.quorumvip.agent.net.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class WriteTimeoutTest {
    private static final Duration LIMIT = Duration.ofMillis(100);

    private final WriteTimeout timeout = new WriteTimeout(LIMIT);

    @AfterEach
    void close() {
        timeout.close();
    }

    @Test
    void doesNothingToAWriteInTime() throws Exception {
        for (int i = 0; i < 1_000; i++) {
            long begun = System.nanoTime();
            try {
                timeout.within(() -> {});
            } catch (IOException late) {
                // This thread had no processor for so long.
                assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThanOrEqualTo(LIMIT);
            }
        }
        Thread.sleep(LIMIT.multipliedBy(2));
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void interruptsAWriteThatNobodyReads() throws Exception {
        try (ServerSocketChannel listening =
                        ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                SocketChannel writer = SocketChannel.open(listening.getLocalAddress());
                SocketChannel reader = listening.accept()) {
            assertThatExceptionOfType(ClosedByInterruptException.class)
                    .isThrownBy(() -> timeout.within(() -> {
                        while (true) {
                            writer.write(ByteBuffer.allocate(1 << 16));
                        }
                    }));
            assertThat(writer.isOpen()).isFalse();
            assertThat(reader.isOpen()).isTrue();
        }
        assertThat(Thread.interrupted()).as("the interrupt is cleared").isFalse();
    }

    @Test
    void failsAWriteThatIgnoresTheInterrupt() {
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> timeout.within(() -> {
                    try {
                        Thread.sleep(10_000);
                    } catch (InterruptedException e) {
                        // It returns normally.
                    }
                }))
                .withMessage("the client did not read the answer in time");
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void passesOnWhatAWriteThrows() {
        assertThatExceptionOfType(InterruptedIOException.class)
                .isThrownBy(() -> timeout.within(() -> {
                    throw new InterruptedIOException("another reason");
                }));
    }
}
