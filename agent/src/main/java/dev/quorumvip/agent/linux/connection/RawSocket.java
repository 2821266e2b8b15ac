package dev.quorumvip.agent.linux.connection;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.linux.netlink.Netlink;
import dev.quorumvip.agent.linux.netlink.SocketFilter;
import dev.quorumvip.agent.model.cluster.MacAddress;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;

/** A socket for whole IP packets: raw(7) or packet(7). Needs CAP_NET_RAW. A packet that cannot be sent counts as lost. */
final class RawSocket implements AutoCloseable {
    private static final int ETH_P_ALL = 0x0003;
    private static final int ETH_P_IP = 0x0800;
    private static final int ETH_P_IPV6 = 0x86dd;

    /** SKF_AD_OFF + SKF_AD_PROTOCOL: loading from here gives the EtherType. */
    private static final int ETHERTYPE = -0x1000;

    /** Packets for unreachable neighbors occupy the send buffer for seconds. */
    private static final int BUFFER_BYTES = 8 << 20;

    /** A longer filter could exceed net.core.optmem_max. */
    private static final int MOST_FILTERED = 500;

    private static final int HEADERS_LENGTH = 80;

    private final int fd;

    private RawSocket(int domain, int type, int protocol) throws IOException {
        fd = Libc.socket(domain, type | Libc.SOCK_CLOEXEC, protocol);
        if (fd < 0) {
            throw new IOException("cannot open a raw socket: " + Errno.describe(Libc.errno()));
        }
        set(Libc.SO_SNDBUFFORCE, Netlink.words(BUFFER_BYTES));
    }

    /** Sends through the routing table and netfilter, in the family of {@code like}. */
    static RawSocket routed(InetAddress like) throws IOException {
        return new RawSocket(
                like instanceof Inet4Address ? Libc.AF_INET : Libc.AF_INET6, Libc.SOCK_RAW, Libc.IPPROTO_RAW);
    }

    /**
     * Receives TCP packets from these addresses on all interfaces, before netfilter, and sends to neighbors directly.
     *
     * @param sources of one family. Packets from others may be received too
     * @param patience how long {@link #receive} waits
     */
    static RawSocket tapping(Collection<InetAddress> sources, Duration patience) throws IOException {
        return tapping(filter(sources), patience);
    }

    /** Like {@link #tapping}, for ICMP redirects (RFC 792, RFC 4861 §4.5). Do not wait for them in {@link #receive}. */
    static RawSocket tappingRedirects() throws IOException {
        SocketFilter redirects = new SocketFilter()
                .append(icmp(ETH_P_IP, 9, 1, 20, 5))
                .append(icmp(ETH_P_IPV6, 6, 58, 40, 137))
                .drop();
        return tapping(redirects, Duration.ZERO);
    }

    /** Passes the ICMP messages of one type, and goes on with the next instruction for other packets. */
    private static SocketFilter icmp(int etherType, int protocolAt, int protocol, int typeAt, int type) {
        return new SocketFilter()
                .then(SocketFilter.A_IS_HALF_WORD_AT_K, ETHERTYPE)
                .ifEqual(etherType, 0, 5)
                .then(SocketFilter.A_IS_BYTE_AT_K, protocolAt)
                .ifEqual(protocol, 0, 3)
                .then(SocketFilter.A_IS_BYTE_AT_K, typeAt)
                .ifEqual(type, 0, 1)
                .pass();
    }

    private static RawSocket tapping(SocketFilter filter, Duration patience) throws IOException {
        // With protocol 0 it receives nothing until it has its filter and is bound.
        RawSocket socket = new RawSocket(Libc.AF_PACKET, Libc.SOCK_DGRAM, 0);
        socket.set(Libc.SO_RCVBUFFORCE, Netlink.words(BUFFER_BYTES));
        byte[] everywhere = linkAddress(ETH_P_ALL, 0, MacAddress.ZERO);
        if (!socket.set(Libc.SO_RCVTIMEO, Netlink.timeval(patience))
                || !filter.attachTo(socket.fd)
                || Libc.bind(socket.fd, everywhere, everywhere.length) < 0) {
            int errno = Libc.errno();
            socket.close();
            throw new IOException("cannot set up a packet socket: " + Errno.describe(errno));
        }
        return socket;
    }

    private static SocketFilter filter(Collection<InetAddress> sources) {
        InetAddress any = sources.iterator().next();
        boolean four = any instanceof Inet4Address;
        SocketFilter filter = new SocketFilter()
                .then(SocketFilter.A_IS_HALF_WORD_AT_K, ETHERTYPE)
                .ifEqual(etherType(any), 1, 0)
                .drop()
                .then(SocketFilter.A_IS_BYTE_AT_K, four ? 9 : 6) // protocol, next header
                .ifEqual(Libc.IPPROTO_TCP, 1, 0)
                .drop();
        if (sources.size() > MOST_FILTERED) {
            return filter.pass();
        }
        return filter.then(SocketFilter.A_IS_WORD_AT_K, four ? 12 : 20) // the last word of the source address
                .passOnly(sources);
    }

    /** Makes routing rules for this source apply. False if the address is not on this machine. */
    boolean bind(InetAddress source, int interfaceIndex) {
        byte[] address = ipAddress(source, interfaceIndex);
        return Libc.bind(fd, address, address.length) == 0;
    }

    /** @param interfaceIndex counts only for a link-local destination */
    void route(TcpSegment segment, int interfaceIndex) {
        send(segment, ipAddress(segment.connection().remote(), interfaceIndex));
    }

    void sendTo(TcpSegment segment, int interfaceIndex, MacAddress neighbor) {
        send(segment, linkAddress(etherType(segment.connection().remote()), interfaceIndex, neighbor));
    }

    private void send(TcpSegment segment, byte[] address) {
        byte[] packet = segment.toBytes();
        Libc.sendto(fd, packet, packet.length, Libc.MSG_DONTWAIT, address, address.length);
    }

    /** The start of the next packet; empty if none has come. */
    Optional<byte[]> receive(boolean wait) {
        byte[] buffer = new byte[HEADERS_LENGTH];
        long length = Libc.recv(fd, buffer, buffer.length, wait ? 0 : Libc.MSG_DONTWAIT);
        return length < 0 ? Optional.empty() : Optional.of(Arrays.copyOf(buffer, (int) length));
    }

    @Override
    public void close() {
        Libc.close(fd);
    }

    private boolean set(int option, byte[] value) {
        return Libc.setsockopt(fd, Libc.SOL_SOCKET, option, value, value.length) == 0;
    }

    private static int etherType(InetAddress ip) {
        return ip instanceof Inet4Address ? ETH_P_IP : ETH_P_IPV6;
    }

    /** {@code struct sockaddr_in} or {@code sockaddr_in6}, without a port. */
    private static byte[] ipAddress(InetAddress ip, int interfaceIndex) {
        if (ip instanceof Inet4Address) {
            return nativeBuffer(16)
                    .putShort((short) Libc.AF_INET)
                    .put(4, ip.getAddress())
                    .array();
        }
        return nativeBuffer(28)
                .putShort((short) Libc.AF_INET6)
                .put(8, ip.getAddress())
                .putInt(24, interfaceIndex)
                .array();
    }

    /** {@code struct sockaddr_ll}. */
    private static byte[] linkAddress(int etherType, int interfaceIndex, MacAddress mac) {
        return nativeBuffer(20)
                .putShort((short) Libc.AF_PACKET)
                .put((byte) (etherType >> Byte.SIZE))
                .put((byte) etherType)
                .putInt(interfaceIndex)
                .put(11, (byte) MacAddress.LENGTH)
                .put(12, mac.toBytes())
                .array();
    }

    private static ByteBuffer nativeBuffer(int length) {
        return ByteBuffer.allocate(length).order(ByteOrder.nativeOrder());
    }
}
