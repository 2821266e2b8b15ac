package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.api.IpText;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The key of an element of a set.
 *
 * @param octets never changed, nor its position, which is 0
 * @param endsInterval in a set of intervals: whether it is the first address that is not in the interval before
 */
record Key(ByteBuffer octets, boolean endsInterval) {
    static Key of(InetAddress ip) {
        return new Key(ByteBuffer.wrap(ip.getAddress()), false);
    }

    /** An address and a port, each filled up to a multiple of four octets. */
    static Key of(InetAddress ip, int port) {
        byte[] address = ip.getAddress();
        ByteBuffer octets = ByteBuffer.allocate(address.length + Integer.BYTES);
        return new Key(octets.put(0, address).putShort(address.length, (short) port), false);
    }

    static Key ofOctets(byte... octets) {
        return new Key(ByteBuffer.wrap(octets.clone()), false);
    }

    static Key of(int number) {
        return new Key(ByteBuffer.allocate(Integer.BYTES).putInt(0, number), false);
    }

    /** An Ethernet type, as {@code meta protocol} gives it. */
    static Key ofProtocol(int etherType) {
        return new Key(ByteBuffer.allocate(Short.BYTES).putShort(0, (short) etherType), false);
    }

    /** In a set of intervals: the first address that is not in the interval before. */
    static Key behind(byte[] address) {
        return new Key(ByteBuffer.wrap(address.clone()), true);
    }

    byte[] bytes() {
        byte[] copy = new byte[octets.remaining()];
        octets.get(0, copy);
        return copy;
    }

    /** For messages: the address, and the port if there is one. Empty if the key has another length. */
    Optional<String> asAddress() {
        int length = octets.remaining() < 16 ? Math.min(4, octets.remaining()) : 16;
        try {
            String ip = IpText.of(InetAddress.getByAddress(Arrays.copyOf(bytes(), length)));
            return Optional.of(length == octets.remaining() ? ip : ip + " port " + (octets.getShort(length) & 0xffff));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return HexFormat.ofDelimiter(":").formatHex(bytes());
    }
}
