package dev.quorumvip.cli.completion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.cli.Execution;
import dev.quorumvip.cli.QuorumVip;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompletionCommandTest {
    @ParameterizedTest
    @ValueSource(strings = {"bash", "zsh", "fish", "man"})
    void knowsAllCommandsWithTheirOptions(String reader) {
        Execution run = Execution.of("completion", reader);
        run.succeeded();
        assertThat(run.out().replace("\\-", "-"))
                .contains("members", "initial-peers", "vip-manager-config", "announcement-refresh");
    }

    @Test
    void fishIsToldWhereACommandCanStand() {
        assertThat(Execution.of("completion", "fish").out())
                .contains(
                        "complete -c quorumvip -n '__fish_seen_subcommand_from vip; and not __fish_seen_subcommand_from ")
                .contains("-a move -d 'Move a virtual IP to a node'");
    }

    @Test
    void theManualPageHasNoLineThatManWouldTakeForARequest() {
        assertThat(Execution.of("completion", "man").out().lines().filter(line -> line.startsWith(".")))
                .allMatch(line -> line.matches("\\.(TH|SH|SS|TP|BR|I|PP|RS|RE|EX|EE)( .*)?"));
    }

    @Test
    void theManualPageDescribesSharedOptionsOnce() {
        assertThat(manual())
                .containsOnlyOnce("PEM file with your certificate")
                .containsOnlyOnce("fB--initial-peers")
                .containsOnlyOnce("fB--announcement-refresh")
                .containsSubsequence(".SH EXAMPLES", ".SS \"quorumvip init", ".SS \"quorumvip doctor")
                .contains("Takes the options of quorumvip start, except");
    }

    @Test
    void theExamplesOfTheManualPageAreValidCommands() {
        String examples = manual().split("\\.SH EXAMPLES|\\.SH CLIENT", -1)[1];

        assertThat(examples.lines().filter(line -> line.startsWith("quorumvip ")))
                .hasSizeGreaterThan(8)
                .allSatisfy(line -> {
                    String[] words = line.substring("quorumvip ".length()).split(" ", -1);
                    assertThat(QuorumVip.commandLine(words).parseArgs(words).hasSubcommand())
                            .isTrue();
                });
    }

    private static String manual() {
        return Execution.of("completion", "man").out().replace("\\-", "-");
    }
}
