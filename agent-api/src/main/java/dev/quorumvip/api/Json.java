package dev.quorumvip.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.std.FromStringDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.util.ByteBufferBackedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.Map;

/** The contract's JSON: points in time as ISO 8601 text, and readers that tolerate what a newer agent adds. */
public final class Json {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .addModule(new SimpleModule()
                    .addSerializer(Instant.class, ToStringSerializer.instance)
                    .addDeserializer(Instant.class, new InstantReader()))
            .enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private Json() {}

    /** A record of the contract as UTF-8 JSON. */
    public static byte[] bytes(Object value) {
        try {
            return MAPPER.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot write " + value.getClass(), e);
        }
    }

    /** Like {@link #bytes}, in twice the time and half the memory: a first pass only measures the value. */
    public static byte[] bytesInPlace(Object value) {
        try (ByteCounter counter = new ByteCounter()) {
            MAPPER.writeValue(counter, value);
            ByteBuffer exact = ByteBuffer.allocate(counter.length);
            MAPPER.writeValue(new ByteBufferBackedOutputStream(exact), value);
            return exact.array();
        } catch (IOException e) {
            throw new IllegalStateException("cannot write " + value.getClass(), e);
        }
    }

    /**
     * Reads a record of the contract.
     *
     * @throws IOException when the bytes are not JSON of that shape
     */
    public static <T> T read(byte[] json, Class<T> type) throws IOException {
        return MAPPER.readValue(json, type);
    }

    /** A record of the contract as a tree. */
    public static JsonNode tree(Object value) {
        return MAPPER.valueToTree(value);
    }

    /** The fields of a record of the contract, as maps, lists and scalars. */
    public static Map<String, Object> values(Object value) {
        return MAPPER.convertValue(value, new TypeReference<Map<String, Object>>() {});
    }

    /** What a record of the contract says, each field as a text: strings as they are, and all else as JSON. */
    public static Map<String, String> fields(Object value) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> field : tree(value).properties()) {
            JsonNode said = field.getValue();
            if (!said.isNull()) {
                fields.put(field.getKey(), said.isTextual() ? said.asText() : said.toString());
            }
        }
        return fields;
    }

    /** The same for the object that is the field {@code object} of a JSON text. */
    public static Map<String, String> fields(byte[] json, String object) throws IOException {
        return fields(MAPPER.readTree(json).path(object));
    }

    /** A parser over bytes in memory, for those who look at each token. */
    public static JsonParser parser(byte[] json) throws IOException {
        return MAPPER.createParser(json);
    }

    /** The mapper itself, for those who look at trees. It must not be reconfigured. */
    public static JsonMapper mapper() {
        return MAPPER;
    }

    /** Builds the deserializers of a type before its first use. The mapper keeps them. */
    public static void preload(Class<?> type) {
        MAPPER.readerFor(type);
    }

    private static final class ByteCounter extends OutputStream {
        private int length;

        @Override
        public void write(int one) {
            length++;
        }

        @Override
        public void write(byte[] bytes, int from, int count) {
            length += count;
        }
    }

    private static final class InstantReader extends FromStringDeserializer<Instant> {
        private static final long serialVersionUID = 1L;

        InstantReader() {
            super(Instant.class);
        }

        @Override
        protected Instant _deserialize(String text, DeserializationContext context) throws IOException {
            try {
                return Instant.parse(text);
            } catch (DateTimeParseException e) {
                throw context.weirdStringException(text, Instant.class, "not an ISO 8601 instant");
            }
        }
    }
}
