package dev.quorumvip.agent.net.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorumvip.agent.model.check.Credentials;
import dev.quorumvip.api.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Hides the possible {@link Credentials} of health checks in any JSON response. */
final class Redaction {
    private Redaction() {}

    static Response in(Response response) throws IOException {
        if (!response.contentType().equals("application/json")
                || !new String(response.body(), StandardCharsets.ISO_8859_1).contains("\"healthChecks\"")) {
            return response;
        }
        JsonNode body = Json.mapper().readTree(response.body());
        body.findValues("healthChecks").forEach(checks -> checks.forEach(Redaction::hide));
        return new Response(response.status(), response.contentType(), response.headers(), Json.bytes(body));
    }

    private static void hide(JsonNode check) {
        if (check.path("http") instanceof ObjectNode http) {
            http.path("headers").properties().forEach(header -> header.setValue(http.textNode(Credentials.HIDDEN)));
            if (http.has("path")) {
                http.put("path", Credentials.hiddenInPath(http.path("path").asText()));
            }
        }
        if (check.path("exec") instanceof ObjectNode exec) {
            List<String> command =
                    exec.path("command").valueStream().map(JsonNode::asText).toList();
            Credentials.hiddenInCommand(command).forEach(exec.putArray("command")::add);
        }
    }
}
