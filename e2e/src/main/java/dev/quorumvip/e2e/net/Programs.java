package dev.quorumvip.e2e.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/** Runs programs to their end. */
public final class Programs {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Path NULL_DEVICE = Path.of("/dev/null");

    private Programs() {}

    /** What a program that has ended left behind; {@code output} is stdout and stderr in the order written. */
    public record Outcome(List<String> command, int exitCode, String output) {
        public boolean succeeded() {
            return exitCode == 0;
        }
    }

    /**
     * Runs a program and returns its standard output, without the warnings on standard error. For example, {@code ip} warns
     * while another test creates a namespace.
     *
     * @throws IllegalStateException with both streams, if the exit code is not 0
     */
    public static String run(String... command) {
        return run(List.of(command));
    }

    public static String run(List<String> command) {
        Ended ended = execute(new ProcessBuilder(command), LIMIT);
        if (ended.exitCode() != 0) {
            throw new IllegalStateException("'" + String.join(" ", command) + "' ended with " + ended.exitCode() + ": "
                    + (ended.output() + ended.errors()).strip());
        }
        return ended.output();
    }

    /** Runs a program that may fail. One that is still running after {@code limit} is killed and throws. */
    public static Outcome attempt(List<String> command, Duration limit) {
        Ended ended = execute(new ProcessBuilder(command).redirectErrorStream(true), limit);
        return new Outcome(List.copyOf(command), ended.exitCode(), ended.output());
    }

    private record Ended(int exitCode, String output, String errors) {}

    private static Ended execute(ProcessBuilder program, Duration limit) {
        String command = String.join(" ", program.command());
        try {
            // Files, not pipes: a child that outlives the program would hold a pipe open and this thread with it.
            Path output = Files.createTempFile("quorumvip-command", ".out");
            Path errors =
                    program.redirectErrorStream() ? NULL_DEVICE : Files.createTempFile("quorumvip-command", ".err");
            try {
                Process process = program.redirectInput(NULL_DEVICE.toFile())
                        .redirectOutput(output.toFile())
                        .redirectError(errors.toFile())
                        .start();
                if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                    process.destroyForcibly().waitFor();
                    throw new IllegalStateException(
                            "'" + command + "' did not end within " + limit + ": " + read(output) + read(errors));
                }
                return new Ended(process.exitValue(), read(output), read(errors));
            } finally {
                Files.delete(output);
                if (!errors.equals(NULL_DEVICE)) {
                    Files.delete(errors);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run '" + command + "'", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while running '" + command + "'", e);
        }
    }

    /** A process's exit code; empty while it runs on after {@code limit}. One that a signal ended has 128 + signal. */
    public static OptionalInt awaitEnd(Process process, Duration limit) {
        try {
            return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)
                    ? OptionalInt.of(process.exitValue())
                    : OptionalInt.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for process " + process.pid(), e);
        }
    }

    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
