package dev.quorumvip.agent.serving.holder;

import static dev.quorumvip.agent.serving.holder.HolderBench.ETH0;
import static dev.quorumvip.agent.serving.holder.HolderBench.ETH1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.serving.holder.StrayAddresses.Sought;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The VIP web, 192.0.2.10, which this node would have on eth0. */
class StrayAddressesTest {
    private static final AssignedVip WEB = HolderBench.vip("web", 1, "192.0.2.10/24");
    private static final InetAddress IP = WEB.addresses().getFirst().ip();

    private final HolderBench bench = new HolderBench();

    @Test
    void findsAVipThatSomebodyElsePutHereAndSaysWhereAndHowToTakeItOff() throws IOException {
        bench.addresses.addStrange(ETH0, IP, 24);
        assertThat(strays())
                .extracting(StrayAddress::vip, StrayAddress::remedy, StrayAddress::answered)
                .containsExactly(tuple("web", "ip address del 192.0.2.10/24 dev eth0", true));
    }

    @Test
    void tellsWhatIsOnAnotherInterfaceFromWhatClientsFind() throws IOException {
        bench.addresses.addStrange(ETH1, IP, 32);
        assertThat(strays())
                .extracting(stray -> stray.link().name(), StrayAddress::answered)
                .containsExactly(tuple("eth1", false));
    }

    @Test
    void countsWhatStandsBesideItsOwnAndNotItsOwn() throws IOException {
        bench.keeper.keep(List.of(WEB), bench.confirm().lease());
        assertThat(bench.addresses.ours()).containsExactly("192.0.2.10/32");
        assertThat(strays()).isEmpty();
        bench.addresses.addStrange(ETH0, IP, 24);
        assertThat(strays()).extracting(stray -> stray.address().prefixLength()).containsExactly(24);
        bench.keeper.letGoAll("a test");
        assertThat(strays()).isEmpty();
    }

    @Test
    void doesNotMindOtherAddresses() throws IOException {
        bench.addresses.addStrange(ETH0, InetAddress.ofLiteral("192.0.2.1"), 24);
        assertThat(strays()).isEmpty();
    }

    private List<StrayAddress> strays() throws IOException {
        return bench.keeper.strays().of(List.of(Sought.of(WEB)));
    }
}
