package dev.quorumvip.agent.linux.netlink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.testkit.VethPair;
import java.net.InetAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RtnlLinkTableTest {
    private VethPair net;
    private RtnlLinkTable table;

    @BeforeEach
    void open() throws Exception {
        net = VethPair.create();
        table = net.inNear(RtnlLinkTable::open);
    }

    @AfterEach
    void close() {
        if (net != null) {
            table.close();
            net.close();
        }
    }

    @Test
    void listsAllInterfaces() throws Exception {
        assertThat(table.list()).extracting(Link::name).containsExactlyInAnyOrder("lo", "eth0");
        assertThat(table.byName("lo").orElseThrow().mac()).isEqualTo(MacAddress.ZERO);
    }

    @Test
    void findsAnInterfaceWithItsMac() throws Exception {
        net.ipNear("link set eth0 address 02:00:5e:10:00:01");
        Link link = table.byName("eth0").orElseThrow();
        assertThat(link.mac()).hasToString("02:00:5e:10:00:01");
        assertThat(link.name()).isEqualTo("eth0");
        assertThat(table.list()).contains(link);
    }

    @Test
    void distinguishesUpAndCarrier() throws Exception {
        assertThat(table.byName("eth0").orElseThrow()).matches(Link::up).matches(Link::carrier);
        net.ipFar("link set eth0 down");
        assertThat(table.byName("eth0").orElseThrow()).matches(Link::up).matches(link -> !link.carrier());
        net.ipNear("link set eth0 down");
        assertThat(table.byName("eth0").orElseThrow())
                .matches(link -> !link.up())
                .matches(link -> !link.carrier());
    }

    @Test
    void listsResolvedNeighboursWithTheStaleOnesLast() throws Exception {
        String mac = " lladdr 02:00:5e:10:00:09 dev eth0 nud ";
        net.ipNear("neighbour add 192.0.2.7" + mac + "stale");
        net.ipNear("neighbour add 192.0.2.8 dev eth0 nud failed");
        net.ipNear("neighbour add fe80::1" + mac + "reachable router");
        net.ipNear("neighbour add fe80::2" + mac + "reachable");

        assertThat(table.neighbours(table.byName("eth0").orElseThrow().index()))
                .containsExactly(InetAddress.ofLiteral("fe80::1"), InetAddress.ofLiteral("192.0.2.7"));
        assertThat(table.neighbours(table.byName("lo").orElseThrow().index())).isEmpty();
    }

    @Test
    void findsNoMissingInterface() throws Exception {
        assertThat(table.byName("eth1")).isEmpty();
        assertThat(table.byName("")).isEmpty();
        assertThat(table.byName("a-name-of-sixteen")).isEmpty();
    }
}
