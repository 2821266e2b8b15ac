package dev.quorumvip.agent.model.protocol;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.model.protocol.Clients.Neighbor;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * As many {@link Clients} as fit a datagram. A page stays encoded until it is needed, which saves memory on the voters.
 *
 * <p>An entry has a byte of flags, the VIP and the client's address unless they are those of the entry before, and then
 * two ports or a MAC address. An address is one byte of length and 4 or 16 bytes.
 */
public final class ClientPage {
    static final int MAX_BYTES = 1_120;

    private static final int HAS_VIP = 1;
    private static final int HAS_CLIENT = 2;
    private static final int IS_NEIGHBOR = 4;
    private static final int LONGEST_ENTRY = 1 + 2 * 17 + MacAddress.LENGTH;

    private final byte[] bytes;

    ClientPage(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Encodes clients in their order, neighbors first. Sorted lists take fewer pages. */
    public static List<ClientPage> of(Clients clients) {
        Writer writer = new Writer();
        for (Neighbor each : clients.neighbors()) {
            writer.entry(IS_NEIGHBOR, each.vip(), each.ip()).put(each.mac().toBytes());
        }
        for (Connection each : clients.connections()) {
            writer.entry(0, each.local(), each.remote())
                    .putShort((short) each.localPort())
                    .putShort((short) each.remotePort());
        }
        writer.endPage();
        return List.copyOf(writer.pages);
    }

    public Clients read() throws PacketFormatException {
        PacketReader in = new PacketReader(bytes, ByteOrder.BIG_ENDIAN);
        List<Connection> connections = new ArrayList<>();
        List<Neighbor> neighbors = new ArrayList<>();
        InetAddress vip = null;
        InetAddress client = null;
        while (in.remaining() > 0) {
            int at = in.position();
            int flags = in.u8("flags");
            vip = (flags & HAS_VIP) == 0 ? vip : ip(in);
            client = (flags & HAS_CLIENT) == 0 ? client : ip(in);
            if (vip == null || client == null || vip.getClass() != client.getClass()) {
                throw new PacketFormatException("a connection's two addresses are not both IPv4 or both IPv6", at);
            }
            if ((flags & IS_NEIGHBOR) == 0) {
                connections.add(new Connection(vip, in.u16("local port"), client, in.u16("remote port")));
            } else {
                neighbors.add(new Neighbor(vip, client, MacAddress.of(in.bytes(MacAddress.LENGTH, "MAC"))));
            }
        }
        return new Clients(connections, neighbors);
    }

    private static InetAddress ip(PacketReader in) throws PacketFormatException {
        return in.ip(in.u8("length of address"), "address");
    }

    byte[] bytes() {
        return bytes;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClientPage page && Arrays.equals(bytes, page.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return HexFormat.of().formatHex(bytes);
    }

    private static final class Writer {
        private final List<ClientPage> pages = new ArrayList<>();
        private final ByteBuffer out = ByteBuffer.allocate(MAX_BYTES);
        private @Nullable InetAddress lastVip;
        private @Nullable InetAddress lastClient;

        /** Writes the start of an entry, and leaves room for the rest. */
        ByteBuffer entry(int kind, InetAddress vip, InetAddress client) {
            if (out.remaining() < LONGEST_ENTRY) {
                endPage();
            }
            int flags = kind | (vip.equals(lastVip) ? 0 : HAS_VIP) | (client.equals(lastClient) ? 0 : HAS_CLIENT);
            out.put((byte) flags);
            if ((flags & HAS_VIP) != 0) {
                put(vip.getAddress());
            }
            if ((flags & HAS_CLIENT) != 0) {
                put(client.getAddress());
            }
            lastVip = vip;
            lastClient = client;
            return out;
        }

        private void put(byte[] address) {
            out.put((byte) address.length).put(address);
        }

        void endPage() {
            if (out.position() > 0) {
                pages.add(new ClientPage(Arrays.copyOf(out.array(), out.position())));
            }
            out.clear();
            lastVip = null;
            lastClient = null;
        }
    }
}
