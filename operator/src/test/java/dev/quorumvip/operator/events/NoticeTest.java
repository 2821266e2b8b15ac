package dev.quorumvip.operator.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NoticeTest {
    private static String note(String text) {
        return new Notice("web", "key", true, "Reason", "Action", text, Instant.EPOCH).note();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "é", "中", "😀"})
    void aLongNoteIsCutBetweenCharactersToFitTheLimitInBytes(String character) {
        String note = note(character.repeat(1_025));

        assertThat(note.getBytes(UTF_8).length).isBetween(1_021, 1_024);
        assertThat(note.replace(character, "")).isEqualTo("…");
    }

    @Test
    void aNoteThatFitsIsUnchanged() {
        assertThat(note("é".repeat(512))).isEqualTo("é".repeat(512));
    }
}
