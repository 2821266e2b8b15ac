package dev.quorumvip.allocation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AddressHistoryTest {
    private static Pool pool(String name, String range) {
        return Pool.of(name, List.of(range), true, 0, new PoolAccess(Set.of(), Map.of(), false, Map.of(), false));
    }

    private static final List<Pool> LAN = List.of(pool("lan", "192.0.2.1-192.0.2.5"));

    private static Set<Address> hosts(Integer... numbers) {
        return Stream.of(numbers).map(n -> Address.parse("192.0.2." + n)).collect(Collectors.toSet());
    }

    @Test
    void listsFreedAddressesInTheirOrderAlsoAfterARestartAndAMistypedRange() {
        AddressHistory history =
                AddressHistory.NONE.with(LAN, hosts(1, 2, 3, 4)).with(LAN, hosts(1, 2, 3));
        String status = AddressHistory.format(history.of("lan"));
        assertThat(status).isEqualTo("192.0.2.4,192.0.2.1-192.0.2.3");

        history = AddressHistory.NONE
                .restoring("lan", status)
                .with(List.of(pool("lan", "192.0.20.1-192.0.20.5")), hosts(1, 3))
                .with(LAN, hosts(1, 3));

        assertThat(AddressHistory.format(history.of("lan"))).isEqualTo("192.0.2.4,192.0.2.2,192.0.2.1,192.0.2.3");
        Set<Address> taken = hosts(1, 3);
        FreeAddresses free = new FreeAddresses(LAN.getFirst(), history, taken::contains);
        for (int expected : List.of(5, 4, 2)) {
            assertThat(free.next(Family.IPV4)).contains(Address.parse("192.0.2." + expected));
            taken.addAll(hosts(expected));
        }
        assertThat(free.next(Family.IPV4)).isEmpty();
    }

    @Test
    void aRenamedPoolInheritsTheHistory() {
        AddressHistory history =
                AddressHistory.NONE.with(LAN, hosts(1)).with(List.of(pool("new", "192.0.2.0/24")), Set.of());

        assertThat(history.of("new")).containsExactlyElementsOf(hosts(1));
    }

    @Test
    void ignoresInvalidEntriesAndStaysBounded() {
        AddressHistory history =
                AddressHistory.NONE.restoring("lan", "x,,192.0.2.9-192.0.2.1,-,2001:db8::1-2001:db9::1");

        assertThat(history.with(LAN, Set.of()).of("lan")).hasSize(AddressHistory.MOST_FREED);
    }
}
