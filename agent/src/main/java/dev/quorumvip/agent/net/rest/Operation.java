package dev.quorumvip.agent.net.rest;

import dev.quorumvip.api.Accepted;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Declares a route: its method and path for the {@link Router}, and everything else for the OpenAPI document, which is
 * generated from these declarations.
 */
final class Operation {
    static final String JSON = "application/json";

    /**
     * @param in {@code path}, {@code query} or {@code header}
     * @param schema keywords of JSON Schema. The type is string, unless there is a {@code $ref}
     */
    record Parameter(String in, String name, String description, Map<String, ?> schema) {
        Parameter(String in, String name, String description) {
            this(in, name, description, Map.of());
        }

        static Parameter flag(String name, String description) {
            return new Parameter("query", name, description, Map.of("enum", List.of("true", "false")));
        }
    }

    record Body(Class<?> type, boolean required, String description) {}

    /** @param headers descriptions by name */
    record Reply(int status, String mediaType, Class<?> type, String description, Map<String, String> headers) {}

    final String method;
    final String template;
    final String id;
    final String summary;
    final List<Parameter> parameters = new ArrayList<>();
    final List<Reply> replies = new ArrayList<>();
    final Set<Integer> errors = new TreeSet<>();
    String details = "";

    @Nullable
    Body body;

    /** @param id the {@code operationId}, which names the method in generated clients */
    Operation(String method, String template, String id, String summary) {
        this.method = method;
        this.template = template;
        this.id = id;
        this.summary = summary;
    }

    Operation details(String text) {
        details = text;
        return this;
    }

    Operation with(Parameter... more) {
        parameters.addAll(List.of(more));
        return this;
    }

    Operation body(Class<?> type) {
        return body(new Body(type, true, ""));
    }

    Operation body(Body expected) {
        body = expected;
        return errors(400);
    }

    Operation replies(int status, Class<?> type, String description) {
        return replies(new Reply(status, JSON, type, description, Map.of()));
    }

    Operation replies(Reply reply) {
        replies.add(reply);
        return this;
    }

    Operation repliesText(String mediaType, String description) {
        return replies(new Reply(200, mediaType, String.class, description, Map.of()));
    }

    Operation commits() {
        return replies(202, Accepted.class, "The change was committed");
    }

    /** Declares the errors specific to this route. Those of {@link Dispatcher} are implied: 403, 413, 500 and 503. */
    Operation errors(Integer... statuses) {
        errors.addAll(List.of(statuses));
        return this;
    }
}
