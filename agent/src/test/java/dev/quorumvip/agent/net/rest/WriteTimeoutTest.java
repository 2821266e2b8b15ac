package dev.quorumvip.agent.net.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class WriteTimeoutTest {
    private static final Duration LIMIT = Duration.ofMillis(100);

    private final WriteTimeout timeout = new WriteTimeout(LIMIT);

    @AfterEach
    void close() {
        timeout.close();
    }

    @Test
    void doesNothingToAWriteInTime() throws Exception {
        try (WriteTimeout patient = new WriteTimeout(Duration.ofDays(1))) {
            patient.within(() -> {});
        }
        assertThat(Thread.interrupted()).isFalse();
    }

    /** Deadlines pass in order, so the first write's has passed when the second write is interrupted. */
    @Test
    void doesNotInterruptAThreadAfterItsWrite() throws Exception {
        assertThatIllegalStateException()
                .isThrownBy(() -> timeout.within(() -> {
                    throw new IllegalStateException("the write ends at once");
                }));

        CompletableFuture.runAsync(this::failsAWriteThatIgnoresTheInterrupt).get();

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
                        Thread.sleep(Long.MAX_VALUE);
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
