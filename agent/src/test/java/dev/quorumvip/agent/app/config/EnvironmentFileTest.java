package dev.quorumvip.agent.app.config;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnvironmentFileTest {
    private final Path file;
    private final List<ConfigProblem> problems = new ArrayList<>();

    EnvironmentFileTest(@TempDir Path temp) {
        file = temp.resolve("quorumvip.env");
    }

    @Test
    void readsWhatSystemdReadsHoweverItWasSaved() throws IOException {
        String text =
                "QUORUMVIP_IFACE=eth0\r\n; ours\r\n\r\n # and\r\nexport A = b\r\nQUORUMVIP_JOIN='a:1' \r\nEMPTY=\r\n"
                        .replace("A = b", "A=b=c");
        Files.write(file, ("\uFEFF" + text).getBytes(UTF_16LE));
        assertThat(under(Map.of()))
                .isEqualTo(Map.of("QUORUMVIP_IFACE", "eth0", "A", "b=c", "QUORUMVIP_JOIN", "a:1", "EMPTY", ""));
        Files.writeString(file, "\uFEFF" + text);
        assertThat(under(Map.of())).hasSize(4).containsEntry("QUORUMVIP_IFACE", "eth0");
        assertThat(problems).isEmpty();
    }

    @Test
    void theEnvironmentItselfWins() throws IOException {
        Files.writeString(file, "A=1\nB=2\n");
        assertThat(under(Map.of("A", "\"3\"\r"))).isEqualTo(Map.of("A", "3", "B", "2"));
    }

    @Test
    void namesTheLineThatIsNoAssignment() throws IOException {
        Files.writeString(file, "A=1\nB: 2\n");
        under(Map.of());
        assertThat(problems)
                .singleElement()
                .hasToString("env-file (" + file + " line 2): is neither NAME=VALUE nor a comment");
        Files.delete(file);
        problems.clear();
        under(Map.of());
        assertThat(problems).singleElement().asString().contains("--env-file", "cannot be read", file.toString());
    }

    @Test
    void saysWhereACommentBelongs() {
        assertThat(ConfigFixture.complete()
                        .without(ConfigKey.IFACE)
                        .env("QUORUMVIP_IFACE", "eth0 # the uplink")
                        .problems())
                .singleElement()
                .asString()
                .contains("'eth0 # the uplink'", "put comments on a separate line");
    }

    private Map<String, String> under(Map<String, String> environment) {
        return EnvironmentFile.under(environment, Optional.of(file.toString()), problems::add);
    }
}
