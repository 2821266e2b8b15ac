package dev.quorumvip.agent.linux.nftables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.Port;
import dev.quorumvip.agent.testkit.VethPair;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the kernel lets through: the near machine has the addresses, and the far one tries to reach them. */
class NftPortFilterTest {
    private static final String TABLE = "quorumvip_8800";
    private static final int OPEN = 5353;
    private static final int OTHER = 5354;
    private static final Set<Port> PORTS = Set.of(Port.parse(OPEN + "/UDP"), Port.parse("443/TCP"));
    private static final int PATIENCE_MILLIS = 300;

    private VethPair net;
    private NftPortFilter filter;

    @BeforeEach
    void open() throws Exception {
        net = VethPair.create();
        net.ipNear("link set lo up");
        net.ipNear("address add 192.0.2.1/24 dev eth0");
        net.ipNear("address add 192.0.2.10/32 dev eth0 noprefixroute");
        net.ipNear("address add 2001:db8::1/64 dev eth0 nodad");
        net.ipNear("address add 2001:db8::10/128 dev eth0 nodad noprefixroute");
        net.ipFar("address add 192.0.2.2/24 dev eth0");
        net.ipFar("address add 2001:db8::2/64 dev eth0 nodad");
        filter = net.inNear(() -> NftPortFilter.open(TABLE, OwnerSocket.NONE));
    }

    @AfterEach
    void close() {
        if (net != null) {
            filter.close();
            net.close();
        }
    }

    @Test
    void definitionsThatArriveAfterTheCloseAreIgnored() throws Exception {
        InetAddress vip = InetAddress.ofLiteral("192.0.2.10");
        net.inNear(() -> {
            filter.keep(Map.of(vip, PORTS));
            filter.close();
            filter.keep(Map.of(vip, PORTS));
            return true;
        });

        assertThat(reaches(vip, OTHER)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.10, 192.0.2.1, 192.0.2.2", "2001:db8::10, 2001:db8::1, 2001:db8::2"})
    void onlyTheNamedPortsOfAnAddressAreReached(String limited, String machines, String clients) throws Exception {
        InetAddress vip = InetAddress.ofLiteral(limited);
        InetAddress own = InetAddress.ofLiteral(machines);
        InetAddress far = InetAddress.ofLiteral(clients);
        filter.write(Map.of(vip, PORTS));
        assertThat(filter.problem()).isEmpty();
        assertThat(reaches(vip, OPEN)).isTrue();
        assertThat(reaches(vip, OTHER)).isFalse();
        assertThat(reaches(own, OTHER)).as("the machine's own address").isTrue();
        assertThat(getsAnAnswerFrom(far, vip))
                .as("what the machine asks for itself")
                .isTrue();
        assertThat(net.<Boolean>inNear(() -> arrives(vip, OTHER, new DatagramSocket())))
                .as("from the machine itself")
                .isTrue();

        filter.write(Map.of(own, PORTS));
        assertThat(reaches(vip, OTHER)).isTrue();
        assertThat(reaches(own, OTHER)).isFalse();
        filter.write(Map.of());
        assertThat(reaches(own, OTHER)).isTrue();
    }

    @Test
    void limitsAgainWhenSomebodyTookTheTablesAway() throws Exception {
        InetAddress vip = InetAddress.ofLiteral("192.0.2.10");
        filter.write(Map.of(vip, PORTS));
        filter.look();
        net.inNear(() -> NftPortFilter.open(TABLE, OwnerSocket.NONE)).close();
        assertThat(reaches(vip, OTHER)).isTrue();
        filter.look();
        assertThat(reaches(vip, OTHER)).isFalse();
    }

    @Test
    void moreThanFitOneMessageAreLimited() throws Exception {
        Map<InetAddress, Set<Port>> many = new HashMap<>();
        for (int i = 0; i < 1_500; i++) {
            many.put(InetAddress.ofLiteral("10.1." + i / 250 + "." + i % 250), PORTS);
        }
        InetAddress vip = InetAddress.ofLiteral("192.0.2.10");
        many.put(vip, PORTS);
        filter.write(Map.of(vip, Set.of(Port.parse(OTHER + "/UDP"))));
        filter.write(many);
        assertThat(filter.lasts()).as("what was written counts as intact").isTrue();
        assertThat(filter.problem()).isEmpty();
        assertThat(reaches(vip, OPEN)).isTrue();
        assertThat(reaches(vip, OTHER)).isFalse();
    }

    @Test
    void reportsLimitsOnlyWhenTheKernelHasThem() throws Exception {
        InetAddress vip = InetAddress.ofLiteral("192.0.2.10");
        CompletableFuture<Map<InetAddress, Set<Port>>> inKernel = new CompletableFuture<>();

        filter.limit(Map.of(vip, PORTS), inKernel::complete);

        assertThat(inKernel.get(30, TimeUnit.SECONDS)).isEqualTo(Map.of(vip, PORTS));
        assertThat(reaches(vip, OTHER)).isFalse();
    }

    private boolean reaches(InetAddress ip, int port) throws Exception {
        DatagramSocket sender = net.inFar(() -> new DatagramSocket());
        return net.inNear(() -> arrives(ip, port, sender));
    }

    private static boolean arrives(InetAddress ip, int port, DatagramSocket from) throws IOException {
        try (DatagramSocket receiver = new DatagramSocket(new InetSocketAddress(ip, port));
                DatagramSocket sender = from) {
            sender.send(new DatagramPacket(new byte[1], 1, ip, port));
            return hears(receiver, new DatagramPacket(new byte[1], 1));
        }
    }

    /** The answer comes to a port that is not open to others. */
    private boolean getsAnAnswerFrom(InetAddress far, InetAddress vip) throws Exception {
        try (DatagramSocket asks = net.inNear(() -> new DatagramSocket(new InetSocketAddress(vip, OTHER)));
                DatagramSocket answers = net.inFar(() -> new DatagramSocket(new InetSocketAddress(far, OPEN)))) {
            asks.send(new DatagramPacket(new byte[1], 1, far, OPEN));
            DatagramPacket request = new DatagramPacket(new byte[1], 1);
            assertThat(hears(answers, request)).isTrue();
            answers.send(request);
            return hears(asks, new DatagramPacket(new byte[1], 1));
        }
    }

    private static boolean hears(DatagramSocket receiver, DatagramPacket packet) throws IOException {
        receiver.setSoTimeout(PATIENCE_MILLIS);
        try {
            receiver.receive(packet);
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        }
    }
}
