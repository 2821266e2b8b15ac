package dev.quorumvip.agent.linux.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.serving.connection.ConnectionTable;
import dev.quorumvip.agent.serving.connection.ConnectionTable.Entry;
import dev.quorumvip.agent.testkit.VethPair;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LinuxConnectionTableTest {
    private static final String VIP = "192.0.2.50";
    private static final String VIP6 = "2001:db8::50";
    private static final int PORT = 6000;
    private static final int PATIENCE_MILLIS = 20_000;

    private final LinuxConnectionTable table = new LinuxConnectionTable();
    private final List<AutoCloseable> toClose = new ArrayList<>();
    private VethPair net;
    private ServerSocket listener;

    private record Ends(Socket client, Socket server) {
        Connection connection() {
            return new Connection(server.getLocalAddress(), PORT, server.getInetAddress(), server.getPort());
        }
    }

    @BeforeEach
    void open() throws Exception {
        net = VethPair.create();
        toClose.add(net);
        net.ipNear("address add 192.0.2.1/24 dev eth0");
        net.ipNear("address add 2001:db8::1/64 dev eth0 nodad");
        net.ipFar("link set eth0 address 02:00:5e:10:00:02");
        net.ipFar("address add 192.0.2.2/24 dev eth0");
        net.ipFar("address add 2001:db8::2/64 dev eth0 nodad");
        bind(VIP);
        bind(VIP6);
        listener = net.inNear(() -> new ServerSocket(PORT));
        toClose.add(listener);
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : toClose.reversed()) {
            each.close();
        }
    }

    @Test
    void listsTheConnectionsOfSomeAddressesUpToALimit() throws Exception {
        long before = net.inNear(table::activity);
        Ends four = connect(VIP);
        Ends six = connect(VIP6);
        connect("192.0.2.1");

        assertThat(net.inNear(table::activity)).isNotEqualTo(before);
        assertThat(list(10, VIP, VIP6))
                .extracting(Entry::connection)
                .containsExactlyInAnyOrder(four.connection(), six.connection());
        assertThat(list(10, VIP6)).extracting(Entry::connection).containsExactly(six.connection());
        assertThat(list(1, VIP, VIP6)).hasSize(1);
        assertThat(net.inNear(() -> table.neighbors(any -> true, 10)))
                .anyMatch(each -> each.ip().equals(four.connection().remote())
                        && each.mac().equals(MacAddress.parse("02:00:5e:10:00:02")));
    }

    @Test
    void forgetsLearnedNeighborsButNotPermanentOrOtherOnes() throws Exception {
        InetAddress learned = InetAddress.ofLiteral("2001:db8::61");
        InetAddress permanent = InetAddress.ofLiteral("2001:db8::62");
        InetAddress other = InetAddress.ofLiteral("2001:db8::63");
        net.ipNear("neighbour add 2001:db8::61 lladdr 02:00:5e:10:00:03 dev eth0 nud stale");
        net.ipNear("neighbour add 2001:db8::62 lladdr 02:00:5e:10:00:03 dev eth0 nud permanent");
        net.ipNear("neighbour add 2001:db8::63 lladdr 02:00:5e:10:00:03 dev eth0 nud stale");

        assertThat(net.inNear(() -> {
                    table.forgetNeighbors(Set.of(learned, permanent, InetAddress.ofLiteral(VIP6)));
                    return table.neighbors(any -> true, 10);
                }))
                .extracting(ConnectionTable.NeighborEntry::ip)
                .contains(permanent, other)
                .doesNotContain(learned);
    }

    @ParameterizedTest
    @ValueSource(strings = {VIP, VIP6})
    void destroysASocketButNeverTheListener(String vip) throws Exception {
        Ends ends = connect(vip);
        List<Entry> listed = list(10, vip);
        destroy(listed);
        assertEnded(ends.server());

        destroy(listed);
        assertWorks(connect(vip));
    }

    @ParameterizedTest
    @CsvSource({VIP + ",0", VIP + ",1", VIP6 + ",0", VIP6 + ",1"})
    void aTickleResetsOnlyAClientWhoseConnectionIsNotHere(String vip, int attempt) throws Exception {
        Ends stale = connect(vip);
        loseServerSilently(vip);
        Ends live = connect(vip);

        net.inNear(() -> {
            table.tickle(List.of(live.connection(), stale.connection()), 0, attempt);
            return true;
        });

        assertEnded(stale.client());
        assertWorks(live);
    }

    @ParameterizedTest
    @CsvSource({VIP + ",0", VIP + ",1", VIP6 + ",0", VIP6 + ",1"})
    void resetsAClientInTheNameOfAnAddressThatIsGone(String vip, int attempt) throws Exception {
        Ends ends = connect(vip);
        net.ipNear("address delete " + single(vip) + " dev eth0");

        List<Connection> silent = net.inNear(() -> table.reset(List.of(ends.connection()), attempt));

        assertThat(silent).isEmpty();
        assertEnded(ends.client());
    }

    private void loseServerSilently(String vip) throws Exception {
        net.ipNear("rule add to 192.0.2.2 blackhole");
        net.ipNear("-6 rule add to 2001:db8::2 blackhole");
        destroy(list(10, vip));
        net.ipNear("rule delete to 192.0.2.2 blackhole");
        net.ipNear("-6 rule delete to 2001:db8::2 blackhole");
    }

    private void bind(String vip) {
        net.ipNear("address add " + single(vip) + " dev eth0" + (vip.equals(VIP6) ? " nodad" : ""));
    }

    private static String single(String vip) {
        return vip + (vip.equals(VIP6) ? "/128" : "/32");
    }

    private Ends connect(String ip) throws Exception {
        Socket client = net.inFar(() -> new Socket(ip, PORT));
        Socket server = listener.accept();
        for (Socket each : List.of(client, server)) {
            each.setSoTimeout(PATIENCE_MILLIS);
            toClose.add(each);
        }
        return new Ends(client, server);
    }

    private List<Entry> list(int limit, String... ips) throws Exception {
        List<InetAddress> addresses =
                List.of(ips).stream().map(InetAddress::ofLiteral).toList();
        return net.inNear(() -> table.list(Set.copyOf(addresses), limit));
    }

    private void destroy(List<Entry> sockets) throws Exception {
        net.inNear(() -> {
            table.destroy(
                    sockets.stream().map(ConnectionTable.Socket.class::cast).toList());
            return true;
        });
    }

    private static void assertEnded(Socket socket) {
        assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketException.class);
    }

    private static void assertWorks(Ends ends) throws IOException {
        ends.client().getOutputStream().write(7);
        assertThat(ends.server().getInputStream().read()).isEqualTo(7);
    }
}
