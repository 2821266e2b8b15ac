package dev.quorumvip.agent.serving.hook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.linux.process.Program;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.runtime.FindingBoard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With real programs. */
@Timeout(60)
class HookRunnerTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    private final Path said;

    HookRunnerTest(@TempDir Path directory) {
        said = directory.resolve("said");
    }

    @Test
    void tellsByArgumentsAndVariables() throws IOException {
        run(
                LONG,
                new Hook(
                        Map.of(HookState.MASTER, shell("echo $VIP_NAME $VIP_STATE $VIP_PRIORITY $VIP_ADDRESSES $#")),
                        shell("echo $*"),
                        LONG),
                HookState.MASTER);
        assertThat(said()).containsExactly("web MASTER 150 192.0.2.5/24 192.0.2.6/24 0", "INSTANCE web MASTER 150");
    }

    @Test
    void runsWhatIsForTheStateAndOtherwiseForABackup() throws IOException {
        Hook hook = new Hook(
                Map.of(HookState.MASTER, shell("echo here"), HookState.BACKUP, shell("echo gone")), List.of(), LONG);
        for (HookState state :
                List.of(HookState.BACKUP, HookState.MASTER, HookState.FAULT, HookState.BACKUP, HookState.FAULT)) {
            run(LONG, hook, state);
        }
        assertThat(said()).as("each by itself").containsExactly("gone", "here", "gone", "gone", "gone");

        assertThat(List.of(
                        hook.programFor(HookState.FAULT, Optional.of(HookState.BACKUP)),
                        hook.programFor(HookState.STOP, Optional.of(HookState.FAULT))))
                .as("already told that it is gone")
                .allMatch(Optional::isEmpty);
    }

    /** While the first still runs, what was over before it began is left out. */
    @Test
    void keepsTheOrderAndLeavesOutWhatIsOver() throws Exception {
        Path told = said.resolveSibling("told");
        Hook hook = new Hook(Map.of(), shell("echo $3; until [ -e " + told + " ]; do sleep 0.05; done"), LONG);
        try (HookRunner runner = new HookRunner(
                Map.of("web", hook), System::nanoTime, LONG, Program.runner(System::nanoTime), new FindingBoard())) {
            runner.tell(call(HookState.MASTER));
            awaitFirstWord();
            runner.tell(call(HookState.BACKUP));
            runner.tell(call(HookState.FAULT));
            Files.createFile(told);
        }
        assertThat(said()).containsExactly("MASTER", "FAULT");
    }

    @Test
    void aFailureIsAFindingUntilTheHookSucceedsOrChanges() {
        Hook hook = new Hook(
                Map.of(HookState.MASTER, shell("exit 3"), HookState.BACKUP, shell("true")), shell("true"), LONG);
        FindingBoard findings = new FindingBoard();
        HookRunner runner =
                new HookRunner(Map.of("web", hook), System::nanoTime, LONG, Program.runner(System::nanoTime), findings);

        runToEnd(runner, HookState.MASTER);
        assertThat(findings.all())
                .singleElement()
                .satisfies(finding -> assertThat(finding.cause()).contains("a hook of web has failed", "MASTER", "3"));
        runToEnd(runner, HookState.BACKUP);
        assertThat(findings.all()).isEmpty();

        runToEnd(runner, HookState.MASTER);
        runner.use(Map.of("web", hook));
        assertThat(findings.all()).hasSize(1);
        runner.use(Map.of());
        assertThat(findings.all()).isEmpty();
    }

    private static void runToEnd(HookRunner runner, HookState state) {
        runner.tell(call(state));
        runner.close();
    }

    @Test
    void killsWhatTakesTooLong() throws IOException {
        Hook hook = new Hook(
                Map.of(HookState.MASTER, shell("echo begun; sleep 300; echo ended")),
                shell("echo $3"),
                Duration.ofSeconds(3));
        run(LONG, hook, HookState.MASTER);
        assertThat(said()).containsExactly("begun", "MASTER");
    }

    @Test
    void doesNotWaitForEverAtTheEnd() throws Exception {
        Hook hook = new Hook(Map.of(), shell("echo begun; sleep 300"), LONG);
        long closing;
        try (HookRunner runner = new HookRunner(
                Map.of("web", hook),
                System::nanoTime,
                Duration.ofMillis(500),
                Program.runner(System::nanoTime),
                new FindingBoard())) {
            runner.tell(call(HookState.STOP));
            awaitFirstWord();
            closing = System.nanoTime();
        }
        assertThat(Duration.ofNanos(System.nanoTime() - closing)).isLessThan(Duration.ofSeconds(10));
        assertThat(said()).containsExactly("begun");
    }

    /** Tells these, and waits for {@code patience} until all are told. */
    private static void run(Duration patience, Hook hook, HookState... states) {
        try (HookRunner runner = new HookRunner(
                Map.of("web", hook),
                System::nanoTime,
                patience,
                Program.runner(System::nanoTime),
                new FindingBoard())) {
            for (HookState state : states) {
                runner.tell(call(state));
            }
        }
    }

    private static HookCall call(HookState state) {
        return new HookCall(
                "web", state, 150, List.of(VipAddress.parse("192.0.2.5/24"), VipAddress.parse("192.0.2.6/24")));
    }

    private List<String> shell(String script) {
        return List.of("/bin/sh", "-c", "exec >> " + said + "; " + script, "hook");
    }

    private void awaitFirstWord() throws Exception {
        while (!Files.exists(said) || said().isEmpty()) {
            Thread.sleep(10);
        }
    }

    private List<String> said() throws IOException {
        return Files.readAllLines(said);
    }
}
