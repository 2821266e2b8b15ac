package dev.quorumvip.agent.app.member;

import static dev.quorumvip.agent.app.member.MemberBench.ETH0;
import static dev.quorumvip.agent.testkit.Sample.A;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.address.SimulatedLinkTable;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** By which MAC addresses the cluster knows a node. */
class OwnHardwareAddressesTest {
    private static final MacAddress OF_ETH0 =
            SimulatedLinkTable.up(ETH0, "eth0").mac();
    private static final Duration SOON = Duration.ofMillis(50);

    private final MemberBench bench = new MemberBench();

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void followThoseOfItsInterfaces() {
        bench.start();
        assertThat(known()).containsExactly(OF_ETH0);
        MacAddress another = new MacAddress(0x02_00_00_00_00_99L);
        change(new Link(ETH0, "eth0", another, true, true));
        bench.loop.advance(SOON);
        assertThat(known())
                .as("others may still judge what came from the former one")
                .containsExactly(another, OF_ETH0);
        bench.loop.advance(Duration.ofMinutes(1));
        assertThat(known()).containsExactly(another);
    }

    @Test
    void areFirstOfAllThoseOfInterfacesThatVipsMayComeTo() {
        for (int index = 100; index < 200; index++) {
            bench.links.put(SimulatedLinkTable.up(index, "veth" + index));
        }
        bench.links.put(SimulatedLinkTable.up(300, "vlan300"));
        bench.links.remove(ETH0);
        Link late = SimulatedLinkTable.up(301, "eth0");
        bench.links.put(late);
        bench.start();
        change(late);
        bench.loop.advance(SOON);
        assertThat(known()).startsWith(late.mac()).doesNotContain(ofVlan300());

        bench.log.append(new Command.SetVip(
                "web", VipDefinition.of(VipAddress.parse("192.0.2.100/24")).on(new InterfaceChoice.Named("vlan300"))));
        bench.moved();
        bench.loop.advance(SOON);
        assertThat(known()).startsWith(late.mac(), ofVlan300());
        bench.loop.advance(Duration.ofMinutes(1));
        assertThat(known()).hasSize(32);
    }

    @Test
    void areToldOnceForManyChanges() {
        bench.start();
        bench.log.takeProposed();
        for (int index = 100; index < 110; index++) {
            change(SimulatedLinkTable.up(index, "veth" + index));
        }
        bench.loop.advance(SOON);
        assertThat(bench.log.takeProposed()).hasSize(1);
    }

    private static MacAddress ofVlan300() {
        return SimulatedLinkTable.up(300, "vlan300").mac();
    }

    private void change(Link link) {
        bench.links.put(link);
        bench.loop.run(() -> bench.cluster().holder().observe(new NetworkEvent.LinkChanged(link)));
    }

    private List<MacAddress> known() {
        return bench.log.state().member(A).orElseThrow().macs();
    }
}
