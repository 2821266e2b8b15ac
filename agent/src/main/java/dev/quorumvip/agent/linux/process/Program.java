package dev.quorumvip.agent.linux.process;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.serving.ProgramRunner;
import dev.quorumvip.agent.serving.ProgramRunner.Ended;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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

    // How often the program is checked. It is checked often at first, because most need only a few milliseconds.
    private static final Duration FIRST_LOOK = Duration.ofMillis(1);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(20);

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
        long begun = clock.nanos();
        try (OutputPipe output = OutputPipe.open()) {
            Process process = start(output);
            try {
                return end(process, output, clock, begun);
            } finally {
                if (process.isAlive()) {
                    ProcessTree.kill(process.toHandle());
                }
            }
        }
    }

    private Ended end(Process process, OutputPipe output, MonotonicClock clock, long begun)
            throws InterruptedException {
        boolean ended = false;
        long pause = FIRST_LOOK.toNanos();
        long left = timeout.toNanos();
        while (!ended && left > 0) {
            ended = process.waitFor(Math.min(pause, left), TimeUnit.NANOSECONDS);
            // The output is also read while the program runs, because it would block otherwise.
            output.drain();
            pause = Math.min(2 * pause, LONGEST_PAUSE.toNanos());
            left = timeout.toNanos() - (clock.nanos() - begun);
        }
        if (!ended) {
            ProcessTree.kill(process.toHandle());
            // If even this does not end the program, it still runs, and so its run has not ended either.
            process.waitFor();
        }
        OptionalInt status = ended ? OptionalInt.of(process.exitValue()) : OptionalInt.empty();
        String how = ended ? "exit status " + process.exitValue() : "killed after " + timeout.toMillis() + " ms";
        String said = output.text();
        return new Ended(status, said.isEmpty() ? how : how + ": " + said);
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
