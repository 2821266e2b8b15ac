package dev.quorumvip.agent.runtime.files;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.util.List;
import java.util.Map;

/** A value in a YAML file, and its line; in a mapping that of its key. Aliases and merge keys are resolved. */
public sealed interface YamlValue {
    /** From 1. */
    int line();

    /** The same as JSON, in which every scalar keeps its text. */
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
     * @param isString whether YAML itself takes it for a string: it has quotes, or looks like no number or truth value
     */
    record Scalar(int line, String text, JsonNode json, boolean isString) implements YamlValue {
        /** The value as programs read it that go by YAML's types: to them {@code 010} is eight, and {@code yes} is true. */
        public JsonNode byYamlTypes() {
            try {
                return isString || json.isNull() ? json : new YAMLMapper().readTree(text);
            } catch (JsonProcessingException e) {
                return json;
            }
        }
    }
}
