package dev.quorumvip.agent.app.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.raft.transport.JoinToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterSecretFileTest {
    private Path file;

    ClusterSecretFileTest(@TempDir Path temp) {
        file = temp.resolve("secret");
    }

    @Test
    void takesWhatStandsBetweenWhiteSpace() throws IOException {
        write("\t 0123456789 abcdef \r\n\n", "rw-------");

        assertThat(ClusterSecret.read(file).bytes()).asString().isEqualTo("0123456789 abcdef");
        assertThat(fixture().loaded().warnings()).isEmpty();
    }

    /** Agents that run have it as it is: reading another one would part them. */
    @Test
    void aByteOrderMarkCountsAndIsWarnedOf() throws IOException {
        write("\uFEFF0123456789abcdef\n", "rw-------");
        assertThat(ClusterSecret.read(file).bytes()).hasSize(19);
        assertThat(fixture().warnings())
                .singleElement()
                .asString()
                .contains("byte-order mark", "plain text on every node");
        Files.write(file, "0123456789abcdef\n".getBytes(StandardCharsets.UTF_16));
        assertThat(fixture().warnings()).singleElement().asString().contains("saved as UTF-16");
        Files.write(file, new byte[] {-1, -2, 3, 4, 5, 6, 7, 8, 9, 1, 2, 3, 4, 5, 6, 7, 8, 9});
        assertThat(fixture().warnings()).as("no text at all").isEmpty();
    }

    @Test
    void refusesShortSecret() throws IOException {
        write("0123456789abcde\n", "rw-------");

        assertThat(problems())
                .containsExactly(message(file + " holds a secret of 15 bytes, but must hold at least 16"));
    }

    @Test
    void refusesMissingFile() {
        assertThat(problems()).containsExactly(message(file + " does not exist"));
    }

    @Test
    void refusesDirectory() throws IOException {
        Files.createDirectory(file);

        assertThat(problems()).containsExactly(message(file + " is not a file"));
    }

    @Test
    void refusesLargeFile() throws IOException {
        write("x".repeat(4097), "rw-------");

        assertThat(problems())
                .containsExactly(message(file + " is larger than 4096 bytes: check that the path is correct"));
    }

    @Test
    void explainsWhyAFileCannotBeRead() {
        // Opens for everybody, but fails at the first read with EIO: address 0 of a process is not mapped.
        file = Path.of("/proc/self/mem");

        assertThat(problems())
                .singleElement()
                .asString()
                .startsWith(message("/proc/self/mem cannot be read: Input/output error"));
    }

    @Test
    void warnsIfEverybodyMayReadIt() throws IOException {
        write("0123456789abcdef", "rw-r--r--");

        assertThat(fixture().warnings())
                .containsExactly(
                        message(file + " can be read by every user of this machine: run 'chmod 0600 " + file + "'"));
    }

    @Test
    void neverShowsTheSecret() throws IOException {
        write("0123456789abcdef", "rw-------");

        assertThat(fixture().load().toString())
                .contains("ClusterSecret[16 bytes]")
                .doesNotContain("0123456789abcdef");
    }

    @Test
    void eachSettingTakesATokenOrTheSecret() throws IOException {
        ClusterSecret secret = ClusterSecret.generate();
        JoinToken token = JoinToken.of(secret.bytes(), new JoinToken.Terms(1, false));
        for (ConfigKey key : List.of(ConfigKey.TOKEN, ConfigKey.TOKEN_FILE, ConfigKey.CLUSTER_SECRET_FILE)) {
            AgentConfig expiring = joining(key, token.text()).load();
            assertThat(expiring.token()).contains(token);
            assertThat(expiring.clusterSecret()).isEmpty();
            assertThat(expiring.toString()).doesNotContain(token.text());
            assertThat(joining(key, new String(secret.bytes(), StandardCharsets.US_ASCII))
                            .load()
                            .clusterSecret())
                    .contains(secret);
            assertThat(joining(key, token.text().substring(0, 20)).problems())
                    .singleElement()
                    .asString()
                    .contains("incomplete or damaged");
            assertThat(joining(key, token.text()).without(ConfigKey.JOIN).problems())
                    .singleElement()
                    .asString()
                    .contains("name a member with --join");
        }
        assertThat(fixture()
                        .flag(ConfigKey.JOIN, "192.0.2.2")
                        .flag(ConfigKey.TOKEN, token.text())
                        .problems())
                .containsExactly("token (--token): cannot be combined with cluster-secret-file: remove one of them");
    }

    @Test
    void theTokenFileMayGoOnceTheAgentHasTheSecret(@TempDir Path data) throws IOException {
        ConfigFixture fixture = ConfigFixture.complete()
                .flag(ConfigKey.DATA_DIR, data.toString())
                .flag(ConfigKey.TOKEN_FILE, file.toString());
        assertThat(fixture.problems()).singleElement().asString().contains("does not exist");

        Files.createFile(data.resolve("secrets"));

        assertThat(fixture.load().token()).isEmpty();
    }

    private ConfigFixture joining(ConfigKey key, String value) throws IOException {
        write(value + "\n", "rw-------");
        return ConfigFixture.complete()
                .flag(ConfigKey.JOIN, "192.0.2.2")
                .flag(key, key == ConfigKey.TOKEN ? value : file.toString());
    }

    private void write(String content, String permissions) throws IOException {
        Files.writeString(file, content);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }

    private ConfigFixture fixture() {
        return ConfigFixture.complete().flag(ConfigKey.CLUSTER_SECRET_FILE, file.toString());
    }

    private List<String> problems() {
        return fixture().problems();
    }

    private static String message(String reason) {
        return "cluster-secret-file (--cluster-secret-file): " + reason;
    }
}
