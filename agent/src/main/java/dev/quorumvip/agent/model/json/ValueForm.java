package dev.quorumvip.agent.model.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.LongNode;
import java.io.IOException;
import java.time.DateTimeException;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/**
 * The JSON form of a type that is not written field by field.
 *
 * @param writer gives what is written in the place of a value
 * @param reader may throw {@link IllegalArgumentException} for a value that the type does not allow
 */
public record ValueForm<T>(Class<T> type, Function<T, Object> writer, Reader<T> reader) {
    /** Makes the value of its JSON. */
    public interface Reader<T> {
        T read(JsonNode json) throws WrongJsonException;
    }

    public static <T> ValueForm<T> number(Class<T> type, ToLongFunction<T> toNumber, LongFunction<T> fromNumber) {
        return new ValueForm<>(type, toNumber::applyAsLong, json -> fromNumber.apply(wholeNumber(json)));
    }

    public static <T> ValueForm<T> text(Class<T> type, Function<T, String> toText, Function<String, T> fromText) {
        return new ValueForm<>(type, toText::apply, json -> fromText.apply(string(json)));
    }

    /** Registers this form, also for map keys, which must be of a type that is written as a number. */
    void addTo(SimpleModule module) {
        module.addSerializer(type, new JsonSerializer<T>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializerProvider provider) throws IOException {
                provider.defaultSerializeValue(writer.apply(value), out);
            }
        });
        module.addKeySerializer(type, new JsonSerializer<T>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializerProvider provider) throws IOException {
                out.writeFieldName(writer.apply(value).toString());
            }
        });
        module.addDeserializer(type, new JsonDeserializer<T>() {
            @Override
            public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
                return read(context.readTree(in), context);
            }
        });
        module.addKeyDeserializer(type, new KeyDeserializer() {
            @Override
            public T deserializeKey(String key, DeserializationContext context) throws IOException {
                return read(LongNode.valueOf(Long.parseLong(key)), context);
            }
        });
    }

    private T read(JsonNode json, DeserializationContext context) throws JsonMappingException {
        try {
            return reader.read(json);
        } catch (WrongJsonException | IllegalArgumentException | DateTimeException e) {
            throw JsonMappingException.from(context, e.getMessage(), e);
        }
    }

    private static String string(JsonNode json) throws WrongJsonException {
        if (!json.isTextual()) {
            throw new WrongJsonException("must be a string");
        }
        return json.textValue();
    }

    private static long wholeNumber(JsonNode json) throws WrongJsonException {
        if (!json.isInt() && !json.isLong()) {
            throw new WrongJsonException("must be a whole number");
        }
        return json.longValue();
    }
}
