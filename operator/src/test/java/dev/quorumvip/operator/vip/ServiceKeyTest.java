package dev.quorumvip.operator.vip;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ServiceKeyTest {
    @Test
    void namesAVirtualIpReadablyAndAlwaysTheSame() {
        assertThat(new ServiceKey("default", "web").vip()).isEqualTo("default-web-82b3ade9d0");
    }

    @Test
    void tellsServicesApartThatReadAlike() {
        assertThat(new ServiceKey("a-b", "c").vip())
                .startsWith("a-b-c-")
                .isNotEqualTo(new ServiceKey("a", "b-c").vip());
    }

    @Test
    void keepsToTheLengthOfALabelWhateverTheNames() {
        String vip = new ServiceKey("n".repeat(51), "s".repeat(63)).vip();

        assertThat(vip).hasSize(62).matches("n{51}-[0-9a-f]{10}");
        assertThat(new ServiceKey("n".repeat(63), "t".repeat(63)).vip())
                .hasSize(63)
                .isNotEqualTo(new ServiceKey("n".repeat(63), "s".repeat(63)).vip());
    }
}
