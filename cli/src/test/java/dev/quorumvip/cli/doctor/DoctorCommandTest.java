package dev.quorumvip.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.net.rest.FakeControlPlane.Mood;
import dev.quorumvip.agent.net.rest.RunningServer;
import dev.quorumvip.agent.testkit.Ports;
import dev.quorumvip.cli.CommandLineRun;
import dev.quorumvip.cli.doctor.CheckOutcome.Level;
import dev.quorumvip.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DoctorCommandTest {
    private static final Check FINE = () -> new CheckOutcome(Level.OK, "java", "25", "");
    private static final Check DOUBTFUL = () -> new CheckOutcome(Level.WARN, "disk", "slow", "buy a faster one");
    private static final Check BROKEN = () -> new CheckOutcome(Level.FAIL, "cable", "loose", "plug it in");

    @Test
    void printsOneLineACheckAndSucceedsWithoutAFailure() {
        CommandLineRun run = doctor(List.of(FINE, DOUBTFUL));

        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).isEqualTo("""
                        OK    java                      25
                        WARN  disk                      slow  → buy a faster one
                        """);
    }

    @Test
    void goesOnAfterAFailureAndExitsWithOne() {
        CommandLineRun run = doctor(List.of(BROKEN, FINE));

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out().lines()).hasSize(2).first().asString().startsWith("FAIL  cable");
    }

    @Test
    void needsNoOptions() {
        CommandLineRun run = onThisMachine();

        assertThat(run.out().lines())
                .allMatch(line -> line.matches("(OK  |INFO|WARN|FAIL)  .*"))
                .anyMatch(line -> line.startsWith("WARN  configuration")
                        && line.contains("no value given for data-dir, bind-cluster, iface"))
                .anyMatch(line -> line.contains("CAP_NET_ADMIN"))
                .noneMatch(line -> line.contains("interface"));
    }

    @Test
    void checksWhatItIsToldOfAndReportsWrongValues(@TempDir Path temp) {
        CommandLineRun run = onThisMachine(
                "--data-dir=" + temp,
                "--bind-cluster=127.0.0.1:18811",
                "--bind-http=non_sense",
                "--iface=qvnone0",
                "--initial-peers=127.0.0.1:18811,127.0.0.1:1,127.0.0.1:2");

        List<String> lines = run.out().lines().toList();
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(lines)
                .anyMatch(line -> line.startsWith("FAIL  configuration") && line.contains("bind-http (--bind-http)"))
                .anyMatch(line -> line.startsWith("FAIL  interface qvnone0"))
                .anyMatch(line -> line.contains("data directory") && line.contains(temp.toString()))
                .anyMatch(line -> line.contains("bind-cluster TCP"))
                .anyMatch(line -> line.contains("bind-cluster UDP"));
        assertThat(lines.stream().filter(line -> line.startsWith("WARN  peer 127.0.0.1:")))
                .hasSize(2);
        assertThat(Arrays.asList(temp.toFile().list())).isEmpty();
    }

    @Test
    void beforeInitItNamesInitAndNoInterface(@TempDir Path temp) throws IOException {
        Path file = Files.writeString(
                temp.resolve("quorumvip.yaml"),
                "data-dir: %s\niface: auto\ncluster-secret-file: %s".formatted(temp, temp.resolve("secret")));

        assertThat(onThisMachine("--config=" + file).out())
                .containsPattern("WARN +configuration .*not set up yet: run 'quorumvip init")
                .doesNotContain("interface auto", "FAIL  configuration");
    }

    @Test
    void anotherUserIsSentToSudoAndStillSeesTheAgentsFindings(@TempDir Path temp) {
        try (RunningServer agent = new RunningServer()) {
            agent.plane.mood = Mood.NO_QUORUM;

            CommandLineRun run = CommandLineRun.of(
                    new DoctorCommand(loader(), config -> Checks.ofThisMachine(config, directory -> false)),
                    "--data-dir=" + temp,
                    "--bind-http=" + agent.hostPort());

            assertThat(run.exitCode()).isEqualTo(1);
            assertThat(run.out())
                    .contains("run 'sudo quorumvip doctor'", "is served by the running agent")
                    .containsPattern("FAIL +node-1 +node-1 has no quorum")
                    .doesNotContain("writable", "CAP_NET_ADMIN");
        }
    }

    @Test
    void checksTheStaticPodUnlessAnotherAgentIsConfigured(@TempDir Path temp) throws IOException {
        Path config = Files.writeString(
                temp.resolve("quorumvip.yaml"), "bind-cluster: 127.0.0.1\niface: auto\ndata-dir: " + temp);
        TlsFiles tls = new TlsFiles(temp.resolve("tls.crt"), temp.resolve("tls.key"), temp.resolve("ca.crt"));
        DoctorCommand doctor = new DoctorCommand(
                loader(),
                seen -> List.of(() -> new CheckOutcome(Level.OK, "seen", seen.dataDir() + " " + seen.problems(), "")),
                config,
                tls);

        assertThat(CommandLineRun.of(doctor).out()).contains("a static Pod", "Optional[" + temp + "]", "tls.crt");
        assertThat(CommandLineRun.of(doctor, "--bind-cluster=127.0.0.2").out()).doesNotContain(temp.toString());
    }

    private static CommandLineRun doctor(List<Check> checks) {
        return CommandLineRun.of(new DoctorCommand(loader(), config -> checks));
    }

    private static CommandLineRun onThisMachine(String... args) {
        return CommandLineRun.of(new DoctorCommand(loader(), Checks::ofThisMachine), args);
    }

    /** With a port of its own, so that no agent of this machine is asked. */
    private static AgentConfigLoader loader() {
        return new AgentConfigLoader(Map.of("QUORUMVIP_BIND_HTTP", "127.0.0.1:" + Ports.free()), () -> "node1");
    }
}
