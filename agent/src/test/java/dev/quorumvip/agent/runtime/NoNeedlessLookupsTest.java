package dev.quorumvip.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The JVM of the tests has this resolver too. */
class NoNeedlessLookupsTest {
    @Test
    void looksUpNamesButNotAddresses() throws IOException {
        InetAddress found = InetAddress.getByName("localhost");

        assertThat(found.isLoopbackAddress()).isTrue();
        assertThat(InetAddress.getByAddress(found.getAddress()).getHostName()).isEqualTo(found.getHostAddress());
    }

    @Test
    void doesNotLookUpTheOwnNameForTheJvmButDoesSoForOthersRightAfterwards() throws IOException {
        String own = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();

        assertThat(ManagementFactory.getRuntimeMXBean().getName()).endsWith("@localhost");
        // It may fail, because not every machine knows its own name.
        assertThat(String.valueOf(catchThrowable(() -> InetAddress.getByName(own))))
                .doesNotContain("not looked up");
    }
}
