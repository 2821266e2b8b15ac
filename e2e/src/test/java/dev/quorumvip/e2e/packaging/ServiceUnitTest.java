package dev.quorumvip.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.app.config.ConfigKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The systemd unit grants what the agent needs, and no more; its settings are ones that the agent knows. */
class ServiceUnitTest {
    private static final Path PACKAGING = Path.of("..", "packaging");

    @Test
    void grantsThreeCapabilitiesToAnUnprivilegedUser() throws IOException {
        assertThat(words("CapabilityBoundingSet"))
                .containsExactlyInAnyOrder("CAP_NET_ADMIN", "CAP_NET_RAW", "CAP_SYS_RESOURCE");
        assertThat(words("AmbientCapabilities")).isEqualTo(words("CapabilityBoundingSet"));
        assertThat(words("User")).containsExactly("quorumvip");
        assertThat(words("NoNewPrivileges")).containsExactly("yes");
        assertThat(words("ProtectSystem")).containsExactly("strict");
    }

    @Test
    void leavesOpenTheSocketsThatTheAgentNeeds() throws IOException {
        assertThat(words("RestrictAddressFamilies"))
                .containsExactlyInAnyOrder("AF_UNIX", "AF_INET", "AF_INET6", "AF_NETLINK", "AF_PACKET");
    }

    @Test
    void doesNotForbidWhatACompilerAtRunTimeDoes() throws IOException {
        assertThat(words("MemoryDenyWriteExecute")).isEmpty();
    }

    /** With {@code pgrep}, for one. */
    @Test
    void letsHealthChecksSeeOtherUsersProcesses() throws IOException {
        assertThat(words("ProtectProc")).isEmpty();
        assertThat(words("ProcSubset")).isEmpty();
    }

    @Test
    void restartsWhateverHappensAndLeavesTimeToHandOver() throws IOException {
        assertThat(words("Restart")).containsExactly("always");
        assertThat(words("StartLimitIntervalSec")).containsExactly("0");
        assertThat(words("TimeoutStopSec")).containsExactly("45s");
        assertThat(words("KillMode")).containsExactly("mixed");
    }

    @Test
    void isStartedWhenTheAgentSaysSo() throws IOException {
        assertThat(words("Type")).containsExactly("notify");
        assertThat(words("RestartPreventExitStatus")).containsExactly("78");
    }

    /** As it is, and with what is commented out: a line that says how. */
    @Test
    void settingsAreOnesOfTheAgent() throws IOException {
        Set<String> known =
                Arrays.stream(ConfigKey.values()).map(ConfigKey::yaml).collect(Collectors.toSet());
        List<String> settings = Files.readAllLines(PACKAGING.resolve("quorumvip.yaml")).stream()
                .filter(line -> line.matches("#?[a-z-]+: .*"))
                .map(line -> line.replaceFirst("^#", "").replaceFirst(":.*", ""))
                .toList();
        assertThat(settings)
                .contains(ConfigKey.INITIAL_PEERS.yaml(), ConfigKey.IFACE.yaml())
                .allSatisfy(name -> assertThat(known).contains(name));
        assertThat(words("Environment")).containsExactly("QUORUMVIP_CONFIG=/etc/quorumvip/quorumvip.yaml");
    }

    private static Collection<String> words(String key) throws IOException {
        return Files.readAllLines(PACKAGING.resolve("quorumvip.service")).stream()
                .filter(line -> line.startsWith(key + "="))
                .flatMap(line -> Arrays.stream(line.substring(key.length() + 1).split(" ")))
                .toList();
    }
}
