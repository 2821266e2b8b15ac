package dev.quorumvip.agent.serving.holder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import dev.quorumvip.agent.model.SettableClock;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.SimulatedAddressTable;
import dev.quorumvip.agent.serving.address.SimulatedAddressTable.Call;
import dev.quorumvip.agent.serving.address.SimulatedLinkTable;
import dev.quorumvip.agent.serving.holder.StaleAddresses.Recorded;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StaleAddressesTest {
    private static final InetAddress MARKED = InetAddress.ofLiteral("192.0.2.10");
    private static final InetAddress RECORDED = InetAddress.ofLiteral("192.0.2.11");
    private static final InetAddress STRANGE = InetAddress.ofLiteral("192.0.2.12");

    private final SimulatedAddressTable addresses = new SimulatedAddressTable(new SettableClock(), 3);
    private final SimulatedLinkTable links = new SimulatedLinkTable();

    @BeforeEach
    void anEarlierLifeLeftSomething() throws IOException {
        links.put(SimulatedLinkTable.up(3, "eth0"));
        addresses.bind(3, MARKED, 32, Duration.ofHours(1));
        // As on a kernel that keeps no protocol number.
        addresses.addStrange(3, RECORDED, 32);
        addresses.addStrange(3, STRANGE, 24);
        addresses.takeDone();
    }

    @Test
    void takesOffWhatIsMarkedAndWhatWasRecordedAndNothingElse() throws IOException {
        StaleAddresses.clear(addresses, links, List.of(new Recorded("eth0", RECORDED, 32)), Set.of());
        assertThat(addresses.list()).extracting(BoundAddress::ip).containsExactly(STRANGE);
    }

    @Test
    void leavesTheAddressesOfOtherAgents() throws IOException {
        StaleAddresses.clear(addresses, links, List.of(), Set.of(MARKED));
        assertThat(addresses.list()).extracting(BoundAddress::ip).contains(MARKED);
    }

    @Test
    void takesOffARecordedAddressUnderEveryPrefix() throws IOException {
        addresses.addStrange(3, MARKED, 24);
        addresses.addStrange(4, MARKED, 24);
        StaleAddresses.clear(addresses, links, List.of(new Recorded("eth0", STRANGE, 32)), Set.of());
        assertThat(addresses.list())
                .extracting(BoundAddress::ip, BoundAddress::interfaceIndex)
                .containsExactly(tuple(RECORDED, 3), tuple(MARKED, 4));
    }

    @Test
    void passesOverWhatWasOnAnInterfaceThatIsGone() throws IOException {
        StaleAddresses.clear(addresses, links, List.of(new Recorded("eth7", RECORDED, 32)), Set.of());
        assertThat(addresses.list()).extracting(BoundAddress::ip).containsExactly(RECORDED, STRANGE);
    }

    @Test
    void doesNotGoOnWhenNothingCanBeListed() {
        addresses.fail(Call.LIST);
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> StaleAddresses.clear(addresses, links, List.of(), Set.of()));
    }

    @Test
    void doesNotGoOnWhenALeftoverCannotBeTakenOff() {
        addresses.fail(Call.UNBIND);
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> StaleAddresses.clear(addresses, links, List.of(), Set.of()));
    }

    @Test
    void doesNotGoOnWhenTheInterfacesCannotBeRead() {
        links.fail();
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() ->
                        StaleAddresses.clear(addresses, links, List.of(new Recorded("eth0", RECORDED, 32)), Set.of()));
    }
}
