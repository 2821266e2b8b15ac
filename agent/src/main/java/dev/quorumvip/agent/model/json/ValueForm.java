package dev.quorumvip.agent.model.json;

import com.fasterxml.jackson.databind.JsonNode;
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
        return new ValueForm<>(type, toNumber::applyAsLong, json -> fromNumber.apply(StrictReader.number(json)));
    }

    public static <T> ValueForm<T> text(Class<T> type, Function<T, String> toText, Function<String, T> fromText) {
        return new ValueForm<>(type, toText::apply, json -> fromText.apply(StrictReader.text(json)));
    }

    Object write(Object value) {
        return writer.apply(type.cast(value));
    }

    T read(JsonNode json) throws WrongJsonException {
        try {
            return reader.read(json);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new WrongJsonException(String.valueOf(e.getMessage()));
        }
    }
}
