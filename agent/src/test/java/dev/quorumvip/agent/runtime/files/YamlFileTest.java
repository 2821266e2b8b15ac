package dev.quorumvip.agent.runtime.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlFileTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "a: {b: [1, x]}",
                "a:\n  b: [1, x]\n",
                "a:\r\n  b:\t[1,\tx]\t# as typed\r\n",
                "a:\r  b:\r  -\t1\r  - 'x'\r",
                "{\n\t\"a\": {\n\t\t\"b\": [1, \"x\"]\n\t}\n}\n",
                "---\na:\n  b:\n    - 1\n    - x\u00a0\n",
                "z: &z {b: [1, x]}\na: *z\n",
                "\t# comment\n\t\na:\t&z\t{b: [1, x]}\n\t",
                "z: &z {b: [1, x]}\na:\n  <<: *z\n",
            })
    void readsTheSameWhereverTheWhiteSpaceIs(String text) throws Exception {
        assertThat(YamlFile.parse(text).orElseThrow().json().get("a")).hasToString("{\"b\":[1,\"x\"]}");
    }

    @Test
    void keepsTabsWithinValues() throws Exception {
        assertThat(YamlFile.parse("a:\t'\ud83d\ude00\tx'\nb:\ty\tz\t\nc:\t|\n  1\n  \t2\t\n")
                        .orElseThrow()
                        .json()
                        .valueStream()
                        .map(JsonNode::asText))
                .containsExactly("\ud83d\ude00\tx", "y\tz", "1\n\t2\t\n");
    }

    /** If the text were read again for each tab, this would not end. */
    @Test
    void readsManyTabs() throws Exception {
        assertThat(YamlFile.manyDocuments("[\n" + "\t\t1,\n".repeat(50_000) + "]")
                        .getFirst()
                        .json())
                .hasSize(50_000);
        assertThat(YamlFile.manyDocuments("-\t1\n".repeat(50_000)).getFirst().json())
                .hasSize(50_000);
    }

    @Test
    void refusesTooManyValuesBeforeItBuildsThem() {
        assertThat(catchThrowableOfType(UnreadableTextException.class, () -> YamlFile.parse("- 1\n".repeat(700_000))))
                .hasMessageContaining("too many values");
    }

    @Test
    void takesFewerValuesIfTheyAreLong() throws Exception {
        assertThat(YamlFile.parse("- x\n".repeat(37_000)).orElseThrow().json()).hasSize(37_000);
        assertThat(catchThrowableOfType(
                        UnreadableTextException.class,
                        () -> YamlFile.parse(("- " + "x".repeat(70) + "\n").repeat(37_000))))
                .hasMessageContaining("too many values");
    }

    @Test
    void refusesAnEndlessWord() {
        assertThat(catchThrowableOfType(
                        UnreadableTextException.class, () -> YamlFile.parse("a: " + "x".repeat(3_000_000))))
                .hasMessageContaining("longer than 131072 characters");
    }

    @Test
    void knowsNumbersAndTruthValuesFromTexts() throws Exception {
        assertThat(YamlFile.parse("[1, '1', 1.5, true, 'true', 12:30, ~, '', 10.0.0.5/24, !!str 1]")
                        .orElseThrow()
                        .json())
                .hasToString("[1,\"1\",\"1.5\",true,\"true\",\"12:30\",null,\"\",\"10.0.0.5/24\",\"1\"]");
        assertThat(YamlFile.parse("# nothing\n")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a:\\n\\tb: 1| 2| TAB",
                "a: 1\\nb:\\2402\\nc: 3| 2| no-break space",
                "a: 1\\na: 2| 2| duplicate key a",
                "a:\\n  b:\\2402| 2| no-break space",
                "a: *b| 1| undefined alias b",
                "a: &a [*a]| 1| is recursive",
                "a: 1\\n<<: 2| 2| merging",
                "```yaml\\na: 1\\n```| 1| '`'",
                "? [a]\\n: 1| 1| key must be a string",
            })
    void namesTheLineAndTheCause(String escaped, int line, String cause) {
        String text = escaped.translateEscapes();
        UnreadableTextException refused =
                catchThrowableOfType(UnreadableTextException.class, () -> YamlFile.parse(text));
        assertThat(refused.line()).isEqualTo(line);
        assertThat(refused.reason()).contains(cause);
    }

    @Test
    void aShortFileCannotBeEndless() {
        StringBuilder text = new StringBuilder("a0: &a0 [x, x]\n");
        for (int i = 1; i < 40; i++) {
            text.append("a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
        }
        UnreadableTextException refused =
                catchThrowableOfType(UnreadableTextException.class, () -> YamlFile.parse(text.toString()));
        assertThat(refused.reason()).contains("more than 100000 values");
    }
}
