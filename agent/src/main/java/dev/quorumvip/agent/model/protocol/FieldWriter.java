package dev.quorumvip.agent.model.protocol;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.PackedAddresses;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.definition.InterfaceChoice.PerAddress;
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
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Writes the fields of messages, with numbers in big endian. {@link FieldReader} is its counterpart.
 *
 * <p>Throws {@link IllegalArgumentException} for a value its field has no room for, and {@link
 * java.nio.BufferOverflowException} past the end of the buffer.
 */
final class FieldWriter {
    /** The flags of an assignment. */
    static final int REVOKED = 1;

    static final int AMENDED = 2;

    private final ByteBuffer out;

    FieldWriter(int capacity) {
        this.out = ByteBuffer.allocate(capacity);
    }

    byte[] bytes() {
        return Arrays.copyOf(out.array(), out.position());
    }

    int size() {
        return out.position();
    }

    /** Forgets what was written. */
    FieldWriter again() {
        out.clear();
        return this;
    }

    FieldWriter level(FeatureLevel level) {
        return u8(level.value(), "feature level");
    }

    FieldWriter u8(int value, String what) {
        if (value < 0 || value > 0xff) {
            throw new IllegalArgumentException(what + " " + value + " is not within 0..255");
        }
        out.put((byte) value);
        return this;
    }

    <E extends Enum<E>> FieldWriter code(WireCodes<E> codes, E value) {
        return u8(codes.codeOf(value), codes.what());
    }

    FieldWriter u16(int value) {
        out.putShort((short) value);
        return this;
    }

    FieldWriter put(byte[] bytes) {
        out.put(bytes);
        return this;
    }

    FieldWriter i64(long value) {
        out.putLong(value);
        return this;
    }

    FieldWriter flag(boolean value) {
        out.put((byte) (value ? 1 : 0));
        return this;
    }

    FieldWriter uuid(UUID value) {
        return i64(value.getMostSignificantBits()).i64(value.getLeastSignificantBits());
    }

    FieldWriter node(NodeId node) {
        return i64(node.value());
    }

    FieldWriter version(VoterSetVersion version) {
        return i64(version.value());
    }

    FieldWriter session(SessionId session) {
        return node(session.node()).i64(session.epoch());
    }

    /** In nanoseconds, 0 to 2<sup>63</sup> − 1. */
    FieldWriter duration(Duration value) {
        if (value.isNegative() || value.compareTo(Duration.ofNanos(Long.MAX_VALUE)) > 0) {
            throw new IllegalArgumentException("duration " + value + " is not within 0..2^63-1 ns");
        }
        return i64(value.toNanos());
    }

    /** One byte of length, then UTF-8. */
    FieldWriter name(String value, String what) {
        byte[] utf8 = utf8(value, what);
        return u8(utf8.length, "length of " + what).put(utf8);
    }

    FieldWriter finding(Finding finding) {
        return code(WireCodes.SEVERITY, finding.severity())
                .name(finding.code(), "code")
                .list(finding.vips(), vip -> name(vip, "VIP name"), "VIPs")
                .text(finding.cause(), Message.Findings.LONGEST_TEXT, "cause")
                .text(finding.nextStep(), Message.Findings.LONGEST_TEXT, "next step");
    }

    /** Two bytes of length, then UTF-8; what is longer than {@code maxBytes} is cut between two characters. */
    FieldWriter text(String value, int maxBytes, String what) {
        byte[] utf8 = utf8(value, what);
        int length = utf8.length;
        if (length > maxBytes) {
            length = maxBytes;
            while ((utf8[length] & 0xc0) == 0x80) { // RFC 3629 §3: 10xxxxxx continues a character
                length--;
            }
        }
        out.putShort((short) length).put(utf8, 0, length);
        return this;
    }

    private static byte[] utf8(String value, String what) {
        byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
        // Half a character has become '?'.
        if (!new String(utf8, StandardCharsets.UTF_8).equals(value)) {
            throw new IllegalArgumentException(what + " is no Unicode text");
        }
        return utf8;
    }

    /** One byte of length, 4 or 16, then the address. */
    FieldWriter ip(InetAddress ip) {
        byte[] bytes = ip.getAddress();
        return u8(bytes.length, "length of address").put(bytes);
    }

    FieldWriter address(ClusterAddress address) {
        return ip(address.ip()).u16(address.port());
    }

    FieldWriter vipAddress(VipAddress address) {
        return ip(address.ip()).u8(address.prefixLength(), "prefix length");
    }

    private FieldWriter vipAddresses(List<VipAddress> addresses) {
        if (addresses.size() <= PackedAddresses.MOST_UNPACKED) {
            return list(addresses, this::vipAddress, "addresses");
        }
        return u8(addresses.size(), "number of addresses").put(PackedAddresses.pack(addresses));
    }

    <T> FieldWriter optional(Optional<T> value, Consumer<T> field) {
        flag(value.isPresent());
        value.ifPresent(field);
        return this;
    }

    /** One byte of count, then the items. */
    <T> FieldWriter list(Collection<T> items, Consumer<T> field, String what) {
        u8(items.size(), "number of " + what);
        items.forEach(field);
        return this;
    }

    FieldWriter generation(DiskGeneration generation) {
        return i64(generation.run()).i64(generation.number());
    }

    FieldWriter voters(VoterSet voters) {
        version(voters.version()).u8(voters.members().size(), "number of voters");
        for (Map.Entry<NodeId, ClusterAddress> voter : voters.members().entrySet()) {
            node(voter.getKey()).address(voter.getValue());
        }
        return this;
    }

    private FieldWriter mac(long mac) {
        return put(new MacAddress(mac).toBytes());
    }

    FieldWriter holding(Holding holding) {
        i64(holding.grant().value());
        // Counted in bytes, as the kernel does and as the room for a page is.
        if (utf8(holding.interfaceName(), "interface name").length > Holding.LONGEST_INTERFACE_NAME) {
            throw new IllegalArgumentException("interface name '" + holding.interfaceName() + "' is too long");
        }
        return mac(holding.mac())
                .name(holding.interfaceName(), "interface name")
                .i64(holding.sinceMillis());
    }

    FieldWriter givenBack(GivenBack grant) {
        return name(grant.vip(), "VIP name")
                .i64(grant.grant().value())
                .code(WireCodes.TRANSITION_REASON, grant.reason());
    }

    FieldWriter downtime(Message.Downtime downtime) {
        return i64(downtime.grant().value()).duration(downtime.duration());
    }

    FieldWriter timing(Timing timing) {
        return i64(timing.grant().value()).duration(timing.bound()).optional(timing.announced(), this::duration);
    }

    FieldWriter assignedVip(AssignedVip assigned) {
        return name(assigned.vip(), "VIP name")
                .i64(assigned.grant().value())
                .vipAddresses(assigned.addresses())
                .interfaceChoice(assigned)
                .u8((assigned.revoked() ? REVOKED : 0) | (assigned.change().isPresent() ? AMENDED : 0), "flags")
                .optional(assigned.probe(), policy -> code(WireCodes.CONFLICT_POLICY, policy))
                .change(assigned);
    }

    /** Each interface of single addresses is named once. A byte for each address refers to one, from 1, or is 0. */
    private FieldWriter interfaceChoice(AssignedVip assigned) {
        name(
                assigned.interfaceChoice() instanceof PerAddress
                        ? PerAddress.MARK
                        : assigned.interfaceChoice().text(),
                "interface choice");
        if (assigned.interfaceChoice() instanceof PerAddress each) {
            List<String> names = each.names();
            name(each.others().text(), "interface choice")
                    .list(names, one -> name(one, "interface name"), "interfaces");
            for (InetAddress ip : assigned.ips()) {
                u8(
                        each.own().containsKey(ip)
                                ? names.indexOf(each.forAddress(ip).text()) + 1
                                : 0,
                        "interface number");
            }
        }
        return this;
    }

    /** The added addresses are a bit mask, in which the lowest bit stands for the first address. */
    private FieldWriter change(AssignedVip assigned) {
        assigned.change().ifPresent(change -> {
            List<InetAddress> ips = assigned.ips();
            i64(change.revision().value())
                    .i64(change.added().stream()
                            .mapToLong(ip -> 1L << ips.indexOf(ip))
                            .sum())
                    .code(WireCodes.CONFLICT_POLICY, change.policy());
        });
        return this;
    }

    FieldWriter stray(Stray stray) {
        return vipAddress(stray.address()).name(stray.interfaceName(), "interface name");
    }

    FieldWriter segment(Message.SegmentReach segment) {
        return name(segment.segment(), "segment").code(WireCodes.REACH, segment.reach());
    }

    FieldWriter proof(Proof proof) {
        return code(WireCodes.DISK_STATE, proof.disk())
                .duration(proof.sync())
                .flag(proof.gates())
                .optional(proof.age(), this::duration)
                .duration(proof.roundTripLimit())
                .duration(proof.leaseNeeded())
                .list(proof.roundTrips(), trip -> node(trip.voter()).duration(trip.duration()), "round trips");
    }

    FieldWriter claimant(Claimant claimant) {
        return ip(claimant.address()).mac(claimant.mac()).code(WireCodes.CONFLICT_KIND, claimant.kind());
    }

    FieldWriter inability(Inability inability) {
        i64(inability.definition().value()).code(WireCodes.INABILITY_REASON, inability.reason());
        if (inability.reason() == InabilityReason.LOWERED) {
            u16(inability.loweredBy());
        }
        return this;
    }

    FieldWriter knowledge(Knowledge known) {
        return node(known.about())
                .i64(known.appliedIndex())
                .optional(known.leader(), this::node)
                .voters(known.voters())
                .code(WireCodes.MEMBER_STATE, known.member())
                .i64(known.openEpoch())
                .list(known.assignments(), this::assignedVip, "assignments");
    }

    FieldWriter ballot(Ballot ballot) {
        return i64(ballot.number()).node(ballot.proposer());
    }

    FieldWriter founder(Founder founder) {
        return node(founder.node()).address(founder.address()).uuid(founder.clusterId());
    }

    FieldWriter accepted(AcceptedFounder accepted) {
        return ballot(accepted.ballot()).founder(accepted.founder());
    }
}
