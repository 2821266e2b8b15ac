package dev.quorumvip.agent.model.protocol;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.PackedAddresses;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.protocol.Message.Abilities;
import dev.quorumvip.agent.model.protocol.Message.AcceptedFounder;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.Ballot;
import dev.quorumvip.agent.model.protocol.Message.Claimant;
import dev.quorumvip.agent.model.protocol.Message.Founder;
import dev.quorumvip.agent.model.protocol.Message.GivenBack;
import dev.quorumvip.agent.model.protocol.Message.Holding;
import dev.quorumvip.agent.model.protocol.Message.Inability;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.model.protocol.Message.Knowledge;
import dev.quorumvip.agent.model.protocol.Message.Stray;
import dev.quorumvip.agent.model.protocol.Message.Timing;
import dev.quorumvip.api.Finding;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Reads the fields of messages from bytes of unknown origin. It is the counterpart of {@link FieldWriter} and accepts
 * only bytes that the writer would make of the same value.
 *
 * <p>Values check themselves. One that is invalid throws {@link IllegalArgumentException}.
 */
final class FieldReader {
    /** Reads one value and continues after it. */
    @FunctionalInterface
    interface Field<T> {
        T read() throws PacketFormatException;
    }

    private final ByteBuffer in;
    private int lastField;

    FieldReader(byte[] bytes) {
        this.in = ByteBuffer.wrap(bytes);
    }

    int offset() {
        return in.position();
    }

    /** Where the field that was read last begins. */
    int lastField() {
        return lastField;
    }

    /** Whether nothing follows. */
    boolean atEnd() {
        return in.remaining() == 0;
    }

    /** Nothing may follow. */
    void end() throws PacketFormatException {
        if (in.hasRemaining()) {
            throw new PacketFormatException(in.remaining() + " bytes too many", offset());
        }
    }

    private void need(int bytes, String what) throws PacketFormatException {
        if (in.remaining() < bytes) {
            throw new PacketFormatException(what + " is cut off", offset());
        }
        lastField = offset();
    }

    int u8(String what) throws PacketFormatException {
        need(Byte.BYTES, what);
        return in.get() & 0xff;
    }

    int atLeastOne(String what) throws PacketFormatException {
        int value = u8(what);
        if (value == 0) {
            throw new PacketFormatException(what + " is 0", lastField);
        }
        return value;
    }

    int u16(String what) throws PacketFormatException {
        need(Short.BYTES, what);
        return in.getShort() & 0xffff;
    }

    byte[] bytes(int length, String what) throws PacketFormatException {
        need(length, what);
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    long i64(String what) throws PacketFormatException {
        need(Long.BYTES, what);
        return in.getLong();
    }

    boolean flag(String what) throws PacketFormatException {
        int value = u8(what);
        if (value > 1) {
            throw new PacketFormatException(what + " flag is " + value, lastField);
        }
        return value == 1;
    }

    <E extends Enum<E>> E code(WireCodes<E> codes) throws PacketFormatException {
        return codes.valueOf(u8(codes.what()), lastField);
    }

    UUID uuid(String what) throws PacketFormatException {
        need(2 * Long.BYTES, what);
        return new UUID(in.getLong(), in.getLong());
    }

    NodeId node(String what) throws PacketFormatException {
        return new NodeId(i64(what));
    }

    SessionId session() throws PacketFormatException {
        return new SessionId(node("session node"), i64("session epoch"));
    }

    FeatureLevel level() throws PacketFormatException {
        return new FeatureLevel(atLeastOne("feature level"));
    }

    VoterSetVersion version() throws PacketFormatException {
        return new VoterSetVersion(i64("voter set version"));
    }

    Duration duration(String what) throws PacketFormatException {
        long nanos = i64(what);
        if (nanos < 0) {
            throw new PacketFormatException(what + " is negative", lastField);
        }
        return Duration.ofNanos(nanos);
    }

    String name(String what) throws PacketFormatException {
        return utf8(u8("length of " + what), what);
    }

    Finding finding() throws PacketFormatException {
        return new Finding(
                code(WireCodes.SEVERITY),
                name("code"),
                "",
                list("VIPs", () -> name("VIP name")),
                text(Message.Findings.LONGEST_TEXT, "cause"),
                text(Message.Findings.LONGEST_TEXT, "next step"));
    }

    String text(int maxBytes, String what) throws PacketFormatException {
        int length = u16("length of " + what);
        if (length > maxBytes) {
            throw new PacketFormatException(
                    "the field '" + what + "' has " + length + " bytes, but the maximum is " + maxBytes, lastField);
        }
        return utf8(length, what);
    }

    private String utf8(int length, String what) throws PacketFormatException {
        byte[] encoded = bytes(length, what);
        String text = new String(encoded, StandardCharsets.UTF_8);
        // Invalid bytes have become U+FFFD.
        if (!Arrays.equals(text.getBytes(StandardCharsets.UTF_8), encoded)) {
            throw new PacketFormatException(what + " is not UTF-8", lastField);
        }
        return text;
    }

    InetAddress ip(String what) throws PacketFormatException {
        int offset = offset();
        int length = u8("length of " + what);
        if (length != 4 && length != 16) {
            throw new PacketFormatException(what + " has " + length + " bytes", offset);
        }
        InetAddress ip = address(bytes(length, what), what, offset);
        if (ip.getAddress().length != length) {
            // Java turns ::ffff:192.0.2.1 into 192.0.2.1 (RFC 4291 §2.5.5.2); the writer never sends that form.
            throw new PacketFormatException("the field '" + what + "' holds an IPv4 address in IPv6 form", offset);
        }
        return ip;
    }

    private static InetAddress address(byte[] bytes, String what, int offset) throws PacketFormatException {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new PacketFormatException(what + " is no IP address", offset);
        }
    }

    ClusterAddress address(String what) throws PacketFormatException {
        return new ClusterAddress(ip(what), u16("port of " + what));
    }

    VipAddress vipAddress() throws PacketFormatException {
        return new VipAddress(ip("VIP address"), u8("prefix length"));
    }

    private List<VipAddress> vipAddresses() throws PacketFormatException {
        boolean packed = in.hasRemaining() && Byte.toUnsignedInt(in.get(in.position())) > PackedAddresses.MOST_UNPACKED;
        return packed ? PackedAddresses.unpack(in, u8("number of addresses")) : list("addresses", this::vipAddress);
    }

    <T> Optional<T> optional(String what, Field<T> field) throws PacketFormatException {
        return flag(what) ? Optional.of(field.read()) : Optional.empty();
    }

    /** The items are read one by one, so that a wrong count cannot allocate much memory. */
    <T> List<T> list(String what, Field<T> field) throws PacketFormatException {
        int count = u8("number of " + what);
        List<T> items = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            items.add(field.read());
        }
        return items;
    }

    VoterSet voters() throws PacketFormatException {
        VoterSetVersion version = version();
        SortedMap<NodeId, ClusterAddress> members = new TreeMap<>();
        for (int left = u8("number of voters"); left > 0; left--) {
            members.put(ascending(members), address("voter address"));
        }
        return new VoterSet(version, members);
    }

    /** Voters come in the order of their ids, each once. */
    private NodeId ascending(SortedMap<NodeId, ClusterAddress> before) throws PacketFormatException {
        NodeId voter = node("voter");
        if (!before.isEmpty() && voter.compareTo(before.lastKey()) <= 0) {
            throw new PacketFormatException("the list of voters is not sorted by ID at voter " + voter, lastField);
        }
        return voter;
    }

    GrantNumber grant() throws PacketFormatException {
        return new GrantNumber(i64("grant number"));
    }

    private long mac() throws PacketFormatException {
        return MacAddress.of(bytes(MacAddress.LENGTH, "MAC")).bits();
    }

    Holding holding() throws PacketFormatException {
        GrantNumber grant = grant();
        long mac = mac();
        int length = u8("length of interface name");
        if (length > Holding.LONGEST_INTERFACE_NAME) {
            throw new PacketFormatException("interface name has " + length + " bytes", lastField);
        }
        return new Holding(grant, mac, utf8(length, "interface name"), i64("bound since"));
    }

    GivenBack givenBack() throws PacketFormatException {
        return new GivenBack(name("VIP name"), grant(), code(WireCodes.TRANSITION_REASON));
    }

    Message.Downtime downtime() throws PacketFormatException {
        return new Message.Downtime(grant(), duration("downtime"));
    }

    Timing timing() throws PacketFormatException {
        return new Timing(grant(), duration("time to bind"), optional("announced", () -> duration("time to announce")));
    }

    AssignedVip assignedVip() throws PacketFormatException {
        String vip = name("VIP name");
        GrantNumber grant = grant();
        List<VipAddress> addresses = vipAddresses();
        InterfaceChoice choice = interfaceChoice(addresses);
        int flags = u8("revoked");
        if (flags > (FieldWriter.REVOKED | FieldWriter.AMENDED)) {
            throw new PacketFormatException("revoked flag is " + flags, lastField);
        }
        return new AssignedVip(
                vip,
                grant,
                addresses,
                choice,
                (flags & FieldWriter.REVOKED) != 0,
                optional("probe", () -> code(WireCodes.CONFLICT_POLICY)),
                (flags & FieldWriter.AMENDED) == 0 ? Optional.empty() : Optional.of(change(addresses)));
    }

    private InterfaceChoice interfaceChoice(List<VipAddress> addresses) throws PacketFormatException {
        String text = name("interface choice");
        if (!text.equals(InterfaceChoice.PerAddress.MARK)) {
            InterfaceChoice choice = InterfaceChoice.of(text);
            if (choice instanceof InterfaceChoice.PerAddress) {
                throw new PacketFormatException("the interface choice is invalid", lastField);
            }
            return choice;
        }
        InterfaceChoice others = InterfaceChoice.of(name("interface choice"));
        List<String> names = list("interfaces", () -> name("interface name"));
        Map<InetAddress, InterfaceChoice> own = new HashMap<>();
        for (VipAddress address : addresses) {
            int number = u8("interface number");
            if (number > names.size()) {
                throw new PacketFormatException("interface number is " + number, lastField);
            } else if (number > 0) {
                own.put(address.ip(), InterfaceChoice.of(names.get(number - 1)));
            }
        }
        InterfaceChoice.PerAddress each = new InterfaceChoice.PerAddress(others, own);
        if (!each.names().equals(names)) {
            throw new PacketFormatException("the list of interfaces is invalid", lastField);
        }
        return each;
    }

    private Message.Amended change(List<VipAddress> addresses) throws PacketFormatException {
        DefinitionNumber revision = new DefinitionNumber(i64("revision"));
        long mask = i64("added addresses");
        List<InetAddress> added = IntStream.range(0, Math.min(addresses.size(), Long.SIZE))
                .filter(i -> (mask >>> i & 1) != 0)
                .mapToObj(i -> addresses.get(i).ip())
                .toList();
        if (added.size() != Long.bitCount(mask) || added.size() == addresses.size()) {
            throw new PacketFormatException("the list of added addresses is invalid", lastField);
        }
        return new Message.Amended(revision, added, code(WireCodes.CONFLICT_POLICY));
    }

    Stray stray() throws PacketFormatException {
        return new Stray(vipAddress(), name("interface name"));
    }

    Message.SegmentReach segment() throws PacketFormatException {
        return new Message.SegmentReach(name("segment"), code(WireCodes.REACH));
    }

    Proof proof() throws PacketFormatException {
        return new Proof(
                code(WireCodes.DISK_STATE),
                duration("time to sync"),
                flag("gates"),
                optional("age", () -> duration("age")),
                duration("round trip limit"),
                duration("lease needed"),
                list("round trips", () -> new Proof.RoundTrip(node("voter"), duration("round trip"))));
    }

    Claimant claimant() throws PacketFormatException {
        return new Claimant(ip("claimed address"), mac(), code(WireCodes.CONFLICT_KIND));
    }

    private Inability inability() throws PacketFormatException {
        DefinitionNumber definition = new DefinitionNumber(i64("definition number"));
        InabilityReason reason = code(WireCodes.INABILITY_REASON);
        return new Inability(definition, reason, reason == InabilityReason.LOWERED ? u16("lowered by") : 0);
    }

    Abilities abilities() throws PacketFormatException {
        return new Abilities(
                uuid("cluster id"),
                session(),
                i64("sequence"),
                u8("page"),
                u8("pages"),
                i64("newest definition"),
                list("inabilities", this::inability));
    }

    Knowledge knowledge() throws PacketFormatException {
        return new Knowledge(
                node("about"),
                i64("applied index"),
                optional("leader", () -> node("leader")),
                voters(),
                code(WireCodes.MEMBER_STATE),
                i64("open epoch"),
                list("assignments", this::assignedVip));
    }

    DiskGeneration generation() throws PacketFormatException {
        return new DiskGeneration(i64("run"), i64("generation"));
    }

    Ballot ballot() throws PacketFormatException {
        return new Ballot(i64("ballot number"), node("proposer"));
    }

    Founder founder() throws PacketFormatException {
        return new Founder(node("founder"), address("founder address"), uuid("cluster id"));
    }

    AcceptedFounder accepted() throws PacketFormatException {
        return new AcceptedFounder(ballot(), founder());
    }
}
