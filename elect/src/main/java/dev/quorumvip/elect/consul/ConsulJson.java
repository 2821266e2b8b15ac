package dev.quorumvip.elect.consul;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reads and writes the JSON of Consul's HTTP API. */
final class ConsulJson {
    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    /** How long a check may fail before the agent removes its service. This is the minimum ({@code api/agent.go}). */
    private static final String REMOVED_AFTER = "1m";

    record Check(String status, String output) {}

    private ConsulJson() {}

    static String session(ConsulClient.SessionRequest request) {
        ObjectNode body = MAPPER.createObjectNode();
        body.put("Name", request.name());
        body.put("TTL", text(request.ttl()));
        body.put("LockDelay", text(request.lockDelay()));
        body.put("Behavior", "delete");
        body.putArray("NodeChecks").add("serfHealth");
        ArrayNode checks = body.putArray("ServiceChecks");
        request.checks().forEach(id -> checks.addObject().put("ID", id));
        return body.toString();
    }

    static String service(OwnChecks own) {
        ObjectNode body = MAPPER.createObjectNode();
        body.put("ID", own.id());
        body.put("Name", OwnChecks.SERVICE);
        ArrayNode checks = body.putArray("Checks");
        if (!own.liveness().isZero()) {
            checks.addObject()
                    .put("CheckID", own.livenessId())
                    .put("Name", "quorumvip elect runs")
                    .put("TTL", text(own.liveness()))
                    .put("Status", "passing")
                    .put("DeregisterCriticalServiceAfter", REMOVED_AFTER);
        }
        own.url().ifPresent(url -> {
            ObjectNode check = checks.addObject()
                    .put("CheckID", own.urlId())
                    .put("Name", "quorumvip elect --check-url")
                    .put("HTTP", url.toString())
                    .put("Interval", text(own.interval()))
                    .put("Timeout", text(own.interval()));
            if (own.liveness().isZero()) {
                // With a liveness check, that one is enough. A failing URL must not remove it.
                check.put("DeregisterCriticalServiceAfter", REMOVED_AFTER);
            }
        });
        return body.toString();
    }

    private static String text(Duration duration) {
        return duration.toMillis() + "ms";
    }

    static String sessionId(String body) throws ConsulException {
        String id = tree(body).path("ID").asText();
        if (id.isEmpty()) {
            throw new ConsulException(ConsulTrouble.REFUSED, "Consul created a session without an id");
        }
        return id;
    }

    static boolean hasEntry(String body) throws ConsulException {
        return tree(body).has(0);
    }

    static Optional<KeyState.Entry> entry(String body) throws ConsulException {
        JsonNode entry = tree(body).path(0);
        if (entry.isMissingNode()) {
            return Optional.empty();
        }
        String value =
                new String(Base64.getMimeDecoder().decode(entry.path("Value").asText("")), StandardCharsets.UTF_8);
        return Optional.of(new KeyState.Entry(
                // An unsigned 64-bit number
                entry.path("Flags").bigIntegerValue().longValue(),
                value,
                entry.path("Session").asText(""),
                entry.path("ModifyIndex").asLong()));
    }

    static Map<String, Check> checks(String body) throws ConsulException {
        Map<String, Check> checks = new HashMap<>();
        tree(body)
                .properties()
                .forEach(check -> checks.put(
                        check.getKey(),
                        new Check(
                                check.getValue().path("Status").asText(),
                                check.getValue().path("Output").asText())));
        return checks;
    }

    private static JsonNode tree(String body) throws ConsulException {
        try {
            return MAPPER.readTree(body);
        } catch (JsonProcessingException e) {
            throw new ConsulException(ConsulTrouble.REFUSED, "Consul's answer is not JSON");
        }
    }
}
