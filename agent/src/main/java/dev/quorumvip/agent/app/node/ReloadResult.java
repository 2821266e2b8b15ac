package dev.quorumvip.agent.app.node;

import dev.quorumvip.files.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The file in which the agent answers SIGHUP, so that {@code systemctl reload} can wait and fail. It is empty after a reload, and
 * otherwise has the reason.
 */
public record ReloadResult(Path file) {
    /** The one in the service's {@code RuntimeDirectory=}; empty if there is none. */
    public static Optional<ReloadResult> of(Map<String, String> environment) {
        return Optional.ofNullable(environment.get("RUNTIME_DIRECTORY"))
                .map(directories -> new ReloadResult(Path.of(directories.split(":", -1)[0], ".reload-result")));
    }

    void write(Optional<String> refusal) throws IOException {
        WholeFile.replace(file, refusal.orElse("").getBytes(StandardCharsets.UTF_8));
    }

    public void forget() throws IOException {
        Files.deleteIfExists(file);
    }

    public boolean isWritten() {
        return Files.exists(file);
    }

    /** Why the agent has not reloaded; empty if it has. */
    public Optional<String> refusal() throws IOException {
        return Optional.of(Files.readString(file)).filter(text -> !text.isEmpty());
    }
}
