package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.e2e.agent.Installation;
import dev.quorumvip.e2e.app.HttpApplication.Manner;
import dev.quorumvip.e2e.consul.ConsulCluster;
import dev.quorumvip.e2e.consul.Electors;
import dev.quorumvip.e2e.consul.Snippet;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an elector says when Consul will not have it, and that it goes on by itself once that is mended. */
@Tag("thorough")
class ElectTroubleIT extends ElectFixture {

    @Test
    void aKeyThatIsNoLockIsRefusedWithTheRemedy() {
        assertThat(consul.cli(first(), "kv", "put", Electors.KEY, "n1").exitCode())
                .isZero();
        electors.start(first());
        assertThat(electors.awaitEnd(first(), PATIENCE)).isEqualTo(OptionalInt.of(1));
        assertThat(electors.output(first()))
                .contains("trigger-key pre-flight check failed: existing key at '" + Electors.KEY
                        + "' is a regular KV entry (Flags=0), not a lock key (expected Flags=3304740253564472344)")
                .contains("Existing key does not match lock use")
                .contains("consul kv delete " + Electors.KEY);
        assertThat(consul.cli(first(), "kv", "delete", Electors.KEY).exitCode()).isZero();
        electors.restart(first());
        awaitLeader(first());
    }

    @Test
    void aTokenWithoutTheRightIsNamedAndOneThatHasItHeals() throws IOException {
        String weak = consul.token(
                first(),
                "without-sessions",
                "key_prefix \"\" { policy = \"write\" } service_prefix \"\" { policy = \"write\" }");
        Files.writeString(electors.tokenFile(first()), weak);
        electors.start(first());
        awaitLogged(first(), "Failed to create session trouble=\"denied\"");
        assertThat(electors.output(first())).contains("the ACL token may not create a session: it needs session:write");
        Files.writeString(electors.tokenFile(first()), token);
        awaitLeader(first());
    }

    /** As after its expiry: Consul knows it no more. */
    @Test
    void aTokenThatExpiresWhileItLeadsIsNamedAndANewOneHeals() throws IOException {
        String passing = consul.token(first(), "passing", Snippet.named("policy"));
        Files.writeString(electors.tokenFile(first()), passing);
        electors.start(first());
        awaitLeader(first());
        consul.forget(first(), passing);
        awaitLogged(first(), "LOCK LOST");
        awaitLogged(first(), "trouble=\"token-unknown\"");
        assertThat(electors.output(first()))
                .contains("the ACL token is not known to Consul: it has expired, was deleted or is mistyped");
        Files.writeString(electors.tokenFile(first()), token);
        awaitTrue("it leads again", () -> leads(first()));
        awaitLeader(first());
    }

    @Test
    void aCertificateOfAStrangersCaIsNamedAndTheRightCaHeals() throws IOException {
        byte[] right = Files.readAllBytes(electors.authority(first()));
        Files.copy(consul.strangersAuthority(), electors.authority(first()), StandardCopyOption.REPLACE_EXISTING);
        electors.start(first());
        awaitLogged(first(), "Failed to create session trouble=\"certificate\"");
        assertThat(electors.output(first()))
                .contains("TLS with https://127.0.0.1:8501 failed")
                .containsAnyOf("unable to find valid certification path", "signature check failed", "PKIX");
        Files.write(electors.authority(first()), right);
        awaitLeader(first());
    }

    @Test
    void aServerOfAnotherNameIsNotBelievedUnlessItsNameIsGiven() throws IOException {
        Path authorities = Files.createDirectories(electors.authority(first()).resolveSibling("authorities"));
        Files.copy(electors.authority(first()), authorities.resolve("ca.pem"), StandardCopyOption.REPLACE_EXISTING);
        Installation.giveAway(authorities);
        Node server = consul.servers().getFirst();
        String address = "https://" + server.address() + ":" + ConsulCluster.PORT;
        electors.start(first(), "--addr=" + address, "--check-id-");
        awaitLogged(first(), "Failed to create session trouble=\"certificate\"");
        assertThat(electors.output(first())).contains(server.address());
        electors.stopAll();

        Map<String, String> variables = new LinkedHashMap<>(electors.printedVariables(first()));
        variables.put("CONSUL_TLS_SERVER_NAME", "server.dc1.consul");
        variables.remove("CONSUL_CACERT");
        variables.put("CONSUL_CAPATH", authorities.toString());
        electors.start(first(), variables, "--addr=" + address, "--check-id-");
        awaitLeader(first());
        assertThat(electors.output(first())).contains("none of the endpoints is this machine's Consul agent");
    }

    /** Else it would end with the other machine, and go by the check there. */
    @Test
    void theSessionBelongsToThisMachineWhereverItsAgentIsAmongTheEndpoints() throws IOException {
        Files.writeString(
                electors.vipManagerFile(first()),
                Snippet.named(
                        "vip-manager",
                        "  - https://127.0.0.1:8501",
                        "  - https://%s:8501\n  - https://%s:8501"
                                .formatted(other(first()).address(), first().address())));
        Map<String, String> variables = new LinkedHashMap<>(electors.printedVariables(first()));
        variables.put("CONSUL_TLS_SERVER_NAME", "client.dc1.consul");
        electors.start(first(), variables);
        awaitLeader(first());
        assertThat(consul.done(first(), "GET", "/v1/session/list", "").findValuesAsText("Node"))
                .containsOnly(first().name());
        electors.install(first(), token);
    }

    /** Its rights in the form that Consul takes, its variables, its options with one dash as well, and its log lines. */
    @Test
    void worksAsTheManualOfVipElectorSays() throws IOException {
        String rights = "session_prefix \"\" { policy = \"write\" } key_prefix \"network/web/\" { policy = \"write\" }"
                + " agent_prefix \"\" { policy = \"read\" }";
        Map<String, String> variables = new LinkedHashMap<>(electors.printedVariables(first()));
        variables.remove("CONSUL_HTTP_TOKEN_FILE");
        variables.put("CONSUL_HTTP_TOKEN", consul.token(first(), "manual", rights));
        electors.start(
                first(),
                variables,
                "--hostname-",
                "--liveness-ttl-",
                "--bind-http-",
                "--check-id-",
                "-check-id=web-alive",
                "--ttl=10s",
                "--lock-delay=1s");
        awaitLogged(first(), "*** LOCK ACQUIRED ***");
        assertThat(electors.output(first())).contains("WARN  SessionOpener Health check verification failed");
        Programs.Outcome key = consul.cli(first(), "kv", "get", Electors.KEY);
        assertThat(key.output()).as("the host name without its domain").isEqualToIgnoringNewLines(first().name());
        assertThat(consul.cli(first(), "kv", "get", "-detailed", Electors.KEY).output())
                .containsPattern("Flags +3304740253564472344")
                .containsPattern("Session +[0-9a-f]{8}-");

        application(first()).answers(Manner.status(503));
        awaitLogged(first(), "*** LOCK LOST ***");
        awaitTrue("the key is gone", () -> value().isEmpty());
        application(first()).answers(Manner.well());
        awaitTrue("it leads again", () -> leads(first()));
        electors.terminate(first());
        assertThat(electors.awaitEnd(first(), PATIENCE)).isEqualTo(OptionalInt.of(0));
        assertThat(value()).isEmpty();
    }

    @Test
    void aCheckThatTheTokenCannotSeeIsLeftToConsul() {
        consul.done(
                first(),
                "PUT",
                "/v1/agent/check/register",
                "{\"ID\":\"disk\",\"Name\":\"disk\",\"TTL\":\"10m\",\"Status\":\"passing\"}");
        try {
            electors.start(first(), "--check-id=disk");
            awaitLeader(first());
            assertThat(electors.output(first()))
                    .contains("Health check verification failed", "no check with the id 'disk'", "node:read");
        } finally {
            consul.done(first(), "PUT", "/v1/agent/check/deregister/disk", "");
        }
    }

    @Test
    void systemdTakesTheUnitThatIsPrinted(@TempDir Path directory) throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/systemd-analyze")), "skipped: there is no systemd-analyze");
        Path unit = directory.resolve("quorumvip-elect.service");
        String printed = Snippet.named("unit", "/opt/quorumvip/bin/quorumvip", "/bin/true");
        for (String text : List.of(printed, printed.replace("[Install]", Snippet.named("unit-bind") + "[Install]"))) {
            Files.writeString(unit, text);
            Programs.Outcome verified =
                    Programs.attempt(List.of("systemd-analyze", "verify", unit.toString()), PATIENCE);
            assertThat(verified.exitCode()).isZero();
            assertThat(verified.output()).as("of this unit").doesNotContain("quorumvip-elect");
        }
    }

    @Test
    void withoutItsCertificateItIsNotLetIn() {
        Map<String, String> variables = new LinkedHashMap<>(electors.printedVariables(first()));
        variables.remove("CONSUL_CLIENT_CERT");
        variables.remove("CONSUL_CLIENT_KEY");
        electors.start(first(), variables);
        awaitLogged(first(), "Failed to create session trouble=\"certificate\"");
        // Consul may close the connection before it has said why.
        awaitLogged(first(), "bad_certificate");
    }

    @Test
    void aCheckThatDoesNotExistIsWarnedOfAndAwaited() {
        electors.start(first(), "--check-id=later");
        awaitLogged(first(), "Health check verification failed");
        assertThat(electors.output(first()))
                .contains("Missing check 'later'", "shows no check with the id 'later'. Its checks are", "web-alive");
        assertThat(value()).isEmpty();
        consul.done(
                first(),
                "PUT",
                "/v1/agent/service/register",
                "{\"Name\":\"web\",\"ID\":\"later\",\"Check\":{\"CheckID\":\"later\",\"TTL\":\"10m\",\"Status\":\"passing\"}}");
        try {
            awaitLeader(first());
        } finally {
            consul.done(first(), "PUT", "/v1/agent/service/deregister/later", "");
        }
    }

    @Test
    void consulAsksTheUrlOnItsBehalf() {
        electors.start(first(), "--check-id-", "--check-url=http://127.0.0.1:9000/healthz", "--check-interval=500ms");
        awaitLeader(first());
        application(first()).answers(Manner.status(500));
        awaitLogged(first(), "LOCK LOST");
        application(first()).answers(Manner.well());
        awaitTrue("it leads again", () -> leads(first()));

        application(first()).answers(Manner.status(500));
        awaitTrue("it has no session", () -> !leads(first()));
        electors.terminate(first());
        assertThat(electors.awaitEnd(first(), PATIENCE)).isEqualTo(OptionalInt.of(0));
        assertThat(consul.done(first(), "GET", "/v1/agent/services", "").fieldNames())
                .toIterable()
                .as("no check is left behind")
                .containsOnly("web");
    }

    @Test
    void withoutTheRightToACheckOfItsOwnItGoesOnAndSaysWhatThatMeans() throws IOException {
        String plain = consul.token(
                first(),
                "as-for-vip-elector",
                Snippet.named("policy").replaceFirst("(?s)service \"quorumvip-elect\" \\{.*?}", ""));
        Files.writeString(electors.tokenFile(first()), plain);
        electors.start(first());
        awaitLeader(first());
        assertThat(electors.output(first())).contains("no liveness check", "up to twice the TTL");
        Files.writeString(electors.tokenFile(first()), token);
    }

    @Test
    void theNextEndpointIsAskedWhenOneIsNotThere() throws IOException {
        Files.writeString(
                electors.vipManagerFile(first()),
                Snippet.named(
                        "vip-manager",
                        "  - https://127.0.0.1:8501",
                        "  - https://127.0.0.1:1\n  - https://127.0.0.1:8501"));
        electors.start(first(), "--log-format=json");
        awaitLogged(first(), "LOCK ACQUIRED");
        assertThat(electors.output(first()).lines().filter(line -> line.contains("LOCK ACQUIRED")))
                .singleElement()
                .asString()
                .startsWith("{\"timestamp\"");
        electors.install(first(), token);
    }
}
