package dev.quorumvip.operator.quorum;

import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.Endpoint;
import io.fabric8.mockwebserver.MockWebServer;
import io.fabric8.mockwebserver.http.MockResponse;
import java.time.Duration;
import java.util.Optional;

/** Creates exceptions of the client by causing them, because only the client can construct them. */
final class AgentCallExceptions {
    private AgentCallExceptions() {}

    /** Nobody listens on port 1 of loopback. */
    static AgentCallException unreachable() {
        try (AgentClient client =
                new AgentClient(Endpoint.http("127.0.0.1:1"), Duration.ofSeconds(2), Optional.empty())) {
            client.get("/");
        } catch (AgentCallException e) {
            return e;
        }
        throw new AssertionError("something listens on port 1");
    }

    /** An agent's answer to a write whose condition is not met. */
    static AgentCallException preconditionFailed() {
        return refusal(412, ProblemReason.PRECONDITION_FAILED, "it has changed");
    }

    static AgentCallException refusal(int status, ProblemReason reason, String detail) {
        MockWebServer agent = new MockWebServer();
        agent.enqueue(new MockResponse()
                .setResponseCode(status)
                .setHeader("Content-Type", "application/problem+json")
                .setBody("""
                        {"type":"about:blank","title":"","status":%d,"detail":"%s","message":"",
                         "reason":"%s"}""".formatted(status, detail, reason)));
        agent.start();
        try (AgentClient client = new AgentClient(
                Endpoint.http("127.0.0.1:" + agent.getPort()), Duration.ofMinutes(1), Optional.empty())) {
            client.post("/");
        } catch (AgentCallException e) {
            return e;
        } finally {
            agent.shutdown();
        }
        throw new AssertionError("the client has accepted status " + status);
    }
}
