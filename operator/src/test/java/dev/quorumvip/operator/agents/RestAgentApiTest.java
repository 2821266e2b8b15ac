package dev.quorumvip.operator.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quorumvip.api.Json;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.Endpoint;
import io.fabric8.mockwebserver.MockWebServer;
import io.fabric8.mockwebserver.http.MockResponse;
import io.fabric8.mockwebserver.http.RecordedRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The conditions of the operator's writes. */
class RestAgentApiTest {
    private static final Map<String, String> BEFORE = Map.of("zone", "a");
    private static final Map<String, String> AFTER = Map.of("zone", "b");

    private final MockWebServer server = new MockWebServer();
    private final RestAgentApi api;

    RestAgentApiTest() {
        server.start();
        api = new RestAgentApi(new AgentClient(
                Endpoint.http("127.0.0.1:" + server.getPort()), Duration.ofMinutes(1), Optional.empty()));
    }

    @AfterEach
    void stop() {
        api.close();
        server.shutdown();
    }

    @Test
    void takesOverOnlyTheRevisionThatItHasSeen() throws Exception {
        VipSpec spec = Json.read("{\"addresses\":[\"192.0.2.5/24\"]}".getBytes(StandardCharsets.UTF_8), VipSpec.class);
        refuse(412, ProblemReason.PRECONDITION_FAILED);

        assertThatExceptionOfType(AgentCallException.class)
                .isThrownBy(() -> api.putVip("web", spec, OptionalLong.of(7)))
                .matches(refusal -> refusal.hasReason(ProblemReason.PRECONDITION_FAILED));

        assertThat(server.getRequestCount()).isOne();
        RecordedRequest request = server.takeRequest();
        assertThat(request.getPath()).isEqualTo("/v1/vips/web?takeOver=true");
        assertThat(request.getHeader("If-Match")).isEqualTo("\"7\"");
    }

    @Test
    void doesNotOverwriteLabelsThatHaveChanged() {
        refuse(412, ProblemReason.PRECONDITION_FAILED);

        assertThatExceptionOfType(AgentCallException.class).isThrownBy(() -> api.label("n1", BEFORE, AFTER));

        assertThat(server.getRequestCount()).isOne();
    }

    @Test
    void labelsWithoutTheConditionIfTheRequestIsTooLarge() throws Exception {
        refuse(413, ProblemReason.BODY_TOO_LARGE);
        reply(202, "application/json", "{\"status\":\"ok\"}");

        api.label("n1", BEFORE, AFTER);

        assertThat(server.takeRequest().getUtf8Body()).contains("\"ifLabels\":{\"zone\":\"a\"}");
        assertThat(server.takeRequest().getUtf8Body()).isEqualTo("{\"labels\":{\"zone\":\"b\"}}");
    }

    private void refuse(int status, ProblemReason reason) {
        reply(status, "application/problem+json", """
                {"type":"about:blank","title":"","status":%d,"detail":"no","message":"no","reason":"%s"}""".formatted(status, reason));
    }

    private void reply(int status, String type, String body) {
        server.enqueue(new MockResponse()
                .setResponseCode(status)
                .setHeader("Content-Type", type)
                .setBody(body));
    }
}
