package dev.quorumvip.agent.cli;

import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Help;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** What is said of a command line that cannot be run: how it is used, in a line or two, and last what is wrong. */
final class WrongUsage implements IParameterExceptionHandler {
    @Override
    public int handleParseException(ParameterException wrong, String[] arguments) {
        CommandLine command = wrong.getCommandLine();
        String name = command.getCommandSpec().qualifiedName();
        PrintWriter err = command.getErr();
        command.getCommandSpec().usageMessage().abbreviateSynopsis(true);
        err.print("Usage: " + new Help(command.getCommandSpec()).synopsis("Usage: ".length()));
        err.println("Run '" + name + " --help' for details.");
        UnmatchedArgumentException.printSuggestions(wrong, err);
        err.println("error: " + wrong.getMessage());
        err.flush();
        return ExitCode.USAGE;
    }
}
