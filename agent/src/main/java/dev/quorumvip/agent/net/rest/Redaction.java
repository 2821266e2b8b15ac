package dev.quorumvip.agent.net.rest;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.quorumvip.agent.model.check.Credentials;
import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.api.Json;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Stream;

/**
 * Hides what may be a credential in any JSON response: the {@link Credentials} of health checks, the output of programs, and
 * quotations from the configuration file.
 */
final class Redaction {
    /** The findings whose details quote such text. */
    private static final Set<String> QUOTING = Set.of(
            FindingCode.HEALTH_CHECK_FAILS.name(), FindingCode.HOOK_FAILED.name(), FindingCode.RELOAD_FAILED.name());

    /** The results by the identity of the original, which many clients may share. */
    private static final Map<byte[], WeakReference<byte[]>> RESULTS = new WeakHashMap<>();

    private Redaction() {}

    static Response in(Response response) throws IOException {
        if (!response.contentType().equals("application/json")) {
            return response;
        }
        byte[] body =
                response.body().length <= HttpLimits.WRITE_BYTES ? redacted(response.body()) : inTurn(response.body());
        return new Response(response.status(), response.contentType(), response.headers(), body);
    }

    private static synchronized byte[] inTurn(byte[] json) throws IOException {
        WeakReference<byte[]> earlier = RESULTS.get(json);
        byte[] result = earlier == null ? null : earlier.get();
        if (result == null) {
            result = redacted(json);
            RESULTS.put(json, new WeakReference<>(result));
        }
        return result;
    }

    private static byte[] redacted(byte[] json) throws IOException {
        String text = new String(json, StandardCharsets.ISO_8859_1);
        if (Stream.of("\"healthChecks\"", "\"checks\"", "\"findings\"").noneMatch(text::contains)) {
            return json;
        }
        try (JsonParser in = Json.parser(json)) {
            return Json.bytes(
                    redacted(in.nextToken() == JsonToken.START_OBJECT ? readObject(in) : in.readValueAsTree()));
        }
    }

    /** Redacts the elements of {@code vips} one by one, and keeps them as text. The tree of all would not fit into the heap. */
    private static JsonNode readObject(JsonParser in) throws IOException {
        ObjectNode object = Json.mapper().createObjectNode();
        for (String field = in.nextFieldName(); field != null; field = in.nextFieldName()) {
            if (in.nextToken() == JsonToken.START_ARRAY && field.equals("vips")) {
                ArrayNode vips = object.putArray(field);
                while (in.nextToken() != JsonToken.END_ARRAY) {
                    vips.addRawValue(new RawValue(
                            redacted(in.<JsonNode>readValueAsTree()).toString()));
                }
            } else {
                object.set(field, in.readValueAsTree());
            }
        }
        return object;
    }

    private static JsonNode redacted(JsonNode body) {
        body.findValues("healthChecks").forEach(checks -> checks.forEach(Redaction::hide));
        body.findParents("checks").forEach(Redaction::hideOutput);
        body.findParents("findings").forEach(Redaction::hideDetails);
        return body;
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

    /** The reason of a VIP's health may quote an earlier result of any of its checks. */
    private static void hideOutput(JsonNode health) {
        for (JsonNode check : health.path("checks")) {
            if (check.path("kind").asText().equals("exec") && check.hasNonNull("lastResult")) {
                cut(check, "lastResult");
                cut(health, "reason");
            }
        }
    }

    /** The field {@code warnings} repeats some of the findings as text. */
    private static void hideDetails(JsonNode status) {
        Set<String> titles = new HashSet<>();
        for (JsonNode finding : status.path("findings")) {
            if (QUOTING.contains(finding.path("code").asText())) {
                titles.add(title(finding.path("cause").asText()));
                cut(finding, "cause");
            }
        }
        if (status.path("warnings") instanceof ArrayNode warnings) {
            for (int i = 0; i < warnings.size(); i++) {
                String warning = warnings.path(i).asText();
                if (titles.contains(title(warning))) {
                    warnings.set(i, withoutDetails(warning));
                }
            }
        }
    }

    private static void cut(JsonNode parent, String field) {
        ((ObjectNode) parent).put(field, withoutDetails(parent.path(field).asText()));
    }

    private static String withoutDetails(String text) {
        return title(text).equals(text) ? text : title(text) + ": " + Credentials.HIDDEN;
    }

    /** In findings and results, details follow the first colon. */
    private static String title(String text) {
        return text.split(": ", 2)[0];
    }
}
