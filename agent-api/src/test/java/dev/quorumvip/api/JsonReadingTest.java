package dev.quorumvip.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonReadingTest {
    @ParameterizedTest
    @ValueSource(
            classes = {
                NodeStatus.class,
                VipList.class,
                VipStatus.class,
                MemberList.class,
                EventList.class,
                HealthReport.class,
                ClusterStanding.class,
                Accepted.class,
                Problem.class
            })
    void readsWhatWasWritten(Class<?> type) throws Exception {
        byte[] json = Json.bytes(sample(type));

        assertThat(Json.read(json, type)).isEqualTo(sample(type));
    }

    @Test
    void everyConstantIsReadAsItIsWritten() throws Exception {
        for (EventType event : EventType.values()) {
            byte[] json = Json.bytes(new ClusterEvent("1-1", null, event, null, null, null, null, null, null, null));
            assertThat(Json.read(json, ClusterEvent.class).type()).isEqualTo(event);
        }
        for (Role role : Role.values()) {
            assertThat(((Map<?, ?>) Json.read(Json.bytes(Map.of("role", role)), Map.class)).get("role"))
                    .asString()
                    .isEqualTo(role.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        }
    }

    @Test
    void whatANewerAgentAddsIsNoFailure() throws Exception {
        assertThat(read("{\"id\":\"1-1\",\"type\":\"moon-phase\",\"phase\":{\"of\":[1,{}]},\"at\":null}"))
                .isEqualTo(Json.read(
                        "{\"id\":\"1-1\",\"type\":\"moon-phase\"}".getBytes(StandardCharsets.UTF_8),
                        ClusterEvent.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no", "[]", "3", "{\"id\":", "{\"at\":\"today\"}", "{\"id\":{}}", "{\"times\":7}"})
    void whatIsOfAnotherShapeIsAFailure(String json) {
        assertThatExceptionOfType(IOException.class).isThrownBy(() -> read(json));
    }

    @Test
    void tellsAnObjectsFieldsAsTexts() throws Exception {
        byte[] json = "{\"a\":{\"x\":1},\"spec\":{\"s\":\"é\",\"l\":[1,\"é\"],\"n\":null,\"t\":true,\"o\":{}},\"z\":2}"
                .getBytes(StandardCharsets.UTF_8);
        assertThat(Json.fields(json, "spec")).isEqualTo(Map.of("s", "é", "l", "[1,\"é\"]", "t", "true", "o", "{}"));
    }

    private static ClusterEvent read(String json) throws IOException {
        return Json.read(json.getBytes(StandardCharsets.UTF_8), ClusterEvent.class);
    }

    /** With something in every component. */
    private static Object sample(Type type) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return generic.getRawType() == List.class
                    ? List.of(sample(arguments[0]))
                    : Map.of("key", sample(arguments[1]));
        }
        Class<?> wanted = (Class<?>) type;
        if (wanted.isRecord()) {
            RecordComponent[] components = wanted.getRecordComponents();
            Object[] values = new Object[components.length];
            for (int i = 0; i < values.length; i++) {
                // Of what is kept without a quorum nothing else is known.
                values[i] = components[i].getName().equals("keptWithoutQuorum")
                        ? false
                        : sample(components[i].getGenericType());
            }
            return wanted.getDeclaredConstructor(Arrays.stream(components)
                            .map(RecordComponent::getType)
                            .toArray(Class<?>[]::new))
                    .newInstance(values);
        }
        if (wanted.isEnum()) {
            return wanted == VipState.class ? VipState.HELD : wanted.getEnumConstants()[0];
        }
        return Map.<Class<?>, Object>of(
                        Instant.class,
                        Instant.EPOCH,
                        long.class,
                        7L,
                        Long.class,
                        7L,
                        int.class,
                        7,
                        Integer.class,
                        7,
                        boolean.class,
                        true,
                        Boolean.class,
                        true,
                        Object.class,
                        Map.of("name", "web", "port", 80))
                .getOrDefault(wanted, "text");
    }

    @Test
    void writesTheSameBytesInPlace() {
        Object value = List.of(Map.of("text", "ä\n".repeat(20_000)), 7);

        assertThat(Json.bytesInPlace(value)).isEqualTo(Json.bytes(value));
    }
}
