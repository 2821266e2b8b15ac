package dev.quorumvip.agent.linux.process;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.serving.ProgramRunner;
import dev.quorumvip.agent.serving.ProgramRunner.Ended;
import dev.quorumvip.api.DurationText;
import dev.quorumvip.retry.Backoff;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs a program to its end. The program gets no input, runs in the root directory, and has no environment except a
 * path, a language and the given variables, so that it gets neither the agent's secrets nor its terminal.
 *
 * <p>At the timeout it is killed, together with its descendants. Processes that it leaves behind when it ends by itself
 * continue, and their output is discarded.
 *
 * @param command the program's absolute path and its arguments, which are used without a shell
 * @param environment variables besides path and language
 */
public record Program(List<String> command, Map<String, String> environment, Duration timeout) {
    private static final Map<String, String> USUAL_ENVIRONMENT = Map.of(
            "PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
            "LANG", "C.UTF-8");

    private static final File NOTHING = new File("/dev/null");

    /** In {@code Cannot run program "/x" (in directory "/"): Exec failed, error: 2 (No such file or directory)}. */
    private static final Pattern CAUSE = Pattern.compile("error[:=] ?[0-9]+,? \\(?([^()]+)\\)?\\s*$");

    private static final Pattern QUOTED_OUTPUT =
            Pattern.compile("(exit status [0-9]+|killed after [0-9]+ ms): [^\\n]*");

    // How often the program is checked. It is checked often at first, because most need only a few milliseconds.
    private static final Backoff POLL = new Backoff(Duration.ofMillis(1), Duration.ofMillis(20));

    private static final int REASON_CHARACTERS = 256;
    private static final int TOOL_OUTPUT_BYTES = 64 << 20;

    /**
     * How a program ended, and what it wrote to standard output and standard error.
     *
     * @param status empty if it was killed at the timeout
     */
    public record Output(OptionalInt status, String text) {
        public boolean succeeded() {
            return status.equals(OptionalInt.of(0));
        }
    }

    public Program {
        command = List.copyOf(command);
        environment = Map.copyOf(environment);
    }

    public static ProgramRunner runner(MonotonicClock clock) {
        return (command, environment, timeout) -> new Program(command, environment, timeout).run(clock);
    }

    /**
     * Waits until it has ended. An interrupt kills it.
     *
     * @throws IOException if it cannot be started, with the reason for people
     */
    public Ended run(MonotonicClock clock) throws IOException, InterruptedException {
        // A character has at most four bytes.
        Output output = run(clock, 4 * REASON_CHARACTERS, null);
        String how = output.status().isPresent()
                ? "exit status " + output.status().getAsInt()
                : "killed after " + timeout.toMillis() + " ms";
        String said = OneLine.of(output.text(), REASON_CHARACTERS);
        return new Ended(output.status(), said.isEmpty() ? how : how + ": " + said);
    }

    /** Replaces the output of programs in a text that quotes how they {@linkplain #run(MonotonicClock) ended}, up to the line's end. */
    public static String withoutOutput(String text, String replacement) {
        return QUOTED_OUTPUT.matcher(text).replaceAll("$1: " + Matcher.quoteReplacement(replacement));
    }

    private Output run(MonotonicClock clock, int mostBytes, @Nullable Predicate<String> wantedLines)
            throws IOException, InterruptedException {
        long deadline = clock.nanos() + timeout.toNanos();
        try (OutputPipe output = OutputPipe.open(mostBytes, wantedLines)) {
            Process process = start(output);
            try {
                return end(process, output, () -> deadline - clock.nanos());
            } finally {
                if (process.isAlive()) {
                    ProcessTree.kill(process.toHandle());
                }
            }
        }
    }

    /**
     * Runs a tool of the system for a user's command: from the user's path, and with the user's environment.
     *
     * @throws IOException if it cannot be started, or does not end in time
     */
    public static Output tool(List<String> command, Duration timeout) throws IOException {
        return tool(command, timeout, null);
    }

    /** The same for a tool that prints a table of any size. The other lines take no memory. */
    public static Output tool(List<String> command, Duration timeout, @Nullable Predicate<String> wantedLines)
            throws IOException {
        try {
            Output output = new Program(command, System.getenv(), timeout)
                    .run(System::nanoTime, TOOL_OUTPUT_BYTES, wantedLines);
            if (output.status().isEmpty()) {
                throw new IOException("it did not end within " + DurationText.of(timeout));
            }
            return output;
        } catch (IOException e) {
            throw new IOException(String.join(" ", command) + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private Output end(Process process, OutputPipe output, LongSupplier nanosLeft) throws InterruptedException {
        Duration pause = POLL.first();
        for (long left = timeout.toNanos(); left > 0; left = nanosLeft.getAsLong()) {
            boolean ended = process.waitFor(Math.min(pause.toNanos(), left), TimeUnit.NANOSECONDS);
            // The output is also read while the program runs, because it would block otherwise.
            long before = output.size();
            output.drain();
            if (ended) {
                return new Output(OptionalInt.of(process.exitValue()), output.text());
            }
            pause = output.size() > before ? POLL.first() : POLL.after(pause);
        }
        ProcessTree.kill(process.toHandle());
        // If even this does not end the program, it still runs, and so its run has not ended either.
        process.waitFor();
        return new Output(OptionalInt.empty(), output.text());
    }

    private Process start(OutputPipe output) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(new File("/"))
                .redirectOutput(output.file())
                .redirectErrorStream(true)
                .redirectInput(NOTHING);
        builder.environment().clear();
        builder.environment().putAll(USUAL_ENVIRONMENT);
        builder.environment().putAll(environment);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new IOException("the program cannot be started: " + cause(e), e);
        }
    }

    private static String cause(IOException failure) {
        String message = String.valueOf(failure.getMessage());
        Matcher matcher = CAUSE.matcher(message);
        return OneLine.of(matcher.find() ? matcher.group(1) : message, 200);
    }
}
