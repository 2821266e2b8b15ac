package dev.quorumvip.agent.serving.layer2.announcement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.testkit.ParserProperty;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NeighbourPropertyTest {
    private static final MacAddress MAC = MacAddress.parse("02:00:5e:10:00:01");

    /** The headers of Ethernet and IPv6, and four bytes of ICMPv6. */
    private static final int CHECKSUM_END = 14 + 40 + 4;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anyArpFrameGivesAMessageOrARefusal(long seed) {
        ParserProperty.check(
                seed, frames("192.0.2.10"), PacketFormatException.class::isInstance, NeighbourPropertyTest::reads);
    }

    /** The checksum is corrected, or hardly any change would get past it. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anyNdpFrameGivesAMessageOrARefusal(long seed) {
        ParserProperty.check(
                seed,
                frames("2001:db8::10"),
                PacketFormatException.class::isInstance,
                frame -> reads(frame.length < CHECKSUM_END ? frame : Icmpv6Checksum.corrected(frame)));
    }

    private static boolean reads(byte[] frame) throws PacketFormatException {
        NeighbourMessage message = NeighbourMessage.read(frame);
        assertThat(NeighbourMessage.read(NeighbourPacket.parse(frame).toBytes()))
                .isEqualTo(message);
        return true;
    }

    private static List<byte[]> frames(String address) {
        InetAddress ip = InetAddress.ofLiteral(address);
        List<NeighbourPacket> packets = new ArrayList<>(NeighbourPacket.announcements(MAC, ip, true));
        packets.add(NeighbourPacket.probe(MAC, ip));
        packets.add(NeighbourPacket.question(MAC, Optional.of((Inet6Address) InetAddress.ofLiteral("fe80::1")), ip));
        return packets.stream().map(NeighbourPacket::toBytes).toList();
    }
}
