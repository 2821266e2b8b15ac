package dev.quorumvip.agent.elect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.elect.LocalHost.Place;
import org.junit.jupiter.api.Test;

class LocalHostTest {
    @Test
    void knowsItsOwnAddressesFromOthers() {
        assertThat(LocalHost.of("127.0.0.1")).isEqualTo(Place.HERE);
        assertThat(LocalHost.of("[::1]")).isEqualTo(Place.HERE);
        assertThat(LocalHost.of("192.0.2.1")).isEqualTo(Place.ELSEWHERE);
    }

    @Test
    void doesNotKnowWhereANameIsThatCannotBeResolved() {
        String tooLong = "x".repeat(64) + ".example";
        assertThat(LocalHost.of(tooLong)).isEqualTo(Place.UNKNOWN);
    }

    @Test
    void tellsAddressesFromNames() {
        assertThat(LocalHost.isAddress("192.0.2.1")).isTrue();
        assertThat(LocalHost.isAddress("[2001:db8::1]")).isTrue();
        assertThat(LocalHost.isAddress("consul.example")).isFalse();
    }
}
