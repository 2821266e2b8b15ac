package dev.quorumvip.agent.linux.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.jna.Memory;
import dev.quorumvip.agent.linux.Libc;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceManagerTest {
    private final Path directory;

    ServiceManagerTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void findsASocketByNameOnlyIfItWasPassedToThisProcess() {
        String pid = Long.toString(ProcessHandle.current().pid());
        Map<String, String> passed = Map.of("LISTEN_PID", pid, "LISTEN_FDNAMES", "other:fence");
        assertThat(ServiceManager.socket("fence", passed)).hasValue(4);
        assertThat(ServiceManager.socket("third", passed)).isEmpty();
        assertThat(ServiceManager.socket("fence", Map.of("LISTEN_PID", pid + "0", "LISTEN_FDNAMES", "fence")))
                .isEmpty();
        assertThat(ServiceManager.socket("fence", Map.of())).isEmpty();
    }

    @Test
    void reportsThatTheServiceIsReady() throws IOException {
        Path socket = directory.resolve("notify");
        assertThat(heard(socket.toString(), socket.toString())).isEqualTo("READY=1");
    }

    @Test
    void supportsAbstractSockets() throws IOException {
        String name = "quorumvip-test-" + ProcessHandle.current().pid();
        assertThat(heard("\0" + name, "@" + name)).isEqualTo("READY=1");
    }

    @Test
    void doesNothingWithoutASocket() throws IOException {
        ServiceManager.ready(Map.of());
        ServiceManager.ready(Map.of("NOTIFY_SOCKET", ""));
    }

    @Test
    void namesASocketThatCannotBeReached() {
        assertThatIOException()
                .isThrownBy(() -> ServiceManager.ready(Map.of("NOTIFY_SOCKET", directory + "/none")))
                .withMessageContaining(directory + "/none");
    }

    /** What arrives at a datagram socket of that name, of a service that was told of it as {@code said}. */
    private static String heard(String name, String said) throws IOException {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        byte[] address = ByteBuffer.allocate(Short.BYTES + bytes.length)
                .order(ByteOrder.nativeOrder())
                .putShort((short) Libc.AF_UNIX)
                .put(bytes)
                .array();
        int socket = Libc.socket(Libc.AF_UNIX, Libc.SOCK_DGRAM, 0);
        try (Memory buffer = new Memory(64)) {
            assertThat(Libc.bind(socket, address, address.length)).isZero();
            ServiceManager.ready(Map.of("NOTIFY_SOCKET", said));
            long length =
                    Libc.recvfrom(socket, buffer, buffer.size(), Libc.MSG_DONTWAIT, new byte[128], new int[] {128});
            return new String(buffer.getByteArray(0, (int) length), StandardCharsets.US_ASCII);
        } finally {
            Libc.close(socket);
        }
    }
}
