package dev.quorumvip.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.linux.process.Program;
import dev.quorumvip.agent.net.rest.RunningServer;
import dev.quorumvip.cli.Execution;
import dev.quorumvip.cli.QuorumVip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Every secret in these tests contains {@code s3cr3t}. */
class BugReportCommandTest {
    private final RunningServer server = new RunningServer();
    private final Path directory;
    private String journal = "";

    BugReportCommandTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void hasTheStateOfTheAgentAndTheMachineButNoSecret() throws IOException {
        Path definition = Files.writeString(directory.resolve("web.yaml"), """
                address: 10.0.0.5/24
                healthChecks:
                  - {name: page, http: {port: 80, path: '/up?key=s3cr3t-query', headers: {X-Key: s3cr3t-header}}}
                  - {name: db, exec: {command: [/usr/bin/mysqladmin, -ps3cr3t-argument]}}
                """);
        Execution.of("vip", "set", "web", "-f", definition.toString(), "--http", server.hostPort())
                .succeeded();
        Path secret = Files.writeString(directory.resolve("secret"), "s3cr3t-of-the-cluster\n");
        Path variables = Files.writeString(directory.resolve("env"), "PGPASSWORD=s3cr3t-variable\n");
        journal = """
                VIP bound vip="web"
                a hook failed reason="exit status 7: s3cr3t-output"
                0.5.0 logs [/usr/bin/mysqladmin, -ps3cr3t-argument] and s3cr3t-header
                GET http://user:s3cr3t@host/deleted?token=s3cr3t-former
                Started quorumvip start --join 192.0.2.1 --token qvt1.1800000000.s3cr3t
                s3cr3t-of-the-cluster s3cr3t-variable s3cr3t-hook s3cr3t-founding s3cr3t-process
                """;

        String report = report("""
                # s3cr3t-comment
                iface: eth7
                cluster-secret-file: %s
                hooks: {web: {master: [/usr/local/bin/promote, s3cr3t-hook], timeout: 10s}}
                provider: {command: [/usr/local/bin/cloud, --token=s3cr3t-provider]}
                allowed-check-commands: [[/usr/bin/psql, s3cr3t-list], /usr/bin/redis-cli -a s3cr3t-line]
                vips: {db: {address: 10.0.0.6, healthChecks: [{name: a, http: {port: 80, headers: {A: s3cr3t-founding}}}]}}
                """.formatted(secret), "--env-file", variables.toString());

        assertThat(report)
                .doesNotContain("s3cr3t", "not available")
                .contains("10.0.0.5/24", "X-Key", "/up?", "/usr/bin/mysqladmin", "node-2", "quorumvip_verdict")
                .contains("iface: eth7", "/usr/local/bin/promote", "10s", "/usr/bin/redis-cli", "PGPASSWORD")
                .contains("VIP bound vip=\"web\"", "exit status 7", "==== events ====", "==== uname -a ====");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cluster-secret: s3cr3t",
                "token: s3cr3t",
                "cluster-secret-file: /s3cr3t",
                "tls-key-file: s3cr3t",
                "hooks: {web: {master: curl -u s3cr3t}}",
                "hooks: {web: {master: ['/bin/notify s3cr3t']}}",
                "provider: {env: {KEY: s3cr3t}}",
                "vips: {web: {healthCheck: {header: s3cr3t}}}",
                "hooks: [s3cr3t",
                "s3cr3t"
            })
    void aWrongConfigurationShowsNoSecret(String config) throws IOException {
        assertThat(report(config)).doesNotContain("s3cr3t").contains("quorumvip.yaml ====");
    }

    @Test
    void worksWithoutAnAgentAndSaysWhatIsMissing() throws IOException {
        server.close();
        journal = "the data directory cannot be written";
        Path file = directory.resolve("report");

        Execution done = run("data-dir: " + directory, file.toString());

        done.succeeded();
        assertThat(done.err()).contains("not available", "status");
        assertThat(file).content().contains("cannot reach the agent", "==== stored definitions ====", journal);
    }

    @Test
    void writesAPrivateFileAndReplacesNone() throws IOException {
        Path file = directory.resolve("report");
        run("", file.toString()).succeeded();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");

        Files.writeString(file, "mine");
        Execution again = run("", file.toString());

        assertThat(again.code()).isEqualTo(1);
        assertThat(again.err()).contains("exists");
        assertThat(file).hasContent("mine");
    }

    private String report(String config, String... options) throws IOException {
        Execution done =
                run(config, Stream.concat(Stream.of("-"), Stream.of(options)).toArray(String[]::new));
        done.succeeded();
        return done.out() + done.err();
    }

    private Execution run(String config, String... words) throws IOException {
        Path file = Files.writeString(directory.resolve("quorumvip.yaml"), config);
        BugReportCommand command = new BugReportCommand(
                Map.of("QUORUMVIP_TOKEN", "s3cr3t-process", "HOME", "s3cr3t-home"),
                inspection -> List.of(),
                tool -> new Program.Output(OptionalInt.of(0), tool.getFirst().equals("journalctl") ? journal : ""));
        return Execution.run(
                QuorumVip.configured(new CommandLine(command)),
                Stream.concat(Stream.of(words), Stream.of("--config", file.toString(), "--http", server.hostPort()))
                        .toArray(String[]::new));
    }
}
