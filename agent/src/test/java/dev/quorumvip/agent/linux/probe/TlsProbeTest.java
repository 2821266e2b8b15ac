package dev.quorumvip.agent.linux.probe;

import static dev.quorumvip.agent.linux.probe.ScriptedServer.status;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.check.HealthCheck.ProbeOutcome;
import dev.quorumvip.agent.model.check.HttpCheck;
import dev.quorumvip.agent.model.check.StatusRange;
import dev.quorumvip.agent.model.check.TestChecks;
import dev.quorumvip.agent.model.check.TlsSettings;
import dev.quorumvip.agent.placement.health.Probe;
import dev.quorumvip.agent.placement.health.ProbeResult;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class TlsProbeTest {
    private static final Duration LONG = Duration.ofSeconds(20);
    private static final Optional<String> NONE = Optional.empty();

    private static Optional<String> ca;
    private static Optional<String> strangersCa;
    private static TestCertificates.Server ours;
    private static TestCertificates.Server strangers;

    private final CheckProbes probes = new CheckProbes(InetAddress.getLoopbackAddress(), System::nanoTime);

    @BeforeAll
    static void makeCertificates(@TempDir Path directory) throws Exception {
        TestCertificates authority = new TestCertificates(directory, "authority");
        ca = Optional.of(authority.pem());
        ours = authority.server("ours", "dns:db.example", "ip:127.0.0.1");
        TestCertificates other = new TestCertificates(directory, "stranger");
        strangersCa = Optional.of(other.pem());
        strangers = other.server("theirs", "dns:db.example", "ip:127.0.0.1");
    }

    @AfterEach
    void close() {
        probes.close();
    }

    @Test
    void acceptsTheGivenAuthority() throws Exception {
        try (ScriptedServer server = new ScriptedServer(ours.sockets(), status(200))) {
            assertPassed(run(server, true, ca, NONE));
            assertPassed(run(server, true, Optional.of(strangersCa.get() + ca.get()), NONE));
            assertThat(server.request()).contains("Host: 127.0.0.1:" + server.port());
        }
    }

    @Test
    void refusesOtherAuthorities() throws Exception {
        try (ScriptedServer server = new ScriptedServer(ours.sockets(), status(200))) {
            assertRefused(run(server, true, NONE, NONE), "TLS: .*unable to find valid certification path.*");
            assertRefused(run(server, true, strangersCa, NONE), "TLS: .*");
        }
    }

    @Test
    void acceptsAnyCertificateIfConfigured() throws Exception {
        try (ScriptedServer server = new ScriptedServer(strangers.sockets(), status(200))) {
            assertPassed(run(server, false, NONE, NONE));
            assertPassed(run(server, false, NONE, Optional.of("not.in.the.certificate")));
        }
    }

    @Test
    void asksForTheServerNameAndChecksIt() throws Exception {
        AtomicReference<List<SNIServerName>> asked = new AtomicReference<>(List.of());
        try (ScriptedServer server = new ScriptedServer(ours.sockets(), socket -> {
            asked.set(((ExtendedSSLSession) ((SSLSocket) socket).getSession()).getRequestedServerNames());
            status(200).play(socket);
        })) {
            assertPassed(run(server, true, ca, Optional.of("db.example")));
            assertThat(asked.get()).hasSize(1).first().asString().contains("db.example");
            assertPassed(run(server, true, ca, NONE));
            assertThat(asked.get()).as("an address is no name").isEmpty();
            assertRefused(run(server, true, ca, Optional.of("web.example")), "TLS: .*web\\.example.*");
        }
    }

    @Test
    void failsIfOnlyOneSideUsesTls() throws Exception {
        try (ScriptedServer plain = new ScriptedServer(socket -> {})) {
            ProbeResult result = probes.probe(TestChecks.http(plain.port())
                            .https(false, NONE, NONE)
                            .timing(TestChecks.timeout(Duration.ofMillis(500)))
                            .build())
                    .run();
            assertThat(result.passed()).isFalse();
        }
        try (ScriptedServer secured = new ScriptedServer(ours.sockets(), status(200))) {
            ProbeResult result = probes.probe(TestChecks.http(secured.port())
                            .timing(TestChecks.timeout(LONG))
                            .build())
                    .run();
            assertThat(result.passed()).isFalse();
            assertThat(result.reason()).matches("not an HTTP response.*|connection closed.*|connection reset.*");
        }
    }

    /** A client that resumes a session does not check the certificate again, which may have expired. */
    @Test
    void startsANewTlsSessionEachTime() throws Exception {
        AtomicLong created = new AtomicLong();
        try (ScriptedServer server = new ScriptedServer(ours.sockets(), socket -> {
            created.set(((SSLSocket) socket).getSession().getCreationTime());
            status(200).play(socket);
        })) {
            Probe probe = probes.probe(TestChecks.http(server.port())
                    .https(true, ca, NONE)
                    .timing(TestChecks.timeout(LONG))
                    .build());
            for (int i = 0; i < 3; i++) {
                long before = System.currentTimeMillis();
                while (System.currentTimeMillis() == before) {
                    Thread.onSpinWait();
                }
                assertPassed(probe.run());
                assertThat(created.get()).as("the session of run %s", i).isGreaterThan(before);
            }
        }
    }

    @Test
    void sharesContextsAndReportsAnInvalidAuthority() throws Exception {
        TlsContexts contexts = new TlsContexts();
        SSLContext one = contexts.get(new TlsSettings(true, ca, NONE));
        assertThat(contexts.get(new TlsSettings(true, ca, Optional.of("db.example"))))
                .isSameAs(one);
        assertThat(contexts.get(new TlsSettings(true, strangersCa, NONE))).isNotSameAs(one);
        assertThat(contexts.get(new TlsSettings(false, NONE, NONE))).isNotSameAs(one);

        String nonsense = "-----BEGIN CERTIFICATE-----\nMAA=\n-----END CERTIFICATE-----\n";
        try (ScriptedServer server = new ScriptedServer(ours.sockets(), status(200))) {
            assertRefused(
                    run(server, true, Optional.of(nonsense), NONE),
                    "TLS: the configured CA is not a valid certificate: (?!.*Exception).+");
        }
    }

    @Test
    void anApiServerThatRefusesAnonymousRequestsIsAskedWithTheToken(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("token");
        ScriptedServer.Script refusal = status(401, "Audit-Id: 1");
        Queue<ScriptedServer.Script> answers = new ConcurrentLinkedQueue<>(
                List.of(refusal, refusal, status(500, "Audit-Id: 2"), status(200, "Audit-Id: 3"), refusal));
        try (ScriptedServer server = new ScriptedServer(
                        ours.sockets(), socket -> answers.remove().play(socket));
                CheckProbes own = withToken(file)) {
            Probe probe = own.probe(expecting401(server, "/readyz"));

            assertThat(probe.run().reason()).isEqualTo("HTTP 401: no token to ask whether the API server is ready");
            Files.writeString(file, "first\n");
            assertRefused(probe.run(), "HTTP 500");
            Files.writeString(file, "second");
            assertPassed(probe.run());
            assertRefused(probe.run(), "HTTP 401: the API server rejects the check's token");

            assertThat(server.request()).noneMatch(line -> line.startsWith("Authorization"));
            assertThat(server.request()).noneMatch(line -> line.startsWith("Authorization"));
            assertThat(server.request()).contains("Authorization: Bearer first");
            assertThat(server.request()).contains("Authorization: Bearer second");
        }
    }

    @Test
    void otherServersAndPathsNeverGetTheToken(@TempDir Path directory) throws Exception {
        try (ScriptedServer server = new ScriptedServer(ours.sockets(), status(401));
                CheckProbes own = withToken(Files.writeString(directory.resolve("token"), "token"))) {
            assertThat(own.probe(expecting401(server, "/readyz")).run().passed())
                    .isTrue();
            server.script(status(401, "Audit-Id: 1"));
            assertThat(own.probe(expecting401(server, "/api")).run().passed()).isTrue();
            assertThat(server.connections()).isEqualTo(2);

            InetAddress node = InetAddress.ofLiteral("192.0.2.1");
            HttpCheck check = expecting401(server, "/readyz");
            assertThat(ApiServerToken.suits(check, node, node)).isTrue();
            assertThat(ApiServerToken.suits(check, InetAddress.ofLiteral("192.0.2.2"), node))
                    .isFalse();
        }
    }

    private static CheckProbes withToken(Path file) {
        return new CheckProbes(InetAddress.getLoopbackAddress(), System::nanoTime, new ApiServerToken(List.of(file)));
    }

    /** As the manifests of 0.3.0 and 0.4.0 define it. */
    private static HttpCheck expecting401(ScriptedServer server, String path) {
        return new HttpCheck(
                "apiserver",
                HttpCheck.HttpScheme.HTTPS,
                HttpCheck.DEFAULT_HOST,
                server.port(),
                path,
                HttpCheck.HttpMethod.GET,
                new TreeMap<>(),
                NONE,
                List.of(new StatusRange(200, 299), new StatusRange(401, 401)),
                NONE,
                new TlsSettings(false, NONE, NONE),
                TestChecks.timeout(LONG));
    }

    private ProbeResult run(ScriptedServer server, boolean verify, Optional<String> given, Optional<String> serverName)
            throws IOException, InterruptedException {
        return probes.probe(TestChecks.http(server.port())
                        .https(verify, given, serverName)
                        .timing(TestChecks.timeout(LONG))
                        .build())
                .run();
    }

    private static void assertPassed(ProbeResult result) {
        assertThat(result.reason()).isEqualTo("HTTP 200");
        assertThat(result.outcome()).isEqualTo(ProbeOutcome.PASSED);
    }

    private static void assertRefused(ProbeResult result, String reason) {
        assertThat(result.outcome()).isEqualTo(ProbeOutcome.FAILED);
        assertThat(result.reason()).matches(reason);
    }
}
