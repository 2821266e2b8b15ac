package dev.quorumvip.agent.net.rest;

import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorumvip.agent.net.rest.Operation.Body;
import dev.quorumvip.agent.net.rest.Operation.Parameter;
import dev.quorumvip.agent.net.rest.Operation.Reply;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Generates {@code openapi.json} from the routes, the records that they name, and {@code openapi-base.yaml}. */
final class OpenApiDocument {
    private final ApiSchemas schemas = new ApiSchemas(new ApiJavadoc());
    private final ObjectNode document;

    private OpenApiDocument() throws IOException {
        try (InputStream base = OpenApiDocument.class.getResourceAsStream("openapi-base.yaml")) {
            document = (ObjectNode) new YAMLMapper().readTree(base);
        }
    }

    static String of(List<Operation> operations) throws IOException {
        return new OpenApiDocument().write(operations);
    }

    private String write(List<Operation> operations) throws IOException {
        operations.forEach(this::add);
        document.at("/components/responses")
                .forEach(error -> content((ObjectNode) error, Problems.MEDIA_TYPE, Problem.class));
        JsonNode all =
                Json.mapper().readerForUpdating(schemas.definitions()).readValue(document.at("/components/schemas"));
        document.withObjectProperty("components").set("schemas", all);
        Separators separators =
                Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER);
        return Json.mapper().writer(new DefaultPrettyPrinter(separators)).writeValueAsString(document) + "\n";
    }

    private void add(Operation operation) {
        ObjectNode path = document.withObjectProperty("paths").withObjectProperty(operation.template);
        boolean firstOfPath = path.isEmpty();
        ObjectNode node = path.putObject(operation.method.toLowerCase(Locale.ROOT))
                .put("operationId", operation.id)
                .put("summary", operation.summary);
        if (!operation.details.isEmpty()) {
            node.put("description", operation.details);
        }
        for (Parameter parameter : operation.parameters) {
            if (!parameter.in().equals("path")) {
                describe(node.withArrayProperty("parameters").addObject(), parameter);
            } else if (firstOfPath) {
                describe(path.withArrayProperty("parameters").addObject(), parameter)
                        .put("required", true);
            }
        }
        Body body = operation.body;
        if (body != null) {
            String description = "The maximum size is 64 KiB, and the content type is ignored. " + body.description();
            ObjectNode request = node.putObject("requestBody")
                    .put("required", body.required())
                    .put("description", description.strip());
            content(request, Operation.JSON, body.type());
        }
        addResponses(node.putObject("responses"), operation);
    }

    private static ObjectNode describe(ObjectNode node, Parameter parameter) {
        node.put("name", parameter.name()).put("in", parameter.in()).put("description", parameter.description());
        ObjectNode schema = node.putObject("schema");
        if (!parameter.schema().containsKey("$ref")) {
            schema.put("type", "string");
        }
        schema.setAll((ObjectNode) Json.tree(new TreeMap<>(parameter.schema())));
        return node;
    }

    private void addResponses(ObjectNode responses, Operation operation) {
        for (Reply reply : operation.replies) {
            ObjectNode response =
                    responses.withObjectProperty("" + reply.status()).put("description", reply.description());
            content(response, reply.mediaType(), reply.type());
            new TreeMap<>(reply.headers())
                    .forEach((name, description) -> response.withObjectProperty("headers")
                            .putObject(name)
                            .put("description", description)
                            .putObject("schema")
                            .put("type", "string"));
        }
        for (int status : errors(operation)) {
            if (responses.get("" + status) instanceof ObjectNode own) {
                content(own, Problems.MEDIA_TYPE, Problem.class);
            } else {
                responses.putObject("" + status).put("$ref", "#/components/responses/" + status);
            }
        }
    }

    private static Set<Integer> errors(Operation operation) {
        Set<Integer> statuses = new TreeSet<>(operation.errors);
        statuses.addAll(
                switch (operation.method) {
                    case "GET" -> List.of(500, 503);
                    case "DELETE" -> List.of(403, 500, 503);
                    default -> List.of(403, 413, 500, 503);
                });
        return statuses;
    }

    private void content(ObjectNode message, String mediaType, Class<?> type) {
        message.withObjectProperty("content").putObject(mediaType).set("schema", schemas.reference(type));
    }
}
