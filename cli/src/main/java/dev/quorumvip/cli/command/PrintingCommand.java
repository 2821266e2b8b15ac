package dev.quorumvip.cli.command;

import dev.quorumvip.client.AgentCallException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that prints what there is to say, and is done then, or throws. */
public abstract class PrintingCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public final Integer call() throws AgentCallException, IOException, InterruptedException {
        run();
        return exitCode();
    }

    /** Of a command that has run to its end. */
    protected int exitCode() {
        return ExitCode.OK;
    }

    protected abstract void run() throws AgentCallException, IOException, InterruptedException;

    /** At once: what happens now is what somebody waits for. */
    protected final void print(String text) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(text);
        out.flush();
    }

    /** Of something that does not end the command. */
    protected final void printError(String text) {
        PrintWriter err = spec.commandLine().getErr();
        err.println(text);
        err.flush();
    }

    /** For a command line that cannot be run. */
    protected final ParameterException wrongUsage(String reason) {
        return new ParameterException(spec.commandLine(), reason);
    }
}
