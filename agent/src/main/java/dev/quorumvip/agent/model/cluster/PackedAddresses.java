package dev.quorumvip.agent.model.cluster;

import java.io.ByteArrayOutputStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The form in datagrams of a virtual IP's addresses if it has more than {@link #MOST_UNPACKED}. A grant
 * travels in one datagram, which 64 whole IPv6 addresses would not fit.
 *
 * <p>Each address is its length (4 or 16), its content, and its prefix length. The content of an IPv6 address is one byte with a
 * bit for each 16-bit group that differs from the previous IPv6 address, or from {@code ::}, and then those groups.
 */
public final class PackedAddresses {
    /** The most addresses that a datagram lists in the plain form. */
    public static final int MOST_UNPACKED = 8;

    /** What is left in a datagram beside eight IPv6 voters and the longest names. Any 64 addresses of one /64 fit. */
    public static final int MOST_BYTES = 720;

    private static final int IPV4_BYTES = 4;
    private static final int IPV6_BYTES = 16;

    private PackedAddresses() {}

    public static byte[] pack(List<VipAddress> addresses) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        byte[] previous = new byte[IPV6_BYTES];
        for (VipAddress address : addresses) {
            byte[] ip = address.ip().getAddress();
            out.write(ip.length);
            if (address.ip() instanceof Inet6Address) {
                ByteArrayOutputStream groups = new ByteArrayOutputStream();
                int differing = 0;
                for (int at = 0; at < IPV6_BYTES; at += 2) {
                    if (!Arrays.equals(ip, at, at + 2, previous, at, at + 2)) {
                        differing |= 1 << (at / 2);
                        groups.write(ip, at, 2);
                    }
                }
                out.write(differing);
                out.writeBytes(groups.toByteArray());
                previous = ip;
            } else {
                out.writeBytes(ip);
            }
            out.write(address.prefixLength());
        }
        return out.toByteArray();
    }

    /**
     * Reads so many addresses, and leaves the buffer behind them.
     *
     * @throws IllegalArgumentException if {@link #pack} would not have written these bytes
     */
    public static List<VipAddress> unpack(ByteBuffer in, int count) {
        int start = in.position();
        List<VipAddress> addresses = new ArrayList<>();
        byte[] ipv6 = new byte[IPV6_BYTES];
        try {
            for (int i = 0; i < count; i++) {
                byte[] ip = in.get() == IPV6_BYTES ? ipv6 : new byte[IPV4_BYTES];
                int differing = ip.length == IPV6_BYTES ? in.get() : -1;
                for (int at = 0; at < ip.length; at += 2) {
                    if ((differing & (1 << (at / 2))) != 0) {
                        in.get(ip, at, 2);
                    }
                }
                addresses.add(new VipAddress(InetAddress.getByAddress(ip.clone()), Byte.toUnsignedInt(in.get())));
            }
        } catch (BufferUnderflowException | UnknownHostException e) {
            throw new IllegalArgumentException("the VIP's encoded address list is truncated", e);
        }
        if (!in.slice(start, in.position() - start).equals(ByteBuffer.wrap(pack(addresses)))) {
            throw new IllegalArgumentException("the VIP's address list has a non-canonical encoding");
        }
        return addresses;
    }
}
