package dev.quorumvip.agent.linux;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SharedLibraryTest {
    @Test
    void findsWhatThisMachineHas() {
        assertThat(SharedLibrary.canBeLoaded("libc.so.6")).isTrue();
        assertThat(SharedLibrary.canBeLoaded("libnone.so.7")).isFalse();
    }
}
