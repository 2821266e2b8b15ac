package dev.quorumvip.agent.linux.nftables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quorumvip.agent.model.cluster.Network;
import dev.quorumvip.agent.serving.fence.SourceNat.Rule;
import dev.quorumvip.agent.serving.fence.SourceNat.Sources;
import dev.quorumvip.agent.testkit.VethPair;
import dev.quorumvip.api.IpText;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the far machine takes for the source when a container sends to it through the near one, which has the VIPs. */
class NftSourceNatTest {
    private static final String TABLE = "quorumvip_8800";
    private static final int PORT = 5353;
    private static final int PATIENCE_MILLIS = 60_000;
    private static final String VIP = "192.0.2.10";
    private static final String FAR = "192.0.2.2";
    private static final String CONTAINER = "10.88.0.2";
    private static final String OTHER_CONTAINER = "10.88.0.3";

    private VethPair net;
    private VethPair cable;
    private NftSourceNat nat;
    private int nextPort = 20_000;

    @BeforeEach
    void open() throws Exception {
        net = VethPair.create();
        cable = VethPair.create();
        cable.ipNear("link set eth0 netns " + net.near() + " name container0");
        net.ipNear("link set container0 up");
        net.ipNear("address add 10.88.0.1/24 dev container0");
        net.ipNear("address add 2001:db8:88::1/64 dev container0 nodad");
        net.ipNear("address add 192.0.2.1/24 dev eth0");
        net.ipNear("address add 192.0.2.10/32 dev eth0 noprefixroute");
        net.ipNear("address add 2001:db8::1/64 dev eth0 nodad");
        net.ipNear("address add 2001:db8::10/128 dev eth0 nodad noprefixroute");
        net.inNear(() -> {
            Files.writeString(Path.of("/proc/sys/net/ipv4/ip_forward"), "1");
            return Files.writeString(Path.of("/proc/sys/net/ipv6/conf/all/forwarding"), "1");
        });
        cable.ipFar("address add 10.88.0.2/24 dev eth0");
        cable.ipFar("address add 10.88.0.3/24 dev eth0");
        cable.ipFar("address add 2001:db8:88::2/64 dev eth0 nodad");
        cable.ipFar("address add 2001:db8:88::3/64 dev eth0 nodad");
        cable.ipFar("route add default via 10.88.0.1");
        cable.ipFar("route add default via 2001:db8:88::1");
        net.ipFar("address add 192.0.2.2/24 dev eth0");
        net.ipFar("address add 2001:db8::2/64 dev eth0 nodad");
        net.ipFar("route add default via 192.0.2.1");
        net.ipFar("route add default via 2001:db8::1");
        nat = net.inNear(() -> NftSourceNat.open(TABLE));
    }

    @AfterEach
    void close() {
        if (nat != null) {
            nat.close();
        }
        Stream.of(net, cable).filter(pair -> pair != null).forEach(VethPair::close);
    }

    private static Rule rule(String vip, String link, List<String> from, String... except) {
        return new Rule("web-1", InetAddress.ofLiteral(vip), link, networks(from), networks(List.of(except)));
    }

    private static List<Network> networks(List<String> texts) {
        return texts.stream().map(Network::parse).toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "192.0.2.10 192.0.2.1 192.0.2.2 10.88.0.2 10.88.0.3",
                "2001:db8::10 2001:db8::1 2001:db8::2 2001:db8:88::2 2001:db8:88::3"
            })
    void onlyWhatTheNamedSendersSendThereLeavesWithTheVip(String addresses) throws Exception {
        String[] all = addresses.split(" ", -1);
        String vip = all[0];
        String own = all[1];
        String far = all[2];
        String container = all[3];
        String other = all[4];
        assertThat(sourceAt(far, container)).isEqualTo(container);

        translate(rule(vip, "eth0", List.of(container, own)));
        assertThat(nat.problem()).isEmpty();
        assertThat(sourceAt(far, container)).isEqualTo(vip);
        assertThat(sourceAt(far, other)).isEqualTo(other);
        assertThat(sourceOf(net.inNear(() -> sender(own)), far))
                .as("from the machine itself")
                .isEqualTo(own);

        translate(rule(vip, "eth0", List.of(container), far));
        assertThat(sourceAt(far, container)).as("an exception").isEqualTo(container);
        translate(rule(vip, "eth1", List.of(container)));
        assertThat(sourceAt(far, container)).as("by another interface").isEqualTo(container);
        translate();
        assertThat(sourceAt(far, container)).isEqualTo(container);
    }

    @Test
    void translatesAgainWhenSomebodyTookTheTablesAway() throws Exception {
        translate(rule(VIP, "eth0", List.of("0.0.0.0/0")));
        assertThat(sourceAt(FAR, CONTAINER)).isEqualTo(VIP);
        net.inNear(() -> NftSourceNat.open(TABLE)).close();
        assertThat(sourceAt(FAR, CONTAINER)).isEqualTo(CONTAINER);
        nat.look();
        assertThat(sourceAt(FAR, CONTAINER)).isEqualTo(VIP);
    }

    @Test
    void endsWhenTheAgentIsNotThere() throws Exception {
        translate(rule(VIP, "eth0", List.of(CONTAINER)));
        try (NftChannel later = net.inNear(() -> NftChannel.open(TABLE + "_egress"))) {
            later.commit(List.of(new NftChange.FlushSet(PacketFamily.IPV4.number(), FenceTable.AGENT)));
        }
        assertThat(sourceAt(FAR, CONTAINER)).isEqualTo(CONTAINER);
        nat.look();
        assertThat(sourceAt(FAR, CONTAINER)).isEqualTo(VIP);
    }

    /** Otherwise its program would wait for minutes: the answers go to the machine that has the VIP now. */
    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.10 192.0.2.2 10.88.0.0/24", "2001:db8::10 2001:db8::2 2001:db8:88::/64"})
    void aConnectionIsResetWhenItsVipIsElsewhere(String addresses) throws Exception {
        String vip = addresses.split(" ", -1)[0];
        String far = addresses.split(" ", -1)[1];
        String containers = addresses.split(" ", -1)[2];
        InetSocketAddress server = new InetSocketAddress(InetAddress.ofLiteral(far), PORT);
        try (ServerSocket listening = net.inFar(() -> new ServerSocket(PORT))) {
            try (Socket kept = connected(server);
                    Socket accepted = listening.accept()) {
                nat.write(new Sources(
                        List.of(rule(vip, "eth0", List.of(containers))), Set.of(InetAddress.ofLiteral("192.0.2.99"))));
                try (Socket translated = connected(server);
                        Socket seen = listening.accept()) {
                    assertThat(IpText.of(seen.getInetAddress())).isEqualTo(vip);
                    translated.getOutputStream().write(1);
                    assertThat(seen.getInputStream().read()).isEqualTo(1);

                    nat.write(new Sources(List.of(), Set.of(InetAddress.ofLiteral(vip))));
                    translated.getOutputStream().write(2);
                    translated.setSoTimeout(PATIENCE_MILLIS);
                    assertThatExceptionOfType(SocketException.class)
                            .isThrownBy(() -> translated.getInputStream().read())
                            .withMessageContaining("reset");
                }
                kept.getOutputStream().write(3);
                assertThat(accepted.getInputStream().read())
                        .as("one that was not translated")
                        .isEqualTo(3);
            }
        }
    }

    private Socket connected(InetSocketAddress server) throws Exception {
        return cable.inFar(() -> new Socket(server.getAddress(), server.getPort()));
    }

    @Test
    void manyAreTranslatedAtOnceAndTheFirstThatFitsCounts() throws Exception {
        List<Rule> rules = new ArrayList<>();
        for (int vip = 0; vip < 40; vip++) {
            int number = vip;
            rules.add(new Rule(
                    "web-" + vip,
                    InetAddress.ofLiteral("192.0.2." + (10 + vip)),
                    "eth0",
                    IntStream.range(0, 1_000)
                            .mapToObj(i -> Network.parse("10." + number + "." + i / 100 + "." + 2 * (i % 100)))
                            .toList(),
                    List.of()));
        }
        rules.add(new Rule("last", InetAddress.ofLiteral(VIP), "eth0", networks(List.of(CONTAINER)), List.of()));
        rules.add(new Rule(
                "later", InetAddress.ofLiteral("192.0.2.11"), "eth0", networks(List.of("10.88.0.0/24")), List.of()));
        nat.write(new Sources(rules, Set.of()));
        assertThat(nat.problem()).isEmpty();
        assertThat(sourceAt(FAR, CONTAINER)).isEqualTo(VIP);
        assertThat(sourceAt(FAR, OTHER_CONTAINER)).isEqualTo("192.0.2.11");
    }

    private void translate(Rule... rules) {
        nat.write(new Sources(List.of(rules), Set.of()));
        if (rules.length > 0) {
            assertThat(nat.lasts()).as("what was written counts as intact").isTrue();
        }
    }

    private String sourceAt(String far, String container) throws Exception {
        return sourceOf(cable.inFar(() -> sender(container)), far);
    }

    private String sourceOf(DatagramSocket from, String far) throws Exception {
        try (from;
                DatagramSocket receiver = net.inFar(() -> socket(far, PORT))) {
            receiver.setSoTimeout(PATIENCE_MILLIS);
            from.send(new DatagramPacket(new byte[1], 1, receiver.getLocalSocketAddress()));
            DatagramPacket packet = new DatagramPacket(new byte[1], 1);
            receiver.receive(packet);
            return IpText.of(packet.getAddress());
        }
    }

    /** Never the same port twice: the kernel would take that for the earlier flow, and keep its translation. */
    private DatagramSocket sender(String ip) throws Exception {
        return socket(ip, nextPort++);
    }

    private static DatagramSocket socket(String ip, int port) throws Exception {
        return new DatagramSocket(new InetSocketAddress(InetAddress.ofLiteral(ip), port));
    }
}
