package dev.quorumvip.operator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.quorumvip.operator.app.OperatorProcess;
import dev.quorumvip.operator.app.OperatorSettings;
import dev.quorumvip.operator.secrets.SecretNames;
import dev.quorumvip.tls.TlsFiles;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

class OperatorTest {
    private static OperatorSettings settings(String... arguments) {
        CommandLine command = Operator.command();
        command.parseArgs(arguments);
        return ((Operator) command.getCommand()).settings();
    }

    @Test
    void looksForAgentsInItsOwnNamespaceAndAmongStaticPods() {
        OperatorSettings settings = settings("--namespace=vips");
        assertThat(settings.agentNamespaces()).isEqualTo(Set.of("vips", "kube-system"));
        assertThat(settings.agentSelector())
                .isEqualTo("app.kubernetes.io/name=quorum-vip,app.kubernetes.io/component=agent");
        assertThat(settings.founders()).isEqualTo(3);
        assertThat(settings.zoneLabel()).isEqualTo("topology.kubernetes.io/zone");
        assertThat(settings.leaderElection()).isTrue();
        assertThat(settings.tls()).isEmpty();
    }

    @Test
    void namesEachReplicaAnew() {
        assertThat(settings().identity()).isNotEqualTo(settings().identity());
        assertThat(settings("--identity=me").identity()).isEqualTo("me");
    }

    @Test
    void reportsAllThatIsWrongAtOnce() {
        assertThatThrownBy(() -> settings(
                        "--founders=4",
                        "--http-port=70000",
                        "--agent-http-port=0",
                        "--tls-cert-file=/nowhere",
                        "--egress-except=10.0.0.0/8, 10.1.2.3/8,web"))
                .isInstanceOf(ParameterException.class)
                .hasMessageContaining("--founders is 4: use 1, 3, 5 or 7")
                .hasMessageContaining("--http-port is 70000: use a port number from 0 to 65535")
                .hasMessageContaining("--agent-http-port is 0: use a port number from 1 to 65535")
                .hasMessageContaining("--egress-except: '10.1.2.3/8' is an address and not a network")
                .hasMessageContaining("--egress-except: 'web' is not a network")
                .hasMessageContaining("must be used together: specify all three or none");
    }

    @Test
    void namesCertificateFilesThatCannotBeRead(@TempDir Path temp) throws Exception {
        Path there = Files.writeString(temp.resolve("tls.crt"), "x");
        Path missing = temp.resolve("tls.key");
        assertThatThrownBy(() ->
                        settings("--tls-cert-file=" + there, "--tls-key-file=" + missing, "--tls-ca-file=" + there))
                .isInstanceOf(ParameterException.class)
                .hasMessage(missing + " cannot be read");
        Files.writeString(missing, "x");
        assertThat(settings("--tls-cert-file=" + there, "--tls-key-file=" + missing, "--tls-ca-file=" + there)
                        .tls())
                .isEqualTo(Optional.of(new TlsFiles(there, missing, there)));
    }

    static Stream<Arguments> badKubeconfigs() {
        String withoutItsCa = """
                current-context: c
                contexts: [{name: c, context: {cluster: c}}]
                clusters: [{name: c, cluster: {server: "https://127.0.0.1:1", certificate-authority: no-such-file}}]
                """;
        return Stream.of(
                arguments(withoutItsCa, "no-such-file"),
                arguments("junk", "Cannot construct instance"),
                arguments("users: [{token: hush", "while parsing"));
    }

    @ParameterizedTest
    @MethodSource("badKubeconfigs")
    void saysWhyItCannotUseTheApi(String kubeconfig, String reason, @TempDir Path temp) throws Exception {
        Path file = Files.writeString(temp.resolve("kubeconfig"), kubeconfig);
        OperatorProcess process = new OperatorProcess(settings("--http-port=0"));
        System.setProperty("kubeconfig", file.toString());
        try {
            assertThatThrownBy(process::start)
                    .isInstanceOf(OperatorProcess.StartException.class)
                    .hasMessageContainingAll("KUBECONFIG", reason)
                    .hasMessageNotContaining("hush");
        } finally {
            System.clearProperty("kubeconfig");
            process.stop();
        }
    }

    @Test
    void filesThatItMakesItselfMayBeMissing(@TempDir Path temp) {
        String missing = temp.resolve("tls.crt").toString();
        OperatorSettings settings = settings(
                "--tls-cert-file=" + missing,
                "--tls-key-file=" + missing,
                "--tls-ca-file=" + missing,
                "--make-agent-tls=a",
                "--make-operator-tls=o");
        assertThat(settings.tls()).isPresent();
        assertThat(settings.secrets())
                .isEqualTo(new SecretNames(Optional.empty(), Optional.of(new SecretNames.Tls("a", "o"))));
        assertThat(settings().secrets().none()).isTrue();
        assertThatThrownBy(() -> settings("--make-agent-tls=a", "--tls-validity-days=0"))
                .hasMessageContaining("--make-agent-tls and --make-operator-tls must be used together")
                .hasMessageContaining("--tls-validity-days is 0");
    }

    @Test
    void endsWithTwoOnWrongUsage() {
        StringWriter said = new StringWriter();
        int code = Operator.command().setErr(new PrintWriter(said)).execute("--founders=2");
        assertThat(code).isEqualTo(2);
        assertThat(said.toString()).contains("--founders is 2");
    }
}
