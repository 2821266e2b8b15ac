package dev.quorumvip.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.HttpServer;
import dev.quorumvip.api.ApplyRequest;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.VipList;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fallbacks for agents before 0.4.0, which know no conditions. */
class VipClientTest {
    private static final ApplyRequest DELETION = new ApplyRequest(Map.of(), List.of("web"), false, Map.of("web", 7L));

    private record Reply(int status, String body) {}

    private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
    private final List<String> bodies = new CopyOnWriteArrayList<>();
    private final HttpServer server;
    private final AgentClient agent;

    VipClientTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                Reply reply = replies.remove();
                exchange.getResponseHeaders()
                        .set("Content-Type", reply.status < 400 ? "application/json" : "application/problem+json");
                exchange.sendResponseHeaders(reply.status, 0);
                exchange.getResponseBody().write(reply.body.getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        agent = new AgentClient(
                Endpoint.http("127.0.0.1:" + server.getAddress().getPort()), Duration.ofMinutes(1), Optional.empty());
    }

    @AfterEach
    void stop() {
        agent.close();
        server.stop(0);
    }

    @Test
    void appliesWithoutConditionsIfTheAgentDoesNotKnowThem() throws AgentCallException {
        refuse(400, ProblemReason.UNKNOWN_FIELD, "ifRevisions");
        replies.add(new Reply(202, "{\"status\":\"ok\"}"));

        new VipClient(agent).apply(DELETION);

        assertThat(bodies).hasSize(2).allMatch(body -> body.contains("[\"web\"]"));
        assertThat(bodies.getFirst()).contains("\"ifRevisions\":{\"web\":7}");
        assertThat(bodies.getLast()).doesNotContain("ifRevisions");
    }

    @ParameterizedTest
    @CsvSource({"412, PRECONDITION_FAILED, revision", "400, UNKNOWN_FIELD, web.ports", "400, INVALID_VALUE, ifRevisions"
    })
    void dropsTheConditionsAfterNoOtherRefusal(int status, ProblemReason reason, String field) {
        refuse(status, reason, field);

        assertThatExceptionOfType(AgentCallException.class)
                .isThrownBy(() -> new VipClient(agent).apply(DELETION))
                .matches(refusal -> refusal.hasReason(reason));
        assertThat(bodies).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"CONFIRMED, true", "LOST, false", "UNKNOWN, false"})
    void anEmptyListWithoutAMarkIsConfirmedOnlyByAQuorum(String quorum, boolean confirmed) throws AgentCallException {
        replies.add(new Reply(200, "{\"quorum\":{\"state\":\"" + quorum + "\"}}"));

        assertThat(new VipClient(agent).isConfirmed(new VipList(List.of()))).isEqualTo(confirmed);
    }

    private void refuse(int status, ProblemReason reason, String field) {
        replies.add(new Reply(status, """
                {"type":"about:blank","title":"","status":%d,"detail":"no","message":"no","reason":"%s","field":"%s"}""".formatted(status, reason, field)));
    }
}
