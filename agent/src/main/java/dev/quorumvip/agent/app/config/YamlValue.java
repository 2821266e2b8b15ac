package dev.quorumvip.agent.app.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;

/** A value in a YAML file, and its line; in a mapping that of its key. Aliases and merge keys are resolved. */
public sealed interface YamlValue {
    /** From 1. */
    int line();

    /** The same as JSON, with numbers and truth values as YAML has them. */
    JsonNode json();

    /** Fields in the order of the file. */
    record Mapping(int line, Map<String, YamlValue> fields) implements YamlValue {
        @Override
        public JsonNode json() {
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            fields.forEach((name, value) -> object.set(name, value.json()));
            return object;
        }
    }

    /** A list. */
    record Sequence(int line, List<YamlValue> entries) implements YamlValue {
        @Override
        public JsonNode json() {
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            entries.forEach(entry -> array.add(entry.json()));
            return array;
        }
    }

    /**
     * Anything else.
     *
     * @param text as it was written, but for quotes; of what is left empty, too
     * @param json of type null if it is left empty
     */
    record Scalar(int line, String text, JsonNode json) implements YamlValue {}
}
