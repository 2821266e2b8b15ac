package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.model.definition.ObjectFields;
import dev.quorumvip.agent.model.definition.ScalarText;
import dev.quorumvip.api.ProblemReason;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The query parameters of a request. Unknown and duplicate ones are rejected, as in a body. */
record QueryFields(Map<String, String> values) {
    /**
     * Reads a query.
     *
     * @param query {@code NAME=VALUE&…} with its percent-encoding, or null
     * @param known the parameters that the route has
     */
    static QueryFields read(@Nullable String query, Set<String> known) throws InvalidRequestException {
        Map<String, String> values = new HashMap<>();
        if (query == null || query.isEmpty()) {
            return new QueryFields(values);
        }
        for (String pair : query.split("&", -1)) {
            int equals = pair.indexOf('=');
            String name = decoded(equals < 0 ? pair : pair.substring(0, equals));
            if (!known.contains(name)) {
                String shown = ObjectFields.shown(name);
                throw new InvalidRequestException(
                        shown, ProblemReason.UNKNOWN_FIELD, "unknown parameter '" + shown + "'");
            }
            String value = equals < 0 ? "" : decoded(pair.substring(equals + 1));
            if (values.putIfAbsent(name, value) != null) {
                throw new InvalidRequestException(name, ProblemReason.DUPLICATE_FIELD, "'" + name + "' is given twice");
            }
        }
        return new QueryFields(values);
    }

    Optional<String> find(String name) {
        return Optional.ofNullable(values.get(name));
    }

    boolean flag(String name, boolean otherwise) throws InvalidRequestException {
        return ScalarText.truth(values.getOrDefault(name, String.valueOf(otherwise)))
                .orElseThrow(() -> new InvalidRequestException(
                        name, ProblemReason.NOT_A_BOOLEAN, "'" + name + "' must be true or false"));
    }

    /** The server has already rejected invalid percent-encoding. */
    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }
}
