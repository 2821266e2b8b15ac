package dev.quorumvip.cli.terminal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** The program that somebody writes texts with. */
@FunctionalInterface
public interface Editor {
    /**
     * Has a file changed, until the program ends.
     *
     * @throws IOException if it cannot be started, or says that it failed
     */
    void open(Path file) throws IOException;

    /** What VISUAL or EDITOR name, with its options, and vi otherwise. */
    static Editor of(Map<String, String> environment) {
        String program = Stream.of("VISUAL", "EDITOR")
                .map(name -> environment.getOrDefault(name, ""))
                .filter(name -> !name.isBlank())
                .findFirst()
                .orElse("vi");
        return file -> {
            Process process = new ProcessBuilder("sh", "-c", program + " \"$1\"", "sh", file.toString())
                    .inheritIO()
                    .start();
            try {
                if (process.waitFor() != 0) {
                    throw new IOException("the editor '" + program + "' failed");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            }
        };
    }
}
