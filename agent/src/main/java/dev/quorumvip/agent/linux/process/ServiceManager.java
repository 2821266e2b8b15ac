package dev.quorumvip.agent.linux.process;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.Libc;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * The agent's interface to systemd. It reports readiness like sd_notify(3), with a datagram to the socket that the environment
 * names. Java cannot send datagrams to Unix sockets, so this calls the C library.
 */
public final class ServiceManager {
    private static final String SOCKET = "NOTIFY_SOCKET";
    private static final byte[] READY = "READY=1".getBytes(StandardCharsets.US_ASCII);

    /** The size of the path in struct sockaddr_un (unix(7)). */
    private static final int LONGEST_PATH = 108;

    /** SD_LISTEN_FDS_START. */
    private static final int FIRST_PASSED_FD = 3;

    private ServiceManager() {}

    /**
     * Reports that the agent is ready. Does nothing if no service manager waits for that.
     *
     * @throws IOException if the datagram cannot be sent
     */
    public static void ready(Map<String, String> environment) throws IOException {
        String path = environment.get(SOCKET);
        if (path == null || path.isEmpty()) {
            return;
        }
        byte[] address = address(path);
        int socket = Libc.socket(Libc.AF_UNIX, Libc.SOCK_DGRAM | Libc.SOCK_CLOEXEC, 0);
        if (socket < 0) {
            throw failure(path);
        }
        try {
            if (Libc.sendto(socket, READY, READY.length, 0, address, address.length) < 0) {
                throw failure(path);
            }
        } finally {
            Libc.close(socket);
        }
    }

    /** The descriptor of the socket with this name that systemd has passed to this process, like sd_listen_fds_with_names(3). */
    public static OptionalInt socket(String name, Map<String, String> environment) {
        int index = List.of(environment.getOrDefault("LISTEN_FDNAMES", "").split(":", -1))
                .indexOf(name);
        boolean forThisProcess = Long.toString(ProcessHandle.current().pid()).equals(environment.get("LISTEN_PID"));
        return forThisProcess && index >= 0 ? OptionalInt.of(FIRST_PASSED_FD + index) : OptionalInt.empty();
    }

    /** A name that starts with @ is not a file. In the kernel's form, it starts with a zero byte instead. */
    private static byte[] address(String path) throws IOException {
        byte[] name = path.getBytes(StandardCharsets.UTF_8);
        if (name.length > LONGEST_PATH) {
            throw new IOException(SOCKET + " is too long: " + path);
        }
        if (name[0] == '@') {
            name[0] = 0;
        }
        return ByteBuffer.allocate(Short.BYTES + name.length)
                .order(ByteOrder.nativeOrder())
                .putShort((short) Libc.AF_UNIX)
                .put(name)
                .array();
    }

    private static IOException failure(String path) {
        return new IOException(SOCKET + " " + path + ": " + Errno.describe(Libc.errno()));
    }
}
