package dev.quorumvip.agent.serving.layer2.conflict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.holder.StrayAddress;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimedAddressesTest {
    private static final InetAddress OWN = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress PEER = InetAddress.ofLiteral("192.0.2.2");

    /** Interface 1 is lo, 2 is the VIP's, 3 is another one, and 4 has a MAC address of VRRP. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "it is not here,                 192.0.2.10,   2=192.0.2.1,                        true",
        "beside the cluster address,     192.0.2.10,   2=192.0.2.1 2=192.0.2.10,           true",
        "before the cluster address,     192.0.2.10,   2=192.0.2.10 2=192.0.2.1,           true",
        "after another own address,      192.0.2.10,   2=192.0.2.7 2=192.0.2.10,           true",
        "beside an own IPv6 address,     2001:db8::10, 2=2001:db8::10 2=2001:db8::1,       true",
        "on keepalived's macvlan,        192.0.2.10,   2=192.0.2.1 4=192.0.2.10,           true",
        "the interface's first address,  192.0.2.10,   2=192.0.2.10 2=192.0.2.7,           false",
        "the only IPv6 address,          2001:db8::10, 2=192.0.2.1 2=2001:db8::10 2=fe80::1, false",
        "the cluster address,            192.0.2.1,    2=192.0.2.7 2=192.0.2.1,            false",
        "direct server return,           192.0.2.10,   2=192.0.2.1 1=192.0.2.10,           false",
        "in another network,             192.0.2.10,   2=192.0.2.1 3=192.0.2.10,           false",
        "another member is here,         192.0.2.10,   2=192.0.2.1 2=192.0.2.2,            false",
    })
    void blocksAnAddressUnlessTheMachineNeedsIt(String situation, String address, String machine, boolean blocked) {
        InetAddress vip = InetAddress.ofLiteral(address);
        List<BoundAddress> local = new ArrayList<>();
        List<StrayAddress> strays = new ArrayList<>();
        for (String each : machine.split(" ", -1)) {
            int index = each.charAt(0) - '0';
            InetAddress ip = InetAddress.ofLiteral(each.substring(2));
            local.add(new BoundAddress(ip, 24, index, false, Optional.empty()));
            if (ip.equals(vip)) {
                MacAddress mac = new MacAddress(index == 4 ? 0x00_00_5e_00_01_33L : index);
                Link link = new Link(index, "if" + index, mac, true, true);
                strays.add(new StrayAddress("web", new VipAddress(ip, 24), link, index == 2));
            }
        }

        Set<InetAddress> result = new ClaimedAddresses(Set.of(vip), Set.of(OWN), Set.of(PEER)).toBlock(strays, local);

        assertThat(result).isEqualTo(blocked ? Set.of(vip) : Set.of());
    }
}
