package dev.quorumvip.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.app.config.ConfigEdit;
import dev.quorumvip.agent.net.rest.RunningServer;
import dev.quorumvip.cli.Execution;
import dev.quorumvip.cli.QuorumVip;
import dev.quorumvip.cli.members.MembersCommand;
import dev.quorumvip.cli.service.AgentService;
import dev.quorumvip.cli.service.WitnessCertificate;
import dev.quorumvip.cli.terminal.Confirmation;
import dev.quorumvip.client.Endpoint;
import dev.quorumvip.tls.TlsFiles;
import dev.quorumvip.tls.TlsRole;
import dev.quorumvip.tls.testing.TestCa;
import dev.quorumvip.tls.testing.TestIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The command that {@code members add} prints beside a static Pod, run on another machine. One agent answers for both. */
@Timeout(180)
class WitnessJoinTest {
    private static final TestCa CA = TestCa.named("the control plane's CA");
    private static final String SECRET = "0123456789abcdef0123456789abcdef";

    private final TestIdentity identity = TestIdentity.of(CA, TlsRole.AGENT);
    private final RunningServer agent = new RunningServer(identity.identity(), identity.identity());
    private final Path pod;
    private final Path etc;
    private final TlsFiles tls;
    private final AgentService service;
    private final List<String> parts;

    WitnessJoinTest(@TempDir Path directory) throws IOException {
        pod = directory.resolve("run");
        etc = directory.resolve("etc");
        tls = CA.issue(TlsRole.AGENT).writeTo(Files.createDirectories(pod.resolve("tls")), CA);
        Files.writeString(pod.resolve("cluster.secret"), SECRET);
        WitnessCertificate issued = WitnessCertificate.read(tls);
        parts = List.of(issued.certificate(), issued.key(), issued.authorities());
        service = new AgentService(etc, directory.resolve("data"), System.getProperty("user.name"), () -> {});
    }

    @AfterEach
    void close() throws IOException {
        agent.close();
        identity.close();
    }

    @Test
    void oneCommandGivesTheWitnessTheSecretTheCertificateAndItsVote() throws IOException {
        join(printed(pod)).succeeded();

        assertThat(etc.resolve("cluster.secret")).hasContent(SECRET);
        assertThat(etc.resolve("quorumvip.yaml")).content().contains("iface: none", "quorumvip.io/witness=true");
        assertThat(config().problems(etc.resolve("quorumvip.yaml"))).isEmpty();
        TlsFiles own = service.witnessTls().orElseThrow();
        assertThat(WitnessCertificate.read(own)).isEqualTo(WitnessCertificate.read(tls));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(own.key())))
                .isEqualTo("rw-------");
        join(printed(pod.resolve("none"))).succeeded();
        assertThat(printed(pod)).matches("quorumvip join \\S+ --token qvw1\\S{44} --witness");
    }

    @Test
    void theSecretAndTheCertificateThemselvesAdmitAWitness() throws IOException {
        join(withCredentials()).succeeded();

        assertThat(WitnessCertificate.read(service.witnessTls().orElseThrow())).isEqualTo(WitnessCertificate.read(tls));
    }

    @Test
    void theTokenOfAControlPlaneIsOnlyForAWitness() {
        Execution refused = join(printed(pod).replace(" --witness", ""));

        assertThat(refused.code()).isEqualTo(2);
        assertThat(refused.err()).contains("requires --witness");
        assertThat(etc).doesNotExist();
    }

    @Test
    void aWitnessThatWasResetJoinsAgain() throws IOException {
        join(printed(pod)).succeeded();

        join(printed(pod)).succeeded();

        assertThat(config().labels()).containsExactly("quorumvip.io/witness=true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{zone: a, rack: 07}", "[zone=a, rack=07]", "zone=a,rack=07"})
    void keepsTheLabelsOfTheConfigurationFile(String labels) throws IOException {
        Files.writeString(Files.createDirectories(etc).resolve("quorumvip.yaml"), "labels: " + labels);

        join(printed(pod)).succeeded();

        assertThat(config().labels()).containsExactlyInAnyOrder("zone=a", "rack=07", "quorumvip.io/witness=true");
    }

    @Test
    void aDamagedCommandChangesNothing() {
        String command = withCredentials();
        List<UnaryOperator<String>> slips = List.of(
                text -> text.substring(0, text.length() - 200),
                text -> text + "!",
                text -> text.replaceFirst("--certificate .*", "--certificate YQBiAGM="),
                text -> text.replace(" --witness", ""));

        assertThat(slips).allSatisfy(slip -> {
            Execution refused = join(slip.apply(command));
            assertThat(refused.code()).isEqualTo(2);
            assertThat(refused.err()).contains("--certificate");
        });
        assertThat(etc).doesNotExist();
    }

    private String withCredentials() {
        return "quorumvip join 192.0.2.11 --token " + SECRET + " --witness --certificate "
                + Base64.getEncoder().encodeToString(String.join("\0", parts).getBytes(StandardCharsets.UTF_8));
    }

    private ConfigEdit config() throws IOException {
        return ConfigEdit.of(etc.resolve("quorumvip.yaml"));
    }

    private String printed(Path staticPod) {
        Execution add = run(
                new MembersCommand(Confirmation.onTerminal(), service, staticPod),
                "add",
                "--http=" + agent.hostPort(),
                "--tls-cert-file=" + tls.certificate(),
                "--tls-key-file=" + tls.key(),
                "--tls-ca-file=" + tls.authorities());
        add.succeeded();
        return add.out().strip();
    }

    private Execution join(String printed) {
        assertThat(printed).startsWith("quorumvip join ");
        List<String> words = new ArrayList<>(
                List.of(printed.substring("quorumvip join ".length()).split(" ")));
        words.add("--bind-cluster=192.0.2.31:8800");
        PretendedMachine machine = new PretendedMachine();
        machine.secret = SECRET.getBytes(StandardCharsets.US_ASCII);
        machine.certificate = parts;
        machine.answering.add(JoinCommand.address(words.getFirst(), InitCommand.PORT));
        return run(new JoinCommand(service, Endpoint.http(agent.hostPort()), machine), words.toArray(String[]::new));
    }

    private static Execution run(Object command, String... arguments) {
        return Execution.run(QuorumVip.configured(new CommandLine(command)), arguments);
    }
}
