package dev.quorumvip.agent.runtime.files;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.quorumvip.agent.model.definition.ScalarText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedTextTest {
    private static final String TEXT = "iface: eth0\r\n# Gerät für 婪\r\n";

    @ParameterizedTest
    @ValueSource(strings = {"", "\uFEFF"})
    void readsWhatEditorsWrite(String mark) throws IOException {
        for (Charset charset : mark.isEmpty() ? List.of(UTF_8) : List.of(UTF_8, UTF_16BE, UTF_16LE)) {
            assertThat(SavedText.decode((mark + TEXT).getBytes(charset)))
                    .as("%s %s", charset, mark.isEmpty() ? "without a mark" : "with a mark")
                    .isEqualTo(TEXT);
        }
        assertThat(SavedText.decode(new byte[0])).isEmpty();
    }

    @Test
    void namesTheLineInALegacyCodePage() {
        assertThat(refused(TEXT.getBytes(Charset.forName("windows-1252"))))
                .hasToString("2: is not UTF-8: save the file as UTF-8");
        assertThat(refused("a\0b".getBytes(UTF_8))).startsWith("1: is not text");
        assertThat(refused("a: 1".getBytes(UTF_16LE))).contains("UTF-16 without a byte-order mark");
    }

    @Test
    void keepsAReplacementCharacterThatIsInTheFile() throws IOException {
        assertThat(SavedText.decode("# \uFFFD".getBytes(UTF_8))).isEqualTo("# \uFFFD");
    }

    @Test
    void refusesAnEndlessFile() {
        assertThatIOException()
                .isThrownBy(() -> SavedText.read(Path.of("/dev/zero")))
                .withMessageContaining("larger than 3 MiB");
    }

    @Test
    void trimsOfWhateverKindTheSpaceIs() {
        assertThat(ScalarText.trim("\u00a0\uFEFF a b\t\r")).isEqualTo("a b");
        assertThat(ScalarText.trim(" ")).isEmpty();
    }

    private static String refused(byte[] content) {
        UnreadableTextException refused =
                catchThrowableOfType(UnreadableTextException.class, () -> SavedText.decode(content));
        return refused.line() + ": " + refused.reason();
    }
}
