package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.linux.netlink.Netlink;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.nftables.PacketPath.Route;
import dev.quorumvip.agent.model.finding.FenceFault;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Sends commands by each {@link Route}. No call takes the nftables lock or the RTNL. Not thread-safe. */
final class CommandSockets implements AutoCloseable {
    // ipv6(7), netdevice(7)
    private static final int IPPROTO_IPV6 = 41;
    private static final int IPV6_FREEBIND = 78;
    private static final long SIOCGIFNAME = 0x8910;
    private static final long SIOCGIFFLAGS = 0x8913;
    private static final int IFREQ_LENGTH = 40;
    private static final int IFREQ_VALUE_AT = 16;
    private static final int IFF_UP = 0x1;
    private static final int IFF_NOARP = 0x80;

    /** Only selects a route, and every interface with IPv6 has one for multicast. The packet keeps its own header. */
    private static final byte[] ANY_INTERFACE = socketAddress(InetAddress.ofLiteral("ff01::1"));

    private final int packets;

    /** Negative if the kernel has no IPv6. */
    private final int ipv6;

    /** Whether the last IPv6 command for the output hook found no route. */
    private boolean withoutIpv6;

    private boolean closed;

    /** Opens the sockets in the network namespace of the calling thread. */
    CommandSockets() throws NetlinkException {
        // With these protocols, the sockets receive nothing.
        packets = Libc.socket(Libc.AF_PACKET, Libc.SOCK_DGRAM | Libc.SOCK_CLOEXEC, 0);
        if (packets < 0) {
            throw new NetlinkException(Libc.errno(), "open a packet socket");
        }
        ipv6 = Libc.socket(Libc.AF_INET6, Libc.SOCK_RAW | Libc.SOCK_CLOEXEC, Libc.IPPROTO_RAW);
        if (ipv6 >= 0) {
            // Without a source of its own, the socket needs an interface with a usable address.
            byte[] source = socketAddress(InetAddress.ofLiteral("100::1"));
            Libc.setsockopt(ipv6, IPPROTO_IPV6, IPV6_FREEBIND, Netlink.words(1), Integer.BYTES);
            Libc.bind(ipv6, source, source.length);
        }
    }

    void send(GateCommand command, Route route) {
        if (closed) {
            return;
        }
        byte[] packet = command.toBytes();
        byte[] to = route == Route.OUTPUT ? ANY_INTERFACE : onLoopback(command.family());
        long sent = Libc.sendto(
                route == Route.OUTPUT ? ipv6 : packets, packet, packet.length, Libc.MSG_DONTWAIT, to, to.length);
        if (route == Route.OUTPUT) {
            // A rule that drops the packet causes EPERM.
            withoutIpv6 = sent < 0 && Libc.errno() != Errno.EPERM;
        }
    }

    /** See {@link PacketPath#diagnose}. */
    FenceFault diagnose(PacketFamily family) {
        if (family == PacketFamily.IPV6 && withoutIpv6) {
            return FenceFault.IPV6_DISABLED;
        }
        ByteBuffer request = ByteBuffer.allocate(IFREQ_LENGTH)
                .order(ByteOrder.nativeOrder())
                .putInt(IFREQ_VALUE_AT, CommandChain.LOOPBACK);
        if (closed
                || Libc.ioctl(packets, SIOCGIFNAME, request.array()) < 0
                || Libc.ioctl(packets, SIOCGIFFLAGS, request.array()) < 0) {
            return FenceFault.FILTERED;
        }
        int flags = request.getShort(IFREQ_VALUE_AT);
        if ((flags & IFF_UP) == 0) {
            return FenceFault.LOOPBACK_DOWN;
        }
        return family == PacketFamily.ARP && (flags & IFF_NOARP) != 0
                ? FenceFault.LOOPBACK_WITHOUT_ARP
                : FenceFault.FILTERED;
    }

    /** A link-layer broadcast, which the kernel neither forwards nor quotes in ICMP if the rules are missing. */
    private static byte[] onLoopback(PacketFamily family) {
        return ByteBuffer.allocate(20) // struct sockaddr_ll
                .putShort(2, (short) family.etherType())
                .order(ByteOrder.nativeOrder())
                .putShort(0, (short) Libc.AF_PACKET)
                .putInt(4, CommandChain.LOOPBACK)
                .put(11, (byte) 6)
                .putLong(12, -1)
                .array();
    }

    private static byte[] socketAddress(InetAddress ip) {
        return ByteBuffer.allocate(28) // struct sockaddr_in6
                .order(ByteOrder.nativeOrder())
                .putShort(0, (short) Libc.AF_INET6)
                .put(8, ip.getAddress())
                .array();
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            Libc.close(packets);
            if (ipv6 >= 0) {
                Libc.close(ipv6);
            }
        }
    }
}
