package dev.quorumvip.agent.model.json;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;

/** Parses bytes into a tree. */
public final class JsonTree {
    static final JsonFactory FACTORY = new JsonFactory();

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private JsonTree() {}

    /** @throws WrongJsonException unless the bytes are exactly one value, in which no object has a field twice */
    public static JsonNode parse(byte[] json) throws WrongJsonException {
        try (JsonParser in = FACTORY.createParser(json)) {
            in.nextToken();
            JsonNode tree = value(in);
            if (in.nextToken() != null) {
                throw new WrongJsonException("something follows the value");
            }
            return tree;
        } catch (JacksonException e) {
            throw new WrongJsonException(e.getOriginalMessage());
        } catch (IOException e) {
            throw new WrongJsonException(String.valueOf(e.getMessage()));
        }
    }

    private static JsonNode value(JsonParser in) throws IOException, WrongJsonException {
        if (!in.hasCurrentToken()) {
            throw new WrongJsonException("there is no value");
        }
        return switch (in.currentToken()) {
            case START_OBJECT -> object(in);
            case START_ARRAY -> array(in);
            case VALUE_STRING -> NODES.textNode(in.getText());
            case VALUE_NUMBER_INT -> number(in.getLongValue());
            case VALUE_NUMBER_FLOAT -> NODES.numberNode(in.getDoubleValue());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(in.getBooleanValue());
            case VALUE_NULL -> NODES.nullNode();
            default -> throw new WrongJsonException("there is no value");
        };
    }

    private static JsonNode number(long value) {
        return value == (int) value ? NODES.numberNode((int) value) : NODES.numberNode(value);
    }

    private static JsonNode object(JsonParser in) throws IOException, WrongJsonException {
        ObjectNode object = NODES.objectNode();
        for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
            in.nextToken();
            if (object.replace(name, value(in)) != null) {
                throw new WrongJsonException("is there twice").within(name);
            }
        }
        return object;
    }

    private static JsonNode array(JsonParser in) throws IOException, WrongJsonException {
        ArrayNode array = NODES.arrayNode();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            array.add(value(in));
        }
        return array;
    }
}
