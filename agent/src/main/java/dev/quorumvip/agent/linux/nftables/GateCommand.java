package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.model.protocol.InternetChecksum;
import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * A packet that the agent sends to its own {@link CommandChain}. Set keys are carried in the address fields, because nft(8)
 * cannot load a saved rule that takes a key from raw payload.
 *
 * @param secret random, and known only to the agent and its rules
 * @param permit the number of the permit that the command adds or needs, as the source address
 * @param millis the timeout, for the verbs that have one
 * @param subject the address that the command applies to, as the destination
 */
record GateCommand(PacketFamily family, UUID secret, Verb verb, Key permit, int millis, Key subject) {
    /** The offset after the longest of the three headers. */
    static final int SECRET_AT = 40;

    static final int VERB_AT = 56;
    static final int MILLIS_AT = 60;
    private static final int LENGTH = 64;

    /** RFC 3692 §2.1: for experiments. Only a raw socket can send it. */
    private static final byte IP_PROTOCOL = (byte) 253;

    /** RFC 5494 §3: OP_EXP1. */
    private static final byte ARP_OPERATION = 24;

    enum Verb {
        PERMIT(FenceTable.PERMITS),
        BEGIN(FenceTable.LEASE),
        EXTEND(FenceTable.LEASE),
        GUARD(FenceTable.GUARDED),
        UNGUARD(FenceTable.GUARDED),
        GRANT(FenceTable.GRANTED),
        REVOKE(FenceTable.GRANTED),
        FENCE(FenceTable.FENCED);

        private final String set;

        Verb(String set) {
            this.set = set;
        }

        /** The set that this verb changes. */
        String set() {
            return set;
        }

        boolean deletes() {
            return this == UNGUARD || this == REVOKE;
        }

        /** The verb's wire code. Only the process that wrote the rules uses it. */
        @SuppressWarnings("EnumOrdinal")
        int code() {
            return ordinal() + 1;
        }
    }

    /** A value in the network header that marks a command. An unprivileged process cannot send it. */
    record Marker(int offset, Key value) {}

    static Marker marker(PacketFamily family) {
        return switch (family) {
            case ARP -> new Marker(6, Key.ofOctets((byte) 0, ARP_OPERATION));
            case IPV4 -> new Marker(9, Key.ofOctets(IP_PROTOCOL));
            case IPV6 -> new Marker(6, Key.ofOctets(IP_PROTOCOL));
        };
    }

    /** An address of 127.0.0.0/8 or 100::/64 (RFC 6666), which no machine answers. */
    static Key permit(PacketFamily family, int number) {
        ByteBuffer address = ByteBuffer.allocate(family.addressLength());
        address.putInt(family.addressLength() - Integer.BYTES, number);
        return new Key(address.put(0, (byte) (family == PacketFamily.IPV6 ? 1 : 127)), false);
    }

    /** The subject of a command that applies to no address. */
    static Key nobody(PacketFamily family) {
        return new Key(ByteBuffer.allocate(family.addressLength()), false);
    }

    /** For ARP, the target's protocol address (RFC 826). */
    static int subjectOffset(PacketFamily family) {
        return family == PacketFamily.ARP ? 24 : family.destinationOffset();
    }

    /** Encodes the packet, with only the header fields that the kernel validates before the first hook. */
    byte[] toBytes() {
        ByteBuffer packet = ByteBuffer.allocate(LENGTH);
        switch (family) {
            case ARP ->
                packet.putShort((short) 1)
                        .putShort((short) Nft.ETH_P_IP)
                        .put((byte) 6)
                        .put((byte) 4);
            case IPV4 -> packet.put(0, (byte) 0x45).putShort(2, (short) LENGTH);
            case IPV6 -> packet.put(0, (byte) 0x60).putShort(4, (short) (LENGTH - SECRET_AT));
        }
        Marker marker = marker(family);
        packet.put(marker.offset(), marker.value().bytes())
                .put(family.sourceOffset(), permit.bytes())
                .put(subjectOffset(family), subject.bytes())
                .put(SECRET_AT, bytes(secret))
                .putInt(VERB_AT, verb.code())
                .putInt(MILLIS_AT, millis);
        if (family == PacketFamily.IPV4) {
            packet.putShort(10, InternetChecksum.of(packet, 0, 20, 0));
        }
        return packet.array();
    }

    static byte[] bytes(UUID secret) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(secret.getMostSignificantBits())
                .putLong(secret.getLeastSignificantBits())
                .array();
    }
}
