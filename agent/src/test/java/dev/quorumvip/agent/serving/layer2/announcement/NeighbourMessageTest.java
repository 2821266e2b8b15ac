package dev.quorumvip.agent.serving.layer2.announcement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim.Kind;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourProbe;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NeighbourMessageTest {
    private static final MacAddress MAC = MacAddress.parse("02:00:5e:10:00:01");
    private static final MacAddress OTHER = MacAddress.parse("02:00:5e:10:00:02");
    private static final Inet4Address VIP = (Inet4Address) InetAddress.ofLiteral("192.0.2.10");
    private static final Inet4Address OWN = (Inet4Address) InetAddress.ofLiteral("192.0.2.1");
    private static final Inet6Address VIP6 = (Inet6Address) InetAddress.ofLiteral("2001:db8::10");
    private static final Inet6Address OWN6 = (Inet6Address) InetAddress.ofLiteral("fe80::1");

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.10", "2001:db8::10"})
    void everyAnnouncementClaimsTheAddress(String address) throws PacketFormatException {
        InetAddress ip = InetAddress.ofLiteral(address);
        for (NeighbourPacket packet : NeighbourPacket.announcements(MAC, ip, false)) {
            assertThat(NeighbourMessage.read(packet.toBytes()))
                    .isEqualTo(new NeighbourClaim(ip, MAC, Kind.ANNOUNCEMENT));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.10", "2001:db8::10"})
    void aProbeClaimsNothing(String address) throws PacketFormatException {
        InetAddress ip = InetAddress.ofLiteral(address);
        NeighbourProbe probe = new NeighbourProbe(ip, MAC);
        assertThat(read(NeighbourPacket.probe(MAC, ip))).isEqualTo(probe);
        assertThat(read(NeighbourPacket.question(MAC, Optional.empty(), ip))).isEqualTo(probe);
    }

    @Test
    void aQuestionOnlyClaimsTheAddressItComesFrom() throws PacketFormatException {
        MacAddress all = MacAddress.BROADCAST;
        assertThat(read(new ArpPacket(all, MAC, ArpPacket.Operation.REQUEST, MAC, OWN, MacAddress.ZERO, VIP)))
                .isEqualTo(new NeighbourClaim(OWN, MAC, Kind.USE));
        assertThat(read(NeighbourPacket.question(MAC, Optional.of(OWN6), VIP6)))
                .isEqualTo(new NeighbourClaim(OWN6, MAC, Kind.USE));
    }

    /** With a sender address, other machines would cache it for no use. */
    @Test
    void anIpv4QuestionHasNoSenderAddress() {
        assertThat(NeighbourPacket.question(MAC, Optional.of(OWN6), VIP)).isEqualTo(ArpPacket.probe(MAC, VIP));
    }

    @Test
    void anAnswerClaimsTheAddress() throws PacketFormatException {
        assertThat(read(new ArpPacket(OTHER, MAC, ArpPacket.Operation.REPLY, MAC, VIP, OTHER, OWN)))
                .isEqualTo(new NeighbourClaim(VIP, MAC, Kind.ANSWER));
        assertThat(read(answer(MAC, Optional.of(MAC)))).isEqualTo(new NeighbourClaim(VIP6, MAC, Kind.ANSWER));
    }

    /** As neighbours do. Without the option they take the address of the frame. */
    @Test
    void takesTheHardwareAddressOfTheOptionFirst() throws PacketFormatException {
        assertThat(read(answer(OTHER, Optional.of(MAC)))).isEqualTo(new NeighbourClaim(VIP6, MAC, Kind.ANSWER));
        assertThat(read(answer(MAC, Optional.empty()))).isEqualTo(new NeighbourClaim(VIP6, MAC, Kind.ANSWER));
        assertThat(read(new NdpPacket(OTHER, MAC, NdpPacket.Kind.SOLICITATION, OWN6, VIP6, 0, VIP6, Optional.empty())))
                .isEqualTo(new NeighbourClaim(OWN6, MAC, Kind.USE));
    }

    @Test
    void refusesOtherProtocols() {
        byte[] frame = ArpPacket.probe(MAC, VIP).toBytes();
        frame[12] = (byte) 0x88;
        assertThatExceptionOfType(PacketFormatException.class)
                .isThrownBy(() -> NeighbourMessage.read(frame))
                .withMessageContaining("EtherType");
    }

    private static NdpPacket answer(MacAddress source, Optional<MacAddress> linkLayer) {
        return new NdpPacket(
                OTHER, source, NdpPacket.Kind.ADVERTISEMENT, VIP6, OWN6, NdpPacket.SOLICITED, VIP6, linkLayer);
    }

    private static NeighbourMessage read(NeighbourPacket packet) throws PacketFormatException {
        return NeighbourMessage.read(packet.toBytes());
    }
}
