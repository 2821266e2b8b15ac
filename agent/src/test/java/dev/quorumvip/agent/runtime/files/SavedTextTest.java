package dev.quorumvip.agent.runtime.files;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.quorumvip.agent.model.definition.ScalarText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedTextTest {
    private static final String TEXT = "iface: eth0\r\n# Gerät für 婪\r\n";

    @ParameterizedTest
    @ValueSource(strings = {"", "\uFEFF"})
    void readsWhatEditorsWrite(String mark) throws IOException {
        for (Charset charset : List.of(UTF_8, UTF_16BE, UTF_16LE)) {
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
        assertThat(refused("a\0b".getBytes(UTF_8))).hasToString("1: is not text: check that the path is correct");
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
