package dev.quorumvip.agent.serving.layer2.announcement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.protocol.Hex;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.serving.layer2.announcement.NdpPacket.Kind;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Neighbour solicitations and advertisements. */
class NeighbourDiscoveryTest {
    private static final MacAddress MAC = MacAddress.parse("02:00:5e:10:00:01");
    private static final MacAddress ASKER_MAC = MacAddress.parse("02:00:5e:10:00:02");
    private static final MacAddress ALL_NODES_MAC = MacAddress.parse("33:33:00:00:00:01");
    private static final Inet6Address VIP = inet6("2001:db8::10");
    private static final Inet6Address ALL_NODES = inet6("ff02::1");
    private static final Inet6Address ASKER = inet6("fe80::2");
    private static final Inet6Address OWN = inet6("fe80::1");
    private static final Inet6Address GROUP = inet6("ff02::1:ff00:10");
    private static final MacAddress GROUP_MAC = MacAddress.parse("33:33:ff:00:00:10");

    private static final byte[] UNSOLICITED = Hex.bytes(
            "333300000001", // destination: the group of ff02::1, RFC 2464 §7
            "02005e100001", // source
            "86dd", // EtherType IPv6
            "60000000", // version 6, traffic class 0, flow label 0
            "0020", // payload length 32
            "3a", // next header ICMPv6
            "ff", // hop limit 255
            "20010db8000000000000000000000010", // source 2001:db8::10
            "ff020000000000000000000000000001", // destination ff02::1
            "88", // type neighbour advertisement
            "00", // code
            "9afc", // checksum
            "20000000", // override, neither router nor solicited
            "20010db8000000000000000000000010", // target 2001:db8::10
            "02", // option target link-layer address
            "01", // of eight octets
            "02005e100001"); // MAC address of the target

    private static final byte[] ANSWER = Hex.bytes(
            "02005e100002 02005e100001 86dd", // Ethernet, to the asker
            "60000000 0020 3a ff", // IPv6
            "20010db8000000000000000000000010", // source 2001:db8::10
            "fe800000000000000000000000000002", // destination fe80::2
            "88 00 5b7d", // neighbour advertisement
            "60000000", // solicited, override
            "20010db8000000000000000000000010", // target 2001:db8::10
            "02 01 02005e100001"); // target link-layer address

    private static final byte[] PROBE = Hex.bytes(
            "3333ff000010", // destination: the group of ff02::1:ff00:10, RFC 2464 §7
            "02005e100001", // source
            "86dd", // EtherType IPv6
            "60000000", // version 6, traffic class 0, flow label 0
            "0018", // payload length 24
            "3a", // next header ICMPv6
            "ff", // hop limit 255
            "00000000000000000000000000000000", // source ::, RFC 4862 §5.4.2
            "ff0200000000000000000001ff000010", // destination ff02::1:ff00:10
            "87", // type neighbour solicitation
            "00", // code
            "4ccf", // checksum
            "00000000", // reserved
            "20010db8000000000000000000000010"); // target 2001:db8::10

    private static final byte[] QUESTION = Hex.bytes(
            "3333ff000010 02005e100001 86dd", // Ethernet
            "60000000 0020 3a ff", // IPv6, payload length 32
            "fe800000000000000000000000000001", // source fe80::1
            "ff0200000000000000000001ff000010", // destination ff02::1:ff00:10
            "87 00 ed32 00000000", // neighbour solicitation
            "20010db8000000000000000000000010", // target 2001:db8::10
            "01", // option source link-layer address
            "01", // of eight octets
            "02005e100001"); // MAC address of the sender

    @Test
    void announcesFromTheAddressItselfToAllMachines() throws PacketFormatException {
        NdpPacket announcement = NdpPacket.unsolicited(MAC, VIP, false);
        assertThat(announcement.toBytes()).isEqualTo(UNSOLICITED);
        assertThat(NeighbourPacket.parse(UNSOLICITED))
                .isEqualTo(new NdpPacket(
                        ALL_NODES_MAC,
                        MAC,
                        Kind.ADVERTISEMENT,
                        VIP,
                        ALL_NODES,
                        NdpPacket.OVERRIDE,
                        VIP,
                        Optional.of(MAC)))
                .isEqualTo(announcement);
    }

    @Test
    void tellsWhetherTheSenderIsARouter() throws PacketFormatException {
        NdpPacket ofARouter = NdpPacket.unsolicited(MAC, VIP, true);
        byte[] expected = UNSOLICITED.clone();
        expected[56] = 0x1a; // checksum
        expected[58] = (byte) 0xa0; // router and override
        assertThat(ofARouter.toBytes()).isEqualTo(expected);
        assertThat(NeighbourPacket.parse(expected)).isEqualTo(ofARouter);
    }

    @Test
    void readsAnAnswer() throws PacketFormatException {
        NdpPacket answer = new NdpPacket(
                ASKER_MAC,
                MAC,
                Kind.ADVERTISEMENT,
                VIP,
                ASKER,
                NdpPacket.SOLICITED | NdpPacket.OVERRIDE,
                VIP,
                Optional.of(MAC));
        assertThat(NeighbourPacket.parse(ANSWER)).isEqualTo(answer);
        assertThat(answer.toBytes()).isEqualTo(ANSWER);
    }

    @Test
    void keepsEveryFlagAndAMissingOption() throws PacketFormatException {
        for (int flags = 0; flags < 8; flags++) {
            NdpPacket made =
                    new NdpPacket(ASKER_MAC, MAC, Kind.ADVERTISEMENT, ASKER, ASKER, flags << 5, VIP, Optional.empty());
            assertThat(NeighbourPacket.parse(made.toBytes())).isEqualTo(made);
        }
    }

    @Test
    void ignoresPadding() throws PacketFormatException {
        assertThat(NeighbourPacket.parse(Arrays.copyOf(UNSOLICITED, 100)))
                .isEqualTo(NeighbourPacket.parse(UNSOLICITED));
    }

    @Test
    void ignoresTrafficClassFlowLabelAndReservedBits() throws PacketFormatException {
        byte[] frame = UNSOLICITED.clone();
        frame[14] = 0x6f;
        frame[17] = 0x0f;
        frame[58] |= 0x1f;
        frame[61] = 0x0f;
        assertThat(NeighbourPacket.parse(Icmpv6Checksum.corrected(frame)))
                .isEqualTo(NeighbourPacket.parse(UNSOLICITED));
    }

    @ParameterizedTest
    @CsvSource({
        "12, 0x08, EtherType, 12", // IPv4
        "14, 0x40, version, 14",
        "19, 0x17, payload length, 18", // one less than the message has
        "20, 0x2c, next header, 20", // a fragment: RFC 6980 §5
        "21, 0xfe, hop limit, 21", // was forwarded: RFC 4861 §7.1.2
        "54, 0x86, type, 54", // router advertisement
        "55, 0x01, code, 55",
        "62, 0xff, target address, 62", // multicast
        "79, 0x00, option length, 79",
        "79, 0x02, option 2, 80", // longer than the message
    })
    void refusesWhatAReceiverMustDiscard(int at, String value, String field, int offset) {
        byte[] frame = UNSOLICITED.clone();
        frame[at] = Integer.decode(value).byteValue();
        refuses(Icmpv6Checksum.corrected(frame), field, offset);
    }

    @Test
    void refusesAHardwareAddressThatIsTooLong() {
        byte[] longer = Arrays.copyOf(UNSOLICITED, UNSOLICITED.length + 8);
        longer[19] = 40; // payload length
        longer[79] = 2; // option length
        refuses(Icmpv6Checksum.corrected(longer), "link-layer address", 78);
    }

    @Test
    void refusesASolicitedAdvertisementToAllMachines() {
        byte[] frame = UNSOLICITED.clone();
        frame[58] |= 0x40;
        refuses(Icmpv6Checksum.corrected(frame), "flags", 58);
    }

    @Test
    void refusesEveryFlippedBitThatTheChecksumCovers() {
        for (int bit = 22 * Byte.SIZE; bit < UNSOLICITED.length * Byte.SIZE; bit++) {
            byte[] frame = UNSOLICITED.clone();
            frame[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            assertThatExceptionOfType(PacketFormatException.class)
                    .as("bit %d", bit)
                    .isThrownBy(() -> NeighbourPacket.parse(frame));
        }
    }

    @Test
    void namesTheChecksumWhenOnlyThatIsWrong() {
        byte[] frame = UNSOLICITED.clone();
        frame[85] ^= 1;
        refuses(frame, "checksum", 56);
    }

    @Test
    void refusesEveryTruncation() {
        for (int length = 0; length < UNSOLICITED.length; length++) {
            byte[] frame = Arrays.copyOf(UNSOLICITED, length);
            assertThatExceptionOfType(PacketFormatException.class)
                    .isThrownBy(() -> NeighbourPacket.parse(frame))
                    .satisfies(e -> assertThat(e.offset()).isBetween(0, frame.length));
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void throwsOnlyItsOwnExceptionForGarbage(int seed) {
        Random random = new Random(seed);
        int read = 0;
        for (int i = 0; i < 500; i++) {
            byte[] frame = UNSOLICITED.clone();
            for (int changes = random.nextInt(4); changes > 0; changes--) {
                frame[random.nextInt(frame.length)] = (byte) random.nextInt();
            }
            byte[] garbage = random.nextBoolean() ? frame : Arrays.copyOf(frame, random.nextInt(60, 120));
            try {
                assertThat(NeighbourPacket.parse(Icmpv6Checksum.corrected(garbage)))
                        .isNotNull();
                read++;
            } catch (PacketFormatException e) {
                assertThat(e.offset()).isBetween(0, garbage.length);
            }
        }
        assertThat(read).as("some are still valid").isPositive();
    }

    @Test
    void probesWithoutClaimingTheAddress() throws PacketFormatException {
        NdpPacket probe = NdpPacket.probe(MAC, VIP);
        assertThat(probe.toBytes()).isEqualTo(PROBE);
        assertThat(NeighbourPacket.parse(PROBE))
                .isEqualTo(new NdpPacket(
                        GROUP_MAC, MAC, Kind.SOLICITATION, NdpPacket.UNSPECIFIED, GROUP, 0, VIP, Optional.empty()))
                .isEqualTo(probe);
        assertThat(probe.isProbe()).isTrue();
    }

    @Test
    void asksFromAnAddressOfItsOwnWithItsHardwareAddress() throws PacketFormatException {
        NdpPacket question = NdpPacket.question(MAC, OWN, VIP);
        assertThat(question.toBytes()).isEqualTo(QUESTION);
        assertThat(NeighbourPacket.parse(QUESTION))
                .isEqualTo(new NdpPacket(GROUP_MAC, MAC, Kind.SOLICITATION, OWN, GROUP, 0, VIP, Optional.of(MAC)))
                .isEqualTo(question);
        assertThat(question.isProbe()).isFalse();
    }

    @Test
    void asksTheGroupOfTheLast24Bits() {
        assertThat(NdpPacket.probe(MAC, inet6("2001:db8:1:2:3:4:56ab:cdef")))
                .extracting(NdpPacket::receiver, NdpPacket::destination)
                .containsExactly(inet6("ff02::1:ffab:cdef"), MacAddress.parse("33:33:ff:ab:cd:ef"));
    }

    /** Linux adds a nonce to its probes (RFC 7527 §4.2). */
    @Test
    void ignoresTheNonceOfAProbe() throws PacketFormatException {
        byte[] nonce = Arrays.copyOf(PROBE, PROBE.length + 8);
        System.arraycopy(Hex.bytes("0e01 010203040506"), 0, nonce, PROBE.length, 8); // option 14, RFC 3971 §5.3.2
        nonce[19] = 32; // payload length
        nonce[56] = 0x35; // checksum
        nonce[57] = (byte) 0xba;
        assertThat(NeighbourPacket.parse(nonce)).isEqualTo(NdpPacket.probe(MAC, VIP));
    }

    @Test
    void readsASolicitationToOneMachine() throws PacketFormatException {
        NdpPacket unicast = new NdpPacket(MAC, MAC, Kind.SOLICITATION, OWN, VIP, 0, VIP, Optional.empty());
        assertThat(NeighbourPacket.parse(unicast.toBytes())).isEqualTo(unicast);
    }

    @Test
    void refusesAProbeToAnotherAddressThanASolicitedNodeGroup() {
        NdpPacket toAll = new NdpPacket(
                GROUP_MAC,
                MAC,
                Kind.SOLICITATION,
                NdpPacket.UNSPECIFIED,
                NdpPacket.ALL_NODES,
                0,
                VIP,
                Optional.empty());
        refuses(toAll.toBytes(), "destination address", 38);
        NdpPacket toOne =
                new NdpPacket(MAC, MAC, Kind.SOLICITATION, NdpPacket.UNSPECIFIED, VIP, 0, VIP, Optional.empty());
        refuses(toOne.toBytes(), "destination address", 38);
    }

    @Test
    void refusesAProbeWithAHardwareAddress() {
        NdpPacket odd = new NdpPacket(
                GROUP_MAC, MAC, Kind.SOLICITATION, NdpPacket.UNSPECIFIED, GROUP, 0, VIP, Optional.of(MAC));
        refuses(odd.toBytes(), "source link-layer address", 78);
    }

    static IntStream seeds() {
        return IntStream.range(0, 20);
    }

    private static void refuses(byte[] frame, String field, int offset) {
        assertThatExceptionOfType(PacketFormatException.class)
                .isThrownBy(() -> NeighbourPacket.parse(frame))
                .withMessageContaining(field)
                .satisfies(e -> assertThat(e.offset()).isEqualTo(offset));
    }

    private static Inet6Address inet6(String text) {
        return (Inet6Address) InetAddress.ofLiteral(text);
    }
}
