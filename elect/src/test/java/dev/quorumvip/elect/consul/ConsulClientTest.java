package dev.quorumvip.elect.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.quorumvip.elect.consul.ConsulClient.Attempt;
import dev.quorumvip.elect.consul.ConsulClient.SentRequest;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsulClientTest {
    private static final String A = "http://a:8500";
    private static final String B = "http://b:8500";

    private final ScriptedConsul script = new ScriptedConsul(A, B);
    private long now = 100;
    private final ConsulClient consul = client("");

    @Test
    void locksWithTheFlagsOfConsulsOwnTools() throws Exception {
        script.at(A, 200, "true\n");
        assertThat(consul.acquire("s-1", "me").value()).isEqualTo(Attempt.TAKEN);
        assertThat(script.asked)
                .containsExactly("PUT " + A + "/v1/kv/net/vip%20one?acquire=s-1&flags=3304740253564472344 me");
    }

    @Test
    void tellsAnUnavailableLockFromAMissingSession() throws Exception {
        script.at(A, 200, "false").at(A, 500, "invalid session \"s-1\"");
        assertThat(consul.acquire("s-1", "me").value()).isEqualTo(Attempt.NOT_NOW);
        assertThat(consul.acquire("s-1", "me").value()).isEqualTo(Attempt.SESSION_GONE);
    }

    @Test
    void readsTheKeyFromAMajority() throws Exception {
        script.at(
                A,
                200,
                "[{\"LockIndex\":1,\"Key\":\"k\",\"Flags\":3304740253564472344,\"Value\":\"bWU=\",\"Session\":\"s-1\",\"ModifyIndex\":16}]");
        KeyState key = consul.read().value();
        assertThat(key.index()).isEqualTo(17);
        assertThat(key.entry().orElseThrow()).isEqualTo(new KeyState.Entry(ConsulClient.LOCK_FLAGS, "me", "s-1", 16));
        assertThat(script.asked.getFirst()).contains("?consistent");
    }

    @Test
    void readsFlagsOf64BitsAndAMissingValue() throws Exception {
        script.at(A, 200, "[{\"Flags\":18446744073709551615,\"Value\":null,\"ModifyIndex\":16}]")
                .at(A, 404, "");
        KeyState.Entry entry = consul.read().value().entry().orElseThrow();
        assertThat(Long.toUnsignedString(entry.flags())).isEqualTo("18446744073709551615");
        assertThat(entry.value()).isEmpty();
        assertThat(entry.session()).isEmpty();
        assertThat(entry.isLock()).isFalse();
        assertThat(consul.read().value()).isEqualTo(new KeyState(17, Optional.empty()));
    }

    @Test
    void waitsLongerForAWatchThanConsulDoes() throws Exception {
        script.at(A, 404, "");
        consul.watch(7, Duration.ofSeconds(16));
        assertThat(script.asked.getFirst()).endsWith("?consistent&index=7&wait=16000ms");
        assertThat(script.patience.getFirst()).isEqualTo(Duration.ofSeconds(19));
    }

    @Test
    void readsTheClockBeforeItSends() throws Exception {
        script.at(A, 200, "[]");
        assertThat(consul.renewSession("s-1").sentAt()).isEqualTo(100);
    }

    /** A server that has just started knows no session. */
    @Test
    void asksAMajorityWhetherASessionIsGone() {
        script.at(A, 404, "Session id 's-1' not found").at(A, 200, "[{\"ID\":\"s-1\"}]");
        assertThat(trouble()).isEqualTo(ConsulTrouble.NO_LEADER);
        assertThat(script.asked.getLast()).endsWith("/v1/session/info/s-1?consistent");
    }

    /** And not that of an earlier request that was lost. */
    @Test
    void returnsTheTimeOfTheRequestThatWasAnswered() throws Exception {
        script.failing(A, ConsulTrouble.UNREACHABLE).at(B, 200, "[]");
        SentRequest<Boolean> sent = consul.renewSession("s-1");
        assertThat(sent.endpoint()).isEqualTo(URI.create(B));
        assertThat(sent.sentAt()).isEqualTo(101);
    }

    @ParameterizedTest
    @CsvSource({"500, No cluster leader", "500, rpc error making call: EOF", "502, Bad Gateway", "503, busy"})
    void asksTheNextAgentIfOneHasNoServers(int status, String body) throws Exception {
        script.at(A, status, body).at(B, 404, "Session id 's-1' not found").at(B, 200, "[]");
        assertThat(consul.renewSession("s-1").value()).isFalse();
    }

    /** Consul's limits, of connections and of requests. */
    @ParameterizedTest
    @CsvSource({
        "429, 'Your IP is issuing too many concurrent connections, please rate limit your calls'",
        "429, 'rate limit exceeded, try again later or against a different server'",
        "503, 'rate limit exceeded for operation that can only be performed by the leader, try again later'"
    })
    void asksOtherAgentsAndRepeatsARequestThatIsLimited(int status, String body) throws Exception {
        script.at(A, status, body).at(B, status, body).at(A, 200, "[]");
        SentRequest<Boolean> sent = consul.renewSession("s-1");
        assertThat(sent.value()).isTrue();
        assertThat(sent.sentAt()).as("of the one that was answered").isEqualTo(102);
    }

    @Test
    void reportsLimitsThatLast() {
        for (int i = 0; i < 20; i++) {
            script.at(A, 429, "rate limit exceeded, try again later").failing(B, ConsulTrouble.CERTIFICATE);
        }
        ConsulException refused = catchThrowableOfType(ConsulException.class, () -> consul.renewSession("s-1"));
        assertThat(refused.trouble()).isEqualTo(ConsulTrouble.LIMITED);
        assertThat(refused.text()).contains("HTTP 429 rate limit exceeded, try again later");
        assertThat(script.asked).hasSize(14);
        script.asked.clear();
        assertThat(catchThrowableOfType(ConsulException.class, () -> consul.read(Duration.ofMillis(1)))
                        .trouble())
                .isEqualTo(ConsulTrouble.LIMITED);
        assertThat(script.asked).as("a proof is asked for once").hasSize(2);
    }

    @Test
    void asksWhetherThereIsALeader() throws Exception {
        script.at(A, 200, "\"10.0.0.1:8300\"").at(A, 200, "\"\"").at(A, 500, "No cluster leader");
        assertThat(consul.hasLeader(Duration.ofMillis(1))).isTrue();
        assertThat(consul.hasLeader(Duration.ofMillis(1))).isFalse();
        script.failing(B, ConsulTrouble.UNREACHABLE);
        assertThat(consul.hasLeader(Duration.ofMillis(1))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"500, CheckID \"id-alive\" does not have associated TTL", "404, Unknown check ID \"id-alive\""})
    void noticesThatAnAgentHasLostTheCheck(int status, String body) {
        script.at(A, status, body);
        OwnChecks own = new OwnChecks("id", Duration.ofSeconds(2), Optional.empty(), Duration.ofSeconds(2));
        assertThat(catchThrowableOfType(ConsulException.class, () -> consul.pass(URI.create(A), own))
                        .trouble())
                .isEqualTo(ConsulTrouble.CHECK_MISSING);
    }

    @Test
    void staysWithTheAgentThatAnsweredUntilItFails() throws Exception {
        script.failing(A, ConsulTrouble.UNREACHABLE).at(B, 200, "[]").at(B, 200, "[]");
        consul.renewSession("s-1");
        consul.renewSession("s-1");
        script.failing(B, ConsulTrouble.UNREACHABLE).at(A, 200, "[]");
        consul.renewSession("s-1");
        assertThat(script.asked).extracting(line -> line.substring(4, 17)).containsExactly(A, B, B, B, A);
    }

    @Test
    void asksNoOtherAgentAfterADenial() {
        script.at(A, 403, "Permission denied");
        assertThat(trouble()).isEqualTo(ConsulTrouble.DENIED);
        assertThat(script.asked).hasSize(1);
    }

    @Test
    void reportsAWrongCertificateRatherThanAnUnreachableAgent() {
        script.failing(A, ConsulTrouble.CERTIFICATE).failing(B, ConsulTrouble.UNREACHABLE);
        assertThat(trouble()).isEqualTo(ConsulTrouble.CERTIFICATE);
    }

    @ParameterizedTest
    @CsvSource({
        "403, Permission denied, DENIED",
        "403, rpc error making call: Permission denied, DENIED",
        "500, rpc error making call: Permission denied, DENIED",
        "403, ACL not found, TOKEN_UNKNOWN",
        "403, rpc error making call: ACL not found, TOKEN_UNKNOWN",
        "400, Client sent an HTTP request to an HTTPS server., REFUSED"
    })
    void tellsRefusalsApart(int status, String body, ConsulTrouble expected) {
        script.at(A, status, body);
        assertThat(trouble()).isEqualTo(expected);
    }

    @Test
    void namesTheRightThatIsMissing() {
        script.at(A, 403, "Permission denied");
        ConsulException refused =
                catchThrowableOfType(ConsulException.class, () -> consul.createSession(URI.create(A), request()));
        assertThat(refused.text()).contains("may not create a session", "session:write");
    }

    @Test
    void createsASessionThatDependsOnNodeAndChecks() throws Exception {
        script.at(A, 200, "{\"ID\":\"s-1\"}");
        assertThat(consul.createSession(URI.create(A), request()).value()).isEqualTo("s-1");
        assertThat(script.asked.getFirst())
                .isEqualTo(
                        "PUT " + A + "/v1/session/create {\"Name\":\"n\",\"TTL\":\"10000ms\",\"LockDelay\":\"1000ms\","
                                + "\"Behavior\":\"delete\",\"NodeChecks\":[\"serfHealth\"],\"ServiceChecks\":[{\"ID\":\"web\"}]}");
    }

    @ParameterizedTest
    @CsvSource({
        "Missing check 'web' registration, CHECK_MISSING",
        "Invalid Session TTL '5000000000', REFUSED",
        "Check 'web' is in critical state, CHECK_CRITICAL"
    })
    void tellsWhyASessionIsRefused(String body, ConsulTrouble expected) {
        script.at(A, 500, body);
        assertThat(catchThrowableOfType(ConsulException.class, () -> consul.createSession(URI.create(A), request()))
                        .trouble())
                .isEqualTo(expected);
    }

    @Test
    void verifiesThatACheckExistsAndPasses() throws Exception {
        String checks = "{\"web\":{\"Status\":\"passing\"},\"db\":{\"Status\":\"critical\",\"Output\":\"no\\nanswer\"},"
                + "\"slow\":{\"Status\":\"warning\"}}";
        script.at(A, 200, checks)
                .at(A, 200, checks)
                .at(A, 200, checks)
                .at(A, 200, checks)
                .at(A, 200, "{}");
        assertThat(consul.verify(URI.create(A), "web")).isEmpty();
        assertThat(consul.verify(URI.create(A), "slow")).isEmpty();
        assertThat(verifying("db").trouble()).isEqualTo(ConsulTrouble.CHECK_CRITICAL);
        assertThat(consul.verify(URI.create(A), "none").orElseThrow())
                .contains("'none'", "Its checks are db, slow, web", "service:read", "node:read");
        assertThat(consul.verify(URI.create(A), "web").orElseThrow())
                .as("no check is visible")
                .contains("service:read", "node:read");
    }

    @Test
    void namesTheNamespace() throws Exception {
        script.at(A, 404, "").at(A, 200, "[]");
        ConsulClient inNamespace = client("ns=team+a");
        inNamespace.read();
        inNamespace.renewSession("s-1");
        assertThat(script.asked.getFirst()).endsWith("?consistent&ns=team+a");
        assertThat(script.asked.getLast()).endsWith("/renew/s-1?ns=team+a");
    }

    @Test
    void registersChecksThatConsulRemovesItself() throws Exception {
        script.at(A, 200, "");
        consul.register(
                URI.create(A),
                new OwnChecks(
                        "id", Duration.ofSeconds(2), Optional.of(URI.create("http://x/")), Duration.ofMillis(500)));
        assertThat(script.asked.getFirst())
                .contains("\"ID\":\"id\"", "\"Name\":\"quorumvip-elect\"")
                .contains("\"CheckID\":\"id-alive\"", "\"TTL\":\"2000ms\"", "\"DeregisterCriticalServiceAfter\":\"1m\"")
                .contains("\"CheckID\":\"id-url\"", "\"HTTP\":\"http://x/\"", "\"Interval\":\"500ms\"");
    }

    @Test
    void letsConsulRemoveAFailingUrlCheckIfThereIsNoLivenessCheck() throws Exception {
        script.at(A, 200, "");
        consul.register(
                URI.create(A),
                new OwnChecks("id", Duration.ZERO, Optional.of(URI.create("http://x/")), Duration.ofMillis(500)));
        assertThat(script.asked.getFirst())
                .contains("\"CheckID\":\"id-url\"", "\"DeregisterCriticalServiceAfter\":\"1m\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void deletesTheKeyOnlyIfItHasNotChanged(String answer) throws Exception {
        script.at(A, 200, answer);
        assertThat(consul.deleteUnchanged(16)).isEqualTo(Boolean.parseBoolean(answer));
        assertThat(script.asked.getFirst()).startsWith("DELETE ").endsWith("?cas=16");
    }

    private ConsulException verifying(String check) {
        return catchThrowableOfType(ConsulException.class, () -> consul.verify(URI.create(A), check));
    }

    private ConsulTrouble trouble() {
        return catchThrowableOfType(ConsulException.class, () -> consul.renewSession("s-1"))
                .trouble();
    }

    private static ConsulClient.SessionRequest request() {
        return new ConsulClient.SessionRequest("n", Duration.ofSeconds(10), Duration.ofSeconds(1), List.of("web"));
    }

    private ConsulClient client(String tenancy) {
        return new ConsulClient(script, () -> now++, "net/vip one", tenancy, Duration.ofSeconds(2));
    }
}
