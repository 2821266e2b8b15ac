package dev.quorumvip.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A place where commands run, and can be interrupted at a numbered step. */
public interface CommandBench extends AutoCloseable {
    /** @param text all that the command printed */
    public record Result(boolean succeeded, String text) {}

    Result attempt(String line) throws Exception;

    public enum Ending {
        INTERRUPTED,
        /** This command does not take that step, and has run to its end. */
        UNAFFECTED,
        NO_MORE_STEPS;

        public static Ending of(boolean interrupted) {
            return interrupted ? INTERRUPTED : NO_MORE_STEPS;
        }
    }

    /** Runs a command until its step of that number, counted from 1. */
    Ending interrupt(String line, int step) throws Exception;

    /** All that a refused command must leave as it is. */
    Object state() throws IOException;

    @Override
    void close();

    /** The names and contents below a directory, without lock files, which hold only a process id. */
    static Map<Path, String> files(Path root) throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> tree = Files.walk(root)) {
            for (Path file : tree.toList()) {
                boolean read = Files.isRegularFile(file) && !file.endsWith("data/lock");
                files.put(root.relativize(file), read ? Files.readString(file, StandardCharsets.ISO_8859_1) : "");
            }
        }
        return files;
    }
}
