package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.linux.Libc;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes TCP sockets whose packets have at most 1,280 bytes, in both directions. So they pass a tunnel or switch that drops
 * larger ones without an ICMP error (RFC 2923).
 *
 * <p>Java has no TCP_MAXSEG of tcp(7), and does not tell a socket's descriptor. This class finds it by the socket's port.
 */
public final class SmallSegments {
    private static final Logger LOG = LoggerFactory.getLogger(SmallSegments.class);

    /** 1,280 bytes, less the headers of IPv6 and TCP. */
    private static final int SEGMENT_BYTES = 1_220;

    private static final File OWN_DESCRIPTORS = new File("/proc/self/fd");

    /** Of sockaddr_in6. The port has the same offset in sockaddr_in. */
    private static final int ADDRESS_BYTES = 28;

    private static final int PORT_OFFSET = 2;

    private SmallSegments() {}

    /** A socket that is not connected yet. If a sandbox forbids the limit, it is a normal one. */
    public static SocketChannel socket() throws IOException {
        SocketChannel socket = SocketChannel.open();
        try {
            socket.bind(null);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        if (!limit(socket.socket().getLocalPort())) {
            LOG.debug("cannot limit the size of a connection's packets");
        }
        return socket;
    }

    /** A UDP socket may have the same port. The kernel refuses the option there. */
    private static boolean limit(int port) {
        byte[] value = Netlink.words(SEGMENT_BYTES);
        for (String name : Objects.requireNonNullElse(OWN_DESCRIPTORS.list(), new String[0])) {
            int fd = Integer.parseInt(name);
            if (hasPort(fd, port) && Libc.setsockopt(fd, Libc.IPPROTO_TCP, Libc.TCP_MAXSEG, value, value.length) == 0) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasPort(int fd, int port) {
        byte[] address = new byte[ADDRESS_BYTES];
        return Libc.getsockname(fd, address, new int[] {address.length}) == 0
                && ByteBuffer.wrap(address).getChar(PORT_OFFSET) == port;
    }
}
