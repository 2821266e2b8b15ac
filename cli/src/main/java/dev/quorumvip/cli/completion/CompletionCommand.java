package dev.quorumvip.cli.completion;

import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code quorumvip completion}. */
@Command(
        name = "completion",
        description = "Print a shell completion script or the manual page. The Linux packages install both. To"
                + " load completion manually, run 'source <(quorumvip completion bash)'.")
public final class CompletionCommand implements Callable<Integer> {
    private static final String PROGRAM = "quorumvip";

    /** Who is told. */
    enum Reader {
        BASH,
        ZSH,
        FISH,
        MAN
    }

    @Parameters(paramLabel = "bash|zsh|fish|man", description = "The shell, or 'man' for the manual page.")
    private Reader reader = Reader.BASH;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        CommandLine program = spec.root().commandLine();
        String text = switch (reader) {
            case BASH -> AutoComplete.bash(PROGRAM, program);
            case ZSH -> zsh(AutoComplete.bash(PROGRAM, program));
            case FISH -> FishCompletion.of(program.getCommandSpec());
            case MAN -> ManualPage.of(program.getCommandSpec());
        };
        spec.commandLine().getOut().print(text);
        spec.commandLine().getOut().flush();
        return ExitCode.OK;
    }

    /** zsh runs a file of this form when it first completes the command, and from then on what that has set up. */
    private static String zsh(String bash) {
        return String.format(
                Locale.ROOT,
                "#compdef %1$s%nautoload -U +X bashcompinit && bashcompinit%n%2$s%n_bash_complete -o default -F _complete_%1$s%n",
                PROGRAM,
                bash);
    }
}
