package dev.quorumvip.elect.config;

import dev.quorumvip.agent.model.definition.ScalarText;
import dev.quorumvip.agent.runtime.files.SavedText;
import java.io.IOException;
import java.nio.file.Path;

/** Where the ACL token comes from. */
public sealed interface TokenSource {
    /** Consul then uses the rights of its anonymous token. */
    record None() implements TokenSource {}

    record Given(String token) implements TokenSource {
        @Override
        public String toString() {
            return "Given[a token]";
        }
    }

    /** A file that contains only the token. It is read each time, so the token can be replaced without a restart. */
    record InFile(Path file) implements TokenSource {}

    /** The current token, or an empty text. */
    default String read() throws IOException {
        return switch (this) {
            case None none -> "";
            case Given(String token) -> token;
            case InFile(Path file) -> ScalarText.trim(SavedText.read(file));
        };
    }
}
