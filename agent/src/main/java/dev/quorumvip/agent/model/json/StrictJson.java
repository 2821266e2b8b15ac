package dev.quorumvip.agent.model.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes records as JSON, and reads them back. Safe for use by several threads.
 *
 * <ul>
 *   <li>A record is an object with its components in their order. One that is null is left out.
 *   <li>A record that implements a sealed interface has the field {@code type} first: its name, in lower case and with
 *       hyphens.
 *   <li>An {@link Optional} is its value or {@code null}; see also {@link LeftOutWhenEmpty}.
 *   <li>A map is an object, in the order of its keys. A set or list is an array. An enum constant is its name.
 * </ul>
 *
 * <p>Reading refuses everything else: unknown and missing fields, other nulls, and values of another type.
 */
public final class StrictJson {
    private final List<ValueForm<?>> forms;
    private final StrictReader reader;

    private final ClassValue<Optional<ValueForm<?>>> formOf = new ClassValue<>() {
        @Override
        protected Optional<ValueForm<?>> computeValue(Class<?> type) {
            return forms.stream()
                    .filter(form -> form.type().isAssignableFrom(type))
                    .findFirst();
        }
    };

    /** @param forms of the types that are written otherwise */
    public StrictJson(ValueForm<?>... forms) {
        this.forms = List.of(forms);
        this.reader = new StrictReader(formOf::get);
    }

    public <T> T read(JsonNode json, Class<T> type) throws WrongJsonException {
        return type.cast(reader.read(json, type));
    }

    /** The value in UTF-8. */
    public byte[] write(Object value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = JsonTree.FACTORY.createGenerator(bytes)) {
            write(value, out);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot be written as JSON: " + value, e);
        }
        return bytes.toByteArray();
    }

    private void write(Object value, JsonGenerator out) throws IOException {
        switch (inItsForm(value)) {
            case String text -> out.writeString(text);
            case Boolean yes -> out.writeBoolean(yes);
            case Integer number -> out.writeNumber(number);
            case Long number -> out.writeNumber(number);
            case Enum<?> constant -> out.writeString(constant.name());
            case Optional<?> none when none.isEmpty() -> out.writeNull();
            case Optional<?> optional -> write(optional.get(), out);
            case Record fields -> writeRecord(fields, out);
            case SortedMap<?, ?> map -> writeObject(map.entrySet(), out);
            case Map<?, ?> map -> writeObject(new TreeMap<>(map).entrySet(), out);
            case Collection<?> values -> writeArray(values, out);
            case JsonNode tree -> writeTree(tree, out);
            default -> throw new IllegalArgumentException(value.getClass().getName() + " has no JSON form");
        }
    }

    private Object inItsForm(Object value) {
        Optional<ValueForm<?>> form = formOf.get(value.getClass());
        return form.isPresent() ? form.get().write(value) : value;
    }

    private void writeRecord(Record value, JsonGenerator out) throws IOException {
        RecordShape shape = RecordShape.of(value.getClass());
        out.writeStartObject();
        if (shape.kind().isPresent()) {
            out.writeStringField(RecordShape.KIND, shape.kind().get());
        }
        for (RecordShape.Field field : shape.fields()) {
            Object part = field.of(value);
            if (part != null && !(field.leftOutWhenEmpty() && Optional.empty().equals(part))) {
                out.writeFieldName(field.name());
                write(part, out);
            }
        }
        out.writeEndObject();
    }

    private void writeTree(JsonNode tree, JsonGenerator out) throws IOException {
        switch (tree.getNodeType()) {
            case OBJECT -> writeObject(tree.properties(), out);
            case ARRAY -> writeArray(tree, out);
            case STRING -> out.writeString(tree.textValue());
            case NUMBER, BOOLEAN, NULL -> out.writeRawValue(tree.asText());
            default -> throw new IllegalArgumentException(tree.getNodeType() + " has no JSON form");
        }
    }

    private void writeObject(Iterable<? extends Map.Entry<?, ?>> entries, JsonGenerator out) throws IOException {
        out.writeStartObject();
        for (Map.Entry<?, ?> entry : entries) {
            out.writeFieldName(inItsForm(entry.getKey()).toString());
            write(entry.getValue(), out);
        }
        out.writeEndObject();
    }

    private void writeArray(Iterable<?> values, JsonGenerator out) throws IOException {
        out.writeStartArray();
        for (Object value : values) {
            write(value, out);
        }
        out.writeEndArray();
    }
}
