package dev.quorumvip.agent.linux.connection;

import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.model.protocol.InternetChecksum;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * An IP packet with a TCP header and no data (RFC 9293 §3.1).
 *
 * @param connection as the sender sees it
 */
record TcpSegment(Connection connection, int flags, int sequence, int acknowledged) {
    static final int FIN = 0x01;
    static final int SYN = 0x02;
    static final int RST = 0x04;
    static final int ACK = 0x10;

    private static final int IPV4_HEADER = 20;
    private static final int IPV6_HEADER = 40;
    private static final int TCP_HEADER = 20;
    private static final int IPV4_CHECKSUM_AT = 10;
    private static final int TCP_CHECKSUM_AT = 16;
    private static final int DONT_FRAGMENT = 0x4000;
    private static final int HOP_LIMIT = 64;
    private static final int WINDOW = 1_024;

    /** Reads the headers of a packet. IPv6 extension headers are not supported. */
    static TcpSegment parse(byte[] packet) throws PacketFormatException {
        PacketReader in = new PacketReader(packet, ByteOrder.BIG_ENDIAN);
        int first = in.u8("version");
        boolean four = first >> 4 == 4;
        in.bytes(four ? 8 : 5, "IP header");
        in.expect(1, Libc.IPPROTO_TCP, "protocol");
        in.bytes(four ? 2 : 1, "IP header");
        InetAddress source = in.ip(four ? 4 : 16, "source address");
        InetAddress destination = in.ip(four ? 4 : 16, "destination address");
        in.bytes(four ? (first & 0xf) * Integer.BYTES - IPV4_HEADER : 0, "IP options");
        Connection connection = new Connection(source, in.u16("source port"), destination, in.u16("destination port"));
        int sequence = in.i32("sequence number");
        int acknowledged = in.i32("acknowledgment number");
        return new TcpSegment(connection, in.u16("data offset and flags") & 0xff, sequence, acknowledged);
    }

    boolean has(int flag) {
        return (flags & flag) != 0;
    }

    byte[] toBytes() {
        byte[] source = connection.local().getAddress();
        boolean four = source.length == 4;
        int header = four ? IPV4_HEADER : IPV6_HEADER;
        ByteBuffer out = ByteBuffer.allocate(header + TCP_HEADER);
        if (four) {
            out.putShort((short) 0x4500).putShort((short) out.capacity()).putInt(DONT_FRAGMENT);
            out.put((byte) HOP_LIMIT).put((byte) Libc.IPPROTO_TCP).putShort((short) 0);
        } else {
            out.putInt(6 << 28).putShort((short) TCP_HEADER);
            out.put((byte) Libc.IPPROTO_TCP).put((byte) HOP_LIMIT);
        }
        int addressesAt = out.position();
        out.put(source).put(connection.remote().getAddress());
        out.putShort((short) connection.localPort()).putShort((short) connection.remotePort());
        out.putInt(sequence).putInt(acknowledged);
        out.put((byte) ((TCP_HEADER / Integer.BYTES) << 4)).put((byte) flags).putShort((short) WINDOW);
        out.putShort(
                header + TCP_CHECKSUM_AT,
                InternetChecksum.of(out, addressesAt, out.capacity(), Libc.IPPROTO_TCP + TCP_HEADER));
        if (four) {
            out.putShort(IPV4_CHECKSUM_AT, InternetChecksum.of(out, 0, header, 0));
        }
        return out.array();
    }
}
