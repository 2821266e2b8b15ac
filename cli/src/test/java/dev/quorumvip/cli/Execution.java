package dev.quorumvip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** What a command line did. */
public record Execution(int code, String out, String err) {
    public static Execution of(String... args) {
        return run(QuorumVip.commandLine(args), args);
    }

    /** Fails with what the command printed, unless it succeeded. */
    public void succeeded() {
        assertThat(code).as(err).isZero();
    }

    public static Execution run(CommandLine commandLine, String... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        if (List.of(args).contains("--http")) {
            patient(commandLine);
        }
        int code = commandLine
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(args);
        return new Execution(code, out.toString(), err.toString());
    }

    /** Has the commands wait for the answer of an agent that shares a busy machine with them. */
    public static CommandLine patient(CommandLine commandLine) {
        return commandLine.setDefaultValueProvider(argument ->
                argument instanceof OptionSpec option && option.longestName().equals("--timeout") ? "60s" : null);
    }
}
