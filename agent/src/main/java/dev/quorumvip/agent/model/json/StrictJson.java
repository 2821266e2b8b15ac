package dev.quorumvip.agent.model.json;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Jackson, configured for the records that an agent stores. Safe for use by several threads.
 *
 * <ul>
 *   <li>A record is an object with its components in their order. One that is null is left out.
 *   <li>A record that implements a sealed interface has the field {@code type} first: its name, in lower case and with
 *       hyphens.
 *   <li>An {@link Optional} is its value or {@code null}; see also {@link LeftOutWhenEmpty}.
 *   <li>A map is an object, in the order of its keys. A set or list is an array. An enum constant is its name.
 * </ul>
 *
 * <p>Reading refuses everything else: unknown, repeated and missing fields, other nulls, and values of another type.
 */
public final class StrictJson {
    private final JsonMapper mapper;

    /** @param forms of the types that are not written field by field */
    public StrictJson(ValueForm<?>... forms) {
        SimpleModule values = new SimpleModule();
        Stream.of(forms).forEach(form -> form.addTo(values));
        mapper = JsonMapper.builder()
                .addModules(new Jdk8Module(), values)
                .annotationIntrospector(new RecordConventions(List.of(forms)))
                .visibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
                .defaultPropertyInclusion(
                        JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
                .defaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
                .withConfigOverride(
                        Optional.class,
                        optional -> optional.setSetterInfo(JsonSetter.Value.construct(Nulls.SET, Nulls.SET)))
                .withCoercionConfigDefaults(coercions -> Stream.of(CoercionInputShape.values())
                        .forEach(shape -> coercions.setCoercion(shape, CoercionAction.Fail)))
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
                .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
                .disable(MapperFeature.USE_GETTERS_AS_SETTERS)
                .build();
    }

    /** @throws WrongJsonException unless the bytes are exactly one value, in which no object has a field twice */
    public JsonNode parse(byte[] json) throws WrongJsonException {
        try {
            return mapper.reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readTree(json);
        } catch (IOException e) {
            throw refusal(e);
        }
    }

    public <T> T read(JsonNode json, Class<T> type) throws WrongJsonException {
        if (!json.isObject()) {
            throw new WrongJsonException("must be an object");
        }
        try {
            return mapper.treeToValue(json, type);
        } catch (IOException e) {
            throw refusal(e);
        }
    }

    /** Like {@link #parse} and {@link #read(JsonNode, Class)}, but without the tree, which is ten times as large as the bytes. */
    public <T> T read(byte[] json, Class<T> type) throws WrongJsonException {
        try {
            return mapper.readerFor(type)
                    .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readValue(json);
        } catch (IOException e) {
            throw refusal(e);
        }
    }

    /** The value in UTF-8. */
    public byte[] write(Object value) {
        try {
            return mapper.writeValueAsBytes(value);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot be written as JSON: " + value, e);
        }
    }

    /** Writes the value in UTF-8, and leaves the stream open. */
    public void write(Object value, OutputStream out) throws IOException {
        mapper.writeValue(out, value);
    }

    private static WrongJsonException refusal(IOException failure) {
        String reason = failure instanceof JacksonException known ? known.getOriginalMessage() : failure.toString();
        if (failure instanceof JsonMappingException mapping
                && !mapping.getPath().isEmpty()) {
            return new WrongJsonException(
                    mapping.getPath().stream()
                            .map(step -> step.getFieldName() == null
                                    ? Integer.toString(step.getIndex())
                                    : step.getFieldName())
                            .collect(Collectors.joining(".", "", ": " + reason)),
                    failure);
        }
        return new WrongJsonException(reason, failure);
    }
}
