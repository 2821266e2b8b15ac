package dev.quorumvip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuorumVipTest {
    @Test
    void helpListsTheCommands() {
        Execution help = Execution.of("--help");

        help.succeeded();
        assertThat(help.out()).contains("Usage: quorumvip", "status", "vip", "members", "events");
    }

    @Test
    void helpGroupsTheCommandsAndBeginsWithTheFirstSteps() {
        String help = Execution.of("--help").out();

        assertThat(help)
                .containsPattern("First steps:\n  init +Create a cluster on this machine\n  join ")
                .containsSubsequence("First steps:", "Virtual IPs:", "Machines:", "Services:", "Tools:")
                .doesNotContain("rehearse");
        assertThat(Execution.of("vip", "--help").out())
                .contains("Commands:", "pause", "resume")
                .doesNotContain("First steps");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "status ", "vip ", "vip set ", "members ", "members remove ", "events "})
    void printsItsVersion(String command) {
        Execution version = Execution.of((command + "--version").split(" "));

        version.succeeded();
        assertThat(version.out()).startsWith("quorumvip ").hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "--nonsense",
                "qqq",
                "vip",
                "members",
                "vip set",
                "vip set web",
                "vip set web --interface",
                "vip delete",
                "members remove",
                "status extra",
                "status -o xml",
                "status --http",
                "status --http nowhere",
                "status --http a:b",
                "status --http a:0",
                "status --http a:70000",
                "status --http http://a:1",
                "status --http a:1/x",
                "status --http u@a:1",
                "status --timeout 5",
                "status --timeout 0s",
                "status --timeout -1s",
                "status --watch 5",
                "status --watch 99ms",
                "events extra",
                "events -o table",
                "events --since",
                "events --http a:1,b"
            })
    void exitsWithTwoOnAUsageError(String line) {
        Execution wrong = Execution.of(line.isEmpty() ? new String[0] : line.split(" "));

        assertThat(wrong.code()).isEqualTo(2);
        assertThat(wrong.err()).contains("Usage: quorumvip");
        assertThat(wrong.out()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--help",
                "-h",
                "--version",
                "-V",
                "--help vip",
                "vip",
                "vip --help",
                "vip -h list",
                "vip sett",
                "vip run",
                "vip set --help",
                "vip set web",
                "vip set list",
                "vip patch web",
                "vip move web",
                "vip list show",
                "vip show --outptu",
                "vip delete -V",
                "members remove --help",
                "members readdress --help",
                "node drain",
                "rebalance --help"
            })
    void oneCommandAnswersLikeTheWholeProgram(String line) {
        String[] words = line.split(" ");

        assertThat(Execution.of(words)).isEqualTo(Execution.run(QuorumVip.commandLine(), words));
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "vip list", "vip set", "vip delete", "members list", "members remove", "events"})
    void everyCommandHasHelp(String line) {
        Execution help = Execution.of((line + " --help").split(" "));

        help.succeeded();
        assertThat(help.out())
                .contains("Usage: quorumvip " + line, "--http=HOST:PORT", "QUORUMVIP_HTTP", "127.0.0.1:9900");
    }
}
