package dev.quorumvip.agent.net.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorumvip.api.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Hides the values of health checks' HTTP headers in any JSON response, because they may be credentials. */
final class HiddenHeaders {
    /** Not a valid header value, so that a definition with it cannot be applied by mistake. */
    static final String PLACEHOLDER = "\u2039hidden\u203a";

    private HiddenHeaders() {}

    static Response in(Response response) throws IOException {
        if (!response.contentType().equals("application/json")
                || !new String(response.body(), StandardCharsets.ISO_8859_1).contains("\"headers\"")) {
            return response;
        }
        JsonNode body = Json.mapper().readTree(response.body());
        for (JsonNode check : body.findValues("healthChecks")) {
            check.findValues("headers").forEach(HiddenHeaders::hide);
        }
        return new Response(response.status(), response.contentType(), response.headers(), Json.bytes(body));
    }

    private static void hide(JsonNode headers) {
        if (headers instanceof ObjectNode values) {
            values.properties().forEach(header -> header.setValue(values.textNode(PLACEHOLDER)));
        }
    }
}
