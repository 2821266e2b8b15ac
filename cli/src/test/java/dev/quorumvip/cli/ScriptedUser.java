package dev.quorumvip.cli;

import dev.quorumvip.cli.members.MembersCommand;
import dev.quorumvip.cli.recover.RecoverCommand;
import dev.quorumvip.cli.setup.ResetCommand;
import dev.quorumvip.cli.terminal.Confirmation;
import dev.quorumvip.cli.vip.VipCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * A user at a terminal, who types commands of the real program and confirms its questions.
 *
 * @param agent the value of {@code QUORUMVIP_HTTP}
 * @param dataDirectory the one in the machine's configuration
 * @param edit what the user does in an editor
 */
public record ScriptedUser(String agent, Path dataDirectory, UnaryOperator<String> edit) implements Confirmation {
    /** Returns the output of the command, which must succeed. */
    public String type(String line) {
        Execution done = execute(line);
        done.succeeded();
        return done.out();
    }

    /** For a command that may fail. */
    public CommandBench.Result attempt(String line) {
        Execution done = execute(line);
        return new CommandBench.Result(done.code() == 0, done.out() + done.err());
    }

    private Execution execute(String line) {
        List<String> words = List.of(line.split(" ", -1));
        String name = words.get(1);
        Stream<String> connection = name.equals("reset") ? Stream.of() : Stream.of("--http", agent);
        String[] args = Stream.concat(words.stream().skip(1), connection).toArray(String[]::new);
        CommandLine program = switch (name) {
            case "vip" -> words.get(2).equals("edit") ? program(vipEdit()) : QuorumVip.commandLine(args);
            case "recover" -> program(new RecoverCommand(this));
            case "members" -> program(new MembersCommand(this));
            case "reset" -> program(new ResetCommand(() -> dataDirectory));
            default -> QuorumVip.commandLine(args);
        };
        return Execution.run(program, args);
    }

    private CommandLine vipEdit() {
        return new CommandLine(new VipCommand(file -> Files.writeString(file, edit.apply(Files.readString(file)))))
                .addSubcommand(new CommandLine(
                        CommandLine.getCommandMethods(VipCommand.class, "edit").getFirst()));
    }

    private static CommandLine program(Object command) {
        return QuorumVip.configured(new CommandLine(new QuorumVip()).addSubcommand(command));
    }

    @Override
    public boolean canAsk() {
        return true;
    }

    @Override
    public boolean agrees(String question) {
        return true;
    }
}
