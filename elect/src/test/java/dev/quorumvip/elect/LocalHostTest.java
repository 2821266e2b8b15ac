package dev.quorumvip.elect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.elect.LocalHost.Place;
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
}
