package dev.quorumvip.agent.net.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quorumvip.api.ProblemReason;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonBodyTest {
    @Test
    void readsTheField() throws Exception {
        assertThat(read(" { \"address\":\"1.2.3.5/24\" } \n")).isEqualTo("1.2.3.5/24");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''| body| MALFORMED_JSON",
                "'   '| body| MALFORMED_JSON",
                "null| body| MALFORMED_JSON",
                "[]| body| MALFORMED_JSON",
                "\"address\"| body| MALFORMED_JSON",
                "{| body| MALFORMED_JSON",
                "{\"address\":\"a\"| body| MALFORMED_JSON",
                "{\"address\":\"a| body| MALFORMED_JSON",
                "{\"address\":\"a\",}| body| MALFORMED_JSON",
                "{address:\"a\"}| body| MALFORMED_JSON",
                "{'address':\"a\"}| body| MALFORMED_JSON",
                "{\"address\":\"a\"}}| body| MALFORMED_JSON",
                "{\"address\":\"a\"} {}| body| MALFORMED_JSON",
                "{\"address\":\"a\"} x| body| MALFORMED_JSON",
                "{\"address\":\"a\"}//| body| MALFORMED_JSON",
                "{\"address\":NaN}| body| MALFORMED_JSON",
                "{}| address| MISSING_FIELD",
                "{\"address\":null}| address| NOT_A_STRING",
                "{\"address\":5}| address| NOT_A_STRING",
                "{\"address\":true}| address| NOT_A_STRING",
                "{\"address\":[\"a\"]}| address| NOT_A_STRING",
                "{\"address\":{}}| address| NOT_A_STRING",
                "{\"address\":\"a\",\"address\":\"a\"}| address| DUPLICATE_FIELD",
                "{\"address\":\"a\",\"adress\":\"b\"}| adress| UNKNOWN_FIELD",
                "{\"Address\":\"a\"}| Address| UNKNOWN_FIELD",
            })
    void namesTheFieldThatIsWrong(String body, String field, ProblemReason reason) {
        assertThatExceptionOfType(InvalidRequestException.class)
                .isThrownBy(() -> read(body))
                .satisfies(refusal -> {
                    assertThat(refusal.field()).isEqualTo(field);
                    assertThat(refusal.reason()).isEqualTo(reason);
                });
    }

    @Test
    void refusesOtherEncodingsThanUtf8() {
        byte[] body = {'{', '"', 'a', 'd', 'd', 'r', 'e', 's', 's', '"', ':', '"', (byte) 0xc3, '"', '}'};

        assertThatExceptionOfType(InvalidRequestException.class)
                .isThrownBy(() -> JsonBody.readText(body, "address"))
                .satisfies(refusal -> assertThat(refusal.reason()).isEqualTo(ProblemReason.MALFORMED_JSON));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void garbageThrowsNoOtherException(long seed) {
        RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
        byte[] valid = "{\"address\":\"1.2.3.5/24\"}".getBytes(UTF_8);
        for (int round = 0; round < 20_000; round++) {
            byte[] body = valid.clone();
            int edits = random.nextInt(1, 5);
            for (int edit = 0; edit < edits; edit++) {
                body[random.nextInt(body.length)] = (byte) random.nextInt(256);
            }
            try {
                JsonBody.readText(body, "address");
            } catch (InvalidRequestException refusal) {
                assertThat(refusal.field()).as("seed %d", seed).isNotEmpty();
            }
        }
    }

    private static String read(String body) throws InvalidRequestException {
        return JsonBody.readText(body.getBytes(UTF_8), "address");
    }
}
