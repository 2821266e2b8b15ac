package dev.quorumvip.agent.linux.netlink;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Drops notifications that say that an address of ours was added, or that its lifetime was extended. An agent causes two or more
 * of them a second for each address that it holds.
 *
 * <p>The kernel sends each notification in a datagram of its own. Before Linux 5.18 they have no IFA_PROTO, and all pass.
 */
final class OwnAddressFilter {
    private static final int TYPE_AT = 4; // nlmsg_type
    private static final int ATTRIBUTES_AT = NetlinkMessage.HEADER_LENGTH + 8; // after struct ifaddrmsg
    private static final int VALUE_AT = 4; // after struct nlattr

    private OwnAddressFilter() {}

    static SocketFilter program() {
        // BPF reads big-endian, and netlink writes in the machine's order.
        int newAddress = ByteBuffer.allocate(Short.BYTES)
                .order(ByteOrder.nativeOrder())
                .putShort((short) Rtnetlink.RTM_NEWADDR)
                .order(ByteOrder.BIG_ENDIAN)
                .getShort(0);
        return new SocketFilter()
                .then(SocketFilter.A_IS_HALF_WORD_AT_K, TYPE_AT)
                .ifEqual(newAddress, 0, 8)
                .then(SocketFilter.A_IS_K, ATTRIBUTES_AT)
                .then(SocketFilter.X_IS_K, Rtnetlink.IFA_PROTO)
                .then(SocketFilter.A_IS_WORD_AT_K, SocketFilter.FIND_ATTRIBUTE)
                .ifEqual(0, 4, 0)
                .then(SocketFilter.X_IS_A, 0)
                .then(SocketFilter.A_IS_BYTE_AT_X_PLUS_K, VALUE_AT)
                .ifEqual(AddressMessage.OUR_PROTOCOL, 0, 1)
                .drop()
                .pass();
    }
}
