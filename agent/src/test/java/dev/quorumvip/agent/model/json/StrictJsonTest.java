package dev.quorumvip.agent.model.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DayOfWeek;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StrictJsonTest {
    private static final StrictJson JSON =
            new StrictJson(ValueForm.text(Instant.class, Instant::toString, Instant::parse));

    private sealed interface Step {}

    private record WaitFor(int seconds) implements Step {
        WaitFor {
            if (seconds < 0) {
                throw new IllegalArgumentException("negative seconds");
            }
        }
    }

    private record Stop() implements Step {}

    private record Plan(
            List<Step> steps,
            Map<Long, Boolean> done,
            Set<DayOfWeek> days,
            Optional<Instant> at,
            @LeftOutWhenEmpty Optional<String> note) {}

    private static final Plan PLAN = new Plan(
            List.of(new WaitFor(3), new Stop()),
            Map.of(10L, true, 9L, false),
            Set.of(DayOfWeek.MONDAY),
            Optional.empty(),
            Optional.empty());

    private static final String TEXT = """
            {"steps":[{"type":"wait-for","seconds":3},{"type":"stop"}],\
            "done":{"9":false,"10":true},"days":["MONDAY"],"at":null}""";

    private static Plan read(String text) throws WrongJsonException {
        return JSON.read(JSON.parse(text.getBytes(UTF_8)), Plan.class);
    }

    @Test
    void writesAndReadsTheDescribedForm() throws Exception {
        assertThat(new String(JSON.write(PLAN), UTF_8)).isEqualTo(TEXT);
        assertThat(read(TEXT)).isEqualTo(PLAN);
    }

    @Test
    void optionalValuesComeBack() throws Exception {
        Plan full = new Plan(List.of(), Map.of(), Set.of(), Optional.of(Instant.EPOCH), Optional.of("\"ü\n😀"));
        assertThat(read(new String(JSON.write(full), UTF_8))).isEqualTo(full);
    }

    @Test
    void treeIsWrittenAsItWasParsed() throws Exception {
        byte[] json = "{\"b\":[1,4294967296,1.5,true,null,\"x\"],\"a\":{}}".getBytes(UTF_8);
        assertThat(JSON.write(JSON.parse(json))).isEqualTo(json);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            :3              | :"3"                    | steps.0.seconds: Cannot coerce
            :3              | :3.0                    | steps.0.seconds: Cannot coerce
            :3              | :4294967299             | steps.0.seconds: Numeric value
            :3              | :-3                     | steps.0: .*negative seconds
            :3              | :3,"more":1             | steps.0.more: Unrecognized field
            :3              | :3,"seconds":3          | Duplicate field 'seconds'
            "stop"          | "go"                    | steps.1: Could not resolve type id 'go'
            {"type":"stop"} | null                    | steps.1: Invalid .null. value
            "9"             | "nine"                  | done: .*"nine"
            false           | 0                       | done.9: Cannot coerce Integer
            ["MONDAY"]      | "MONDAY"                | days: Cannot deserialize
            "MONDAY"        | 0                       | days.0: .*number
            MONDAY          | Monday                  | days.0: .*"Monday"
            "at":null       | "at":"noon"             | at: Text 'noon' could not be parsed at index 0
            "at":null       | "note":null             | at: Missing required
            "at":null       | "at":null,"type":"plan" | type: Unrecognized field
            "at":null}      | "at":null}{}            | Trailing token
            """)
    void refusalNamesFieldAndReason(String right, String wrong, String message) {
        assertThatThrownBy(() -> read(TEXT.replace(right, wrong)))
                .isInstanceOf(WrongJsonException.class)
                .hasMessageMatching("(?s)" + message + ".*");
    }

    @Test
    void textThatIsCutOffIsRefused() {
        for (int length = 0; length < TEXT.length(); length++) {
            String part = TEXT.substring(0, length);
            assertThatThrownBy(() -> read(part)).as(part).isInstanceOf(WrongJsonException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"[", "{\"a\":"})
    void deepNestingIsRefused(String level) {
        assertThatThrownBy(() -> read(level.repeat(100_000))).isInstanceOf(WrongJsonException.class);
    }
}
