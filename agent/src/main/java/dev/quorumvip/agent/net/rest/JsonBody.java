package dev.quorumvip.agent.net.rest;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.agent.model.definition.FieldProblem;
import dev.quorumvip.agent.model.definition.ObjectFields;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.ProblemReason;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request body that is one JSON object without unknown fields.
 *
 * @param problems what was found to be wrong with the fields. {@link #check} reports it
 */
record JsonBody(ObjectFields fields, List<FieldProblem> problems) {
    /** The name of the whole body in error messages. */
    static final String BODY = "body";

    /** How Jackson's message about a duplicate field begins. There is no exception class for it. */
    private static final Pattern DUPLICATE = Pattern.compile("Duplicate field '(.*)'");

    /**
     * Reads the body and rejects unknown fields.
     *
     * @param known the allowed fields, in the order in which error messages name them
     */
    static JsonBody read(byte[] body, String... known) throws InvalidRequestException {
        JsonNode tree = tree(body);
        if (!tree.isObject()) {
            throw malformed("the body must be a JSON object (allowed fields: '" + String.join("', '", known) + "')");
        }
        List<FieldProblem> problems = new ArrayList<>();
        JsonBody object =
                new JsonBody(ObjectFields.of(tree, "", new LinkedHashSet<>(List.of(known)), problems), problems);
        object.check();
        return object;
    }

    /** Reads a body with one field, which must be a string. */
    static String readText(byte[] body, String name) throws InvalidRequestException {
        JsonBody object = read(body, name);
        if (!object.fields.has(name)) {
            boolean isNull = object.fields.raw(name) != null;
            object.fields.problem(
                    name,
                    isNull ? ProblemReason.NOT_A_STRING : ProblemReason.MISSING_FIELD,
                    "'" + name + "' " + (isNull ? "must be a string" : "is missing"));
        }
        String text = object.fields.text(name).orElse("");
        object.check();
        return text;
    }

    /** Rejects the request if anything is wrong with its fields, and names all of that. */
    void check() throws InvalidRequestException {
        if (!problems.isEmpty()) {
            throw new InvalidRequestException(problems);
        }
    }

    /** Reads a body with any JSON value. A field must not occur twice in an object. */
    static JsonNode tree(byte[] body) throws InvalidRequestException {
        try (JsonParser parser = Json.parser(body).enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)) {
            JsonNode tree = Json.mapper().readTree(parser);
            if (tree == null || tree.isMissingNode()) {
                throw malformed("the body is empty");
            }
            if (parser.nextToken() != null) {
                throw malformed("the body has extra content after the JSON object");
            }
            return tree;
        } catch (JsonProcessingException e) {
            Matcher duplicate = DUPLICATE.matcher(e.getOriginalMessage());
            if (duplicate.lookingAt()) {
                String field = ObjectFields.shown(duplicate.group(1));
                throw new InvalidRequestException(
                        field, ProblemReason.DUPLICATE_FIELD, "'" + field + "' is given twice");
            }
            JsonLocation at = e.getLocation();
            throw malformed("the body is not JSON"
                    + (at == null ? "" : " (line " + at.getLineNr() + ", column " + at.getColumnNr() + ")"));
        } catch (IOException e) {
            // The bytes are in memory, so only their encoding can be wrong.
            throw malformed("the body is not UTF-8 JSON");
        }
    }

    static InvalidRequestException malformed(String message) {
        return new InvalidRequestException(BODY, ProblemReason.MALFORMED_JSON, message);
    }
}
