package dev.quorumvip.agent.linux.frames;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.agent.linux.netlink.RtnlLinkTable;
import dev.quorumvip.agent.linux.netlink.WithoutCapabilities;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.layer2.announcement.ArpPacket;
import dev.quorumvip.agent.serving.layer2.announcement.FramePort;
import dev.quorumvip.agent.serving.layer2.announcement.FramePortException;
import dev.quorumvip.agent.serving.layer2.announcement.FramePortException.Reason;
import dev.quorumvip.agent.serving.layer2.announcement.Interest;
import dev.quorumvip.agent.serving.layer2.announcement.NdpPacket;
import dev.quorumvip.agent.serving.layer2.announcement.NdpPacket.Kind;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourPacket;
import dev.quorumvip.agent.testkit.VethPair;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PcapFramePortsTest {
    private static final MacAddress STRANGER = MacAddress.parse("02:00:00:00:00:77");

    private final PcapFramePorts ports = new PcapFramePorts();
    private final Frames nearFrames = new Frames();
    private final Frames farFrames = new Frames();
    private VethPair net;
    private MacAddress nearMac;
    private Inet4Address vip;
    private Inet6Address vip6;

    @BeforeEach
    void makeNetwork() throws Exception {
        net = VethPair.create();
        try (RtnlLinkTable links = net.inNear(RtnlLinkTable::open)) {
            nearMac = links.byName("eth0").map(Link::mac).orElseThrow();
        }
        vip = (Inet4Address) InetAddress.getByName("192.0.2.10");
        vip6 = (Inet6Address) InetAddress.getByName("2001:db8::10");
    }

    @AfterEach
    void removeNetwork() {
        if (net != null) {
            net.close();
        }
    }

    @Test
    void announcesToThePeerWithItsOwnMac() throws Exception {
        try (FramePort near = openNear();
                FramePort far = openFar()) {
            assertThat(far).isNotSameAs(near);
            near.send(ArpPacket.gratuitousRequest(nearMac, vip).toBytes());
            near.send(ArpPacket.gratuitousReply(nearMac, vip).toBytes());
            ArpPacket request = farFrames.await(frame -> frame.operation() == ArpPacket.Operation.REQUEST);
            ArpPacket reply = farFrames.await(frame -> frame.operation() == ArpPacket.Operation.REPLY);
            assertThat(request).isEqualTo(ArpPacket.gratuitousRequest(nearMac, vip));
            assertThat(reply).isEqualTo(ArpPacket.gratuitousReply(nearMac, vip));
        }
    }

    @Test
    void movesTheNeighbourEntryOfAClient() throws Exception {
        net.ipFar("address add 192.0.2.99/24 dev eth0");
        net.ipFar("neigh replace 192.0.2.10 lladdr 02:00:00:00:00:09 dev eth0 nud stale");
        try (FramePort near = openNear();
                FramePort far = openFar()) {
            assertThat(far).isNotNull();
            near.send(ArpPacket.gratuitousRequest(nearMac, vip).toBytes());
            farFrames.await(ArpPacket::isGratuitous);
            assertThat(net.ipFar("neigh show 192.0.2.10")).contains(nearMac.toString());
        }
    }

    @Test
    void getsTheAnswerToAProbe() throws Exception {
        net.ipFar("address add 192.0.2.10/32 dev eth0");
        try (FramePort near = openNear()) {
            near.send(ArpPacket.probe(nearMac, vip).toBytes());
            ArpPacket answer = nearFrames.await(frame -> frame.operation() == ArpPacket.Operation.REPLY);
            assertThat(answer.senderIp()).isEqualTo(vip);
            assertThat(answer.targetMac()).isEqualTo(nearMac);
        }
    }

    @Test
    void announcesAVersion6AddressAndMovesTheNeighbourEntryOfAClient() throws Exception {
        net.ipFar("address add 2001:db8::99/64 dev eth0 nodad");
        net.ipFar("neigh replace 2001:db8::10 lladdr 02:00:00:00:00:09 dev eth0 nud reachable");
        try (FramePort near = openNear();
                FramePort far = openFar()) {
            assertThat(far).isNotNull();
            NdpPacket announcement = NdpPacket.unsolicited(nearMac, vip6, false);
            near.send(announcement.toBytes());
            assertThat(farFrames.await(NdpPacket.class, heard -> isAbout(heard, Kind.ADVERTISEMENT)))
                    .isEqualTo(announcement);
            assertThat(net.ipFar("neigh show 2001:db8::10")).contains(nearMac.toString());
        }
    }

    /** As a host that knows its default router by that address would have to know. */
    @Test
    void aClientLearnsFromTheFlagWhetherItIsARouter() throws Exception {
        net.ipFar("address add 2001:db8::99/64 dev eth0 nodad");
        net.ipFar("neigh replace 2001:db8::10 lladdr 02:00:00:00:00:09 dev eth0 nud reachable");
        try (FramePort near = openNear();
                FramePort far = openFar()) {
            assertThat(far).isNotNull();
            for (boolean router : new boolean[] {true, false}) {
                near.send(NdpPacket.unsolicited(nearMac, vip6, router).toBytes());
                farFrames.await(
                        NdpPacket.class,
                        heard -> heard.kind() == Kind.ADVERTISEMENT && heard.has(NdpPacket.ROUTER) == router);
                assertThat(net.ipFar("neigh show 2001:db8::10").contains(" router "))
                        .isEqualTo(router);
            }
        }
    }

    /** From no address at all, of an address that this machine has not: the answer goes to everybody. */
    @Test
    void getsTheAnswerToAVersion6Probe() throws Exception {
        net.ipFar("address add 2001:db8::10/128 dev eth0 nodad");
        MacAddress farMac = farMac();
        try (FramePort near = openNear()) {
            near.send(NdpPacket.probe(nearMac, vip6).toBytes());
            NdpPacket answer = nearFrames.await(NdpPacket.class, heard -> isAbout(heard, Kind.ADVERTISEMENT));
            assertThat(answer.linkLayer()).contains(farMac);
            assertThat(answer.receiver()).isEqualTo(InetAddress.ofLiteral("ff02::1"));
            assertThat(answer.has(NdpPacket.SOLICITED)).isFalse();
        }
    }

    @Test
    void getsTheAnswerToAVersion6QuestionFromItsOwnAddress() throws Exception {
        net.ipFar("address add 2001:db8::10/128 dev eth0 nodad");
        net.ipNear("address add fe80::77/64 dev eth0 nodad");
        MacAddress farMac = farMac();
        Inet6Address own = (Inet6Address) InetAddress.ofLiteral("fe80::77");
        try (FramePort near = openNear()) {
            near.send(NdpPacket.question(nearMac, own, vip6).toBytes());
            NdpPacket answer = nearFrames.await(NdpPacket.class, heard -> isAbout(heard, Kind.ADVERTISEMENT));
            assertThat(answer.linkLayer()).contains(farMac);
            assertThat(answer.receiver()).isEqualTo(own);
            assertThat(answer.has(NdpPacket.SOLICITED)).isTrue();
        }
    }

    /** What the kernel sends by itself when it takes an address, with its nonce (RFC 7527). */
    @Test
    void hearsTheProbeOfAMachineThatTakesAnAddress() throws Exception {
        try (FramePort near = openNear()) {
            assertThat(near).isNotNull();
            net.ipFar("address add 2001:db8::10/64 dev eth0");
            NdpPacket probe = nearFrames.await(NdpPacket.class, heard -> isAbout(heard, Kind.SOLICITATION));
            assertThat(probe.isProbe()).isTrue();
            assertThat(probe.source()).isEqualTo(farMac());
        }
    }

    @Test
    void tellsNothingOfTheRestOfIcmpv6() throws Exception {
        net.ipNear("address add 2001:db8::1/64 dev eth0 nodad");
        net.ipFar("address add 2001:db8::2/64 dev eth0 nodad");
        try (FramePort near = openNear();
                FramePort far = openFar()) {
            assertThat(near).isNotNull();
            // An echo request, which the listener of this test could not read; then what it waits for.
            assertThat(net.inFar(() -> InetAddress.ofLiteral("2001:db8::1").isReachable(2000)))
                    .isTrue();
            far.send(ArpPacket.gratuitousReply(nearMac, vip).toBytes());
            nearFrames.await(ArpPacket::isGratuitous);
            assertThat(nearFrames.unreadable()).isEmpty();
        }
    }

    @Test
    void tellsNothingButForeignArp() throws Exception {
        try (FramePort near = openNear();
                FramePort sameMachine = net.inNear(() -> ports.open("eth0", new Frames()));
                FramePort far = openFar()) {
            near.send(PcapFramePorts.warmUpFrame());
            near.send(ArpPacket.probe(nearMac, vip).toBytes());
            sameMachine.send(ArpPacket.probe(nearMac, vip).toBytes());
            far.send(ArpPacket.gratuitousReply(nearMac, vip).toBytes());
            assertThat(farFrames.await(frame -> true))
                    .as("the frame of another protocol, sent before, did not come")
                    .isEqualTo(ArpPacket.probe(nearMac, vip));
            assertThat(nearFrames.await(frame -> true))
                    .as("this machine's own probes, sent before, did not come")
                    .isEqualTo(ArpPacket.gratuitousReply(nearMac, vip));
        }
    }

    @Test
    void dropsTheFramesThatItsListenerDoesNotNeed() throws Exception {
        Inet4Address probed = address(1);
        Inet4Address other = address(2);
        Inet6Address other6 = (Inet6Address) InetAddress.ofLiteral("2001:db8::11");
        List<NeighbourPacket> needed = List.of(
                ArpPacket.gratuitousRequest(STRANGER, vip),
                ArpPacket.gratuitousReply(STRANGER, vip),
                request(vip, other),
                ArpPacket.probe(STRANGER, probed),
                NdpPacket.unsolicited(STRANGER, vip6, false),
                NdpPacket.probe(STRANGER, vip6));
        try (FramePort near = openNear();
                FramePort sameMachine = net.inNear(() -> ports.open("eth0", new Frames()));
                FramePort far = openFar()) {
            near.listenFor(new Interest(Set.of(vip, vip6), Set.of(probed)));
            sameMachine.send(ArpPacket.gratuitousReply(STRANGER, vip).toBytes());
            far.send(PcapFramePorts.warmUpFrame());
            send(
                    far,
                    List.of(
                            ArpPacket.gratuitousRequest(STRANGER, other),
                            request(other, vip),
                            ArpPacket.probe(STRANGER, vip),
                            NdpPacket.unsolicited(STRANGER, other6, false)));
            send(far, needed);
            assertThat(fromStranger(needed.size())).containsExactlyInAnyOrderElementsOf(needed);
            assertThat(nearFrames.unreadable()).isEmpty();
        }
    }

    /** A jump reaches over 255 addresses, and a filter has at most 4,096 instructions. */
    @ParameterizedTest
    @ValueSource(ints = {1, 255, 256, 600, 5_000})
    void passesTheFramesOfEachOfManyAddresses(int count) throws Exception {
        Set<InetAddress> many = new LinkedHashSet<>();
        IntStream.range(0, count).forEach(i -> many.add(address(i)));
        try (FramePort near = openNear();
                FramePort far = openFar()) {
            near.listenFor(Interest.NONE);
            near.listenFor(new Interest(many, many));
            for (int i = 0; i < count; i += count > 600 ? 499 : 1) {
                List<NeighbourPacket> needed =
                        List.of(ArpPacket.gratuitousReply(STRANGER, address(i)), ArpPacket.probe(STRANGER, address(i)));
                send(far, needed);
                assertThat(fromStranger(2)).containsExactlyInAnyOrderElementsOf(needed);
            }
        }
    }

    @Test
    void setsNoFilterAfterItWasClosed() throws Exception {
        FramePort near = openNear();
        near.close();
        assertThatExceptionOfType(FramePortException.class)
                .isThrownBy(() -> near.listenFor(Interest.NONE))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.CLOSED));
    }

    @Test
    void survivesTheInterfaceGoingDownAndUp() throws Exception {
        try (FramePort near = openNear();
                FramePort far = openFar()) {
            net.ipNear("link set eth0 down");
            assertThatExceptionOfType(FramePortException.class)
                    .isThrownBy(() -> near.send(ArpPacket.probe(nearMac, vip).toBytes()))
                    .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.FAILED));
            net.ipNear("link set eth0 up");
            near.send(ArpPacket.probe(nearMac, vip).toBytes());
            farFrames.await(ArpPacket::isProbe);
            far.send(ArpPacket.gratuitousReply(nearMac, vip).toBytes());
            nearFrames.await(ArpPacket::isGratuitous);
        }
    }

    @Test
    void reportsAnInterfaceThatIsGone() throws Exception {
        try (FramePort near = openNear()) {
            net.ipNear("link del eth0");
            FramePortException failure = nearFrames.awaitFailure();
            assertThat(failure.reason()).isEqualTo(Reason.FAILED);
            assertThat(failure.interfaceName()).isEqualTo("eth0");
            assertThatExceptionOfType(FramePortException.class)
                    .isThrownBy(() -> near.send(ArpPacket.probe(nearMac, vip).toBytes()));
        }
    }

    @Test
    void goesOnAfterAListenerThatFailed() throws Exception {
        try (FramePort near = openNear();
                FramePort far = openFar()) {
            assertThat(far).isNotNull();
            farFrames.throwOnNext();
            near.send(ArpPacket.probe(nearMac, vip).toBytes());
            near.send(ArpPacket.gratuitousReply(nearMac, vip).toBytes());
            farFrames.await(ArpPacket::isGratuitous);
        }
    }

    @Test
    void closingEndsTheReceiverAndSendsNoMore() throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        FramePort near = openNear();
        Thread receiver = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("frames-") && !before.contains(thread))
                .findAny()
                .orElseThrow();

        near.close();
        near.close();

        assertThat(receiver.join(Duration.ofSeconds(60))).as("it has ended").isTrue();
        assertThatExceptionOfType(FramePortException.class)
                .isThrownBy(() -> near.send(ArpPacket.probe(nearMac, vip).toBytes()))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.CLOSED));
        assertThat(nearFrames.failures()).isEmpty();
    }

    @Test
    void warmsUpWithLoopbackUpOrDown() throws Exception {
        assertThat(warmUpNear()).isTrue();
        net.ipNear("link set lo down");
        assertThat(warmUpNear()).isTrue();
    }

    @Test
    void namesAnUnknownInterface() {
        assertThatExceptionOfType(FramePortException.class)
                .isThrownBy(() -> net.inNear(() -> ports.open("eth7", nearFrames)))
                .withMessageContaining("eth7")
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.NO_SUCH_INTERFACE));
    }

    @Test
    void opensAnInterfaceOnlyWhenItIsUp() throws Exception {
        net.ipNear("link set eth0 down");
        assertThatExceptionOfType(FramePortException.class)
                .isThrownBy(this::openNear)
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.LINK_DOWN));
        net.ipNear("link set eth0 up");
        openNear().close();
    }

    @Test
    void refusesAnInterfaceWithoutEthernet() {
        assumeTrue(Files.exists(Path.of("/dev/net/tun")), "needs the kernel's tun devices");
        net.ipNear("tuntap add dev tun0 mode tun");
        net.ipNear("link set tun0 up");
        assertThatExceptionOfType(FramePortException.class)
                .isThrownBy(() -> net.inNear(() -> ports.open("tun0", nearFrames)))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.NOT_ETHERNET));
    }

    @Test
    void namesTheMissingCapability() {
        assertThatExceptionOfType(FramePortException.class)
                .isThrownBy(() -> net.inNear(() -> WithoutCapabilities.call(() -> ports.open("eth0", nearFrames))))
                .withMessageContaining("CAP_NET_RAW")
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.NO_CAPABILITY));
    }

    @Test
    void namesThePackageOfAMissingLibpcap() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Dorg.pcap4j.core.pcapLibName=no-such-libpcap",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        OpensLoopback.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        assertThat(output.lines().toList())
                .hasSize(2)
                .allSatisfy(line -> assertThat(line).contains("LIBPCAP_MISSING", "libpcap0.8"));
    }

    /** A program that tries twice to open the loopback, and prints why it could not. */
    static final class OpensLoopback {
        private OpensLoopback() {}

        public static void main(String[] args) {
            for (int i = 0; i < 2; i++) {
                try {
                    new PcapFramePorts().warmUp();
                    System.out.println("opened");
                } catch (FramePortException e) {
                    System.out.println(e.reason() + " " + e.getMessage());
                }
            }
        }
    }

    private static Inet4Address address(int number) {
        return Inet4Address.ofLiteral("198.18." + number / 256 + "." + number % 256);
    }

    private static ArpPacket request(Inet4Address from, Inet4Address wanted) {
        return new ArpPacket(
                MacAddress.BROADCAST, STRANGER, ArpPacket.Operation.REQUEST, STRANGER, from, MacAddress.ZERO, wanted);
    }

    private static void send(FramePort port, List<NeighbourPacket> packets) throws FramePortException {
        for (NeighbourPacket packet : packets) {
            port.send(packet.toBytes());
        }
    }

    /** The next frames at the near port, without those that the far kernel sends by itself. */
    private List<NeighbourPacket> fromStranger(int count) throws InterruptedException {
        List<NeighbourPacket> heard = new ArrayList<>();
        while (heard.size() < count) {
            heard.add(nearFrames.await(
                    NeighbourPacket.class, frame -> frame.source().equals(STRANGER)));
        }
        return heard;
    }

    private boolean isAbout(NdpPacket heard, Kind kind) {
        return heard.kind() == kind && heard.target().equals(vip6);
    }

    private MacAddress farMac() throws Exception {
        try (RtnlLinkTable links = net.inFar(RtnlLinkTable::open)) {
            return links.byName("eth0").map(Link::mac).orElseThrow();
        }
    }

    private boolean warmUpNear() throws Exception {
        return net.inNear(() -> {
            ports.warmUp();
            return true;
        });
    }

    private FramePort openNear() throws Exception {
        return net.inNear(() -> ports.open("eth0", nearFrames));
    }

    private FramePort openFar() throws Exception {
        return net.inFar(() -> ports.open("eth0", farFrames));
    }
}
