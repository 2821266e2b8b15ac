package dev.quorumvip.agent.serving.hook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.linux.process.Program;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.runtime.HookMemory;
import dev.quorumvip.agent.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With real programs. */
@Timeout(60)
class HookRunnerTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    private final Path said;
    private final DataDirectory data;
    private HookMemory memory;

    HookRunnerTest(@TempDir Path directory) {
        said = directory.resolve("said");
        data = DataDirectory.open(directory.resolve("data"), new Random(1), InstantSource.system());
        memory = data.hookMemory();
    }

    @AfterEach
    void close() {
        data.close();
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
    void anUnexpectedExceptionDoesNotBlockLaterCalls() {
        AtomicInteger calls = new AtomicInteger();
        HookRunner runner = new HookRunner(
                Map.of("web", new Hook(Map.of(), shell("true"), LONG)),
                System::nanoTime,
                LONG,
                (command, environment, timeout) -> {
                    calls.incrementAndGet();
                    throw new IllegalStateException("a bug");
                },
                memory,
                new FindingBoard());

        runToEnd(runner, HookState.MASTER);
        runToEnd(runner, HookState.BACKUP);

        assertThat(calls).hasValue(2);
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
        try (HookRunner runner = runner(hook, LONG)) {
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
        HookRunner runner = new HookRunner(
                Map.of("web", hook), System::nanoTime, LONG, Program.runner(System::nanoTime), memory, findings);

        runToEnd(runner, HookState.MASTER);
        assertThat(findings.all())
                .singleElement()
                .isInstanceOfSatisfying(MachineDiagnostic.HookFailed.class, failed -> {
                    assertThat(failed.vip()).isEqualTo("web");
                    assertThat(failed.state()).isEqualTo("MASTER");
                    assertThat(failed.error()).contains("3");
                });
        runToEnd(runner, HookState.BACKUP);
        assertThat(findings.all()).isEmpty();

        runToEnd(runner, HookState.MASTER);
        runner.use(Map.of("web", hook));
        assertThat(findings.all()).hasSize(1);
        runner.use(Map.of());
        assertThat(findings.all()).isEmpty();
    }

    @Test
    void aReloadRunsOnlyTheProgramsThatAreNewForTheState() throws IOException {
        Hook first = new Hook(Map.of(HookState.BACKUP, shell("echo gone")), shell("echo notified"), LONG);
        Hook second = new Hook(Map.of(HookState.MASTER, shell("echo here")), first.always(), LONG);
        HookRunner runner = runner(first, LONG);
        runToEnd(runner, HookState.MASTER);

        for (Map<String, Hook> hooks : List.of(Map.of("web", second), Map.of("web", second), Map.<String, Hook>of())) {
            runner.use(hooks);
            runToEnd(runner, HookState.MASTER);
        }
        assertThat(said()).containsExactly("notified", "here");

        runner.use(Map.of("web", second));
        runToEnd(runner, HookState.MASTER);
        assertThat(said()).containsExactly("notified", "here", "here", "notified");
    }

    @Test
    void backupGetsAllAddressesThatMasterGotAlsoAfterARestart() throws IOException {
        Hook hook = new Hook(Map.of(), shell("echo $3 $VIP_ADDRESSES"), LONG);
        HookRunner runner = runner(hook, LONG);
        runToEnd(runner, call(HookState.MASTER, "192.0.2.1/24"));
        runToEnd(runner, call(HookState.MASTER, "192.0.2.2/24"));
        runToEnd(runner, call(HookState.BACKUP, "192.0.2.3/24"));
        runToEnd(runner, call(HookState.BACKUP, "192.0.2.4/24"));
        runToEnd(runner, call(HookState.MASTER, "192.0.2.5/24"));

        memory = data.hookMemory();
        runner = runner(hook, LONG);
        new HookWatch("a", Set.of("web"), vip -> HookCall.recalled(memory, vip), runner::tell).start();
        runner.close();

        assertThat(said())
                .containsExactly(
                        "MASTER 192.0.2.1/24",
                        "MASTER 192.0.2.2/24",
                        "BACKUP 192.0.2.1/24 192.0.2.2/24",
                        "MASTER 192.0.2.5/24",
                        "BACKUP 192.0.2.5/24");
    }

    @Test
    void runsTheLastStateAfterKillingAHookThatHangs() throws Exception {
        Hook hook = new Hook(
                Map.of(HookState.MASTER, shell("echo here; sleep 300"), HookState.BACKUP, shell("echo gone")),
                List.of(),
                LONG);
        try (HookRunner runner = runner(hook, Duration.ZERO)) {
            runner.tell(call(HookState.MASTER));
            awaitFirstWord();
            runner.tell(call(HookState.STOP));
        }
        assertThat(said()).containsExactly("here", "gone");
    }

    private HookRunner runner(Hook hook, Duration patience) {
        return new HookRunner(
                Map.of("web", hook),
                System::nanoTime,
                patience,
                Program.runner(System::nanoTime),
                memory,
                new FindingBoard());
    }

    private static void runToEnd(HookRunner runner, HookState state) {
        runToEnd(runner, call(state));
    }

    private static void runToEnd(HookRunner runner, HookCall call) {
        runner.tell(call);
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
        try (HookRunner runner = runner(hook, Duration.ofMillis(500))) {
            runner.tell(call(HookState.STOP));
            awaitFirstWord();
        }
        assertThat(said()).containsExactly("begun");
    }

    /** Tells these, and waits for {@code patience} until all are told. */
    private void run(Duration patience, Hook hook, HookState... states) {
        try (HookRunner runner = runner(hook, patience)) {
            for (HookState state : states) {
                runner.tell(call(state));
            }
        }
    }

    private static HookCall call(HookState state) {
        return new HookCall(
                "web", state, 150, List.of(VipAddress.parse("192.0.2.5/24"), VipAddress.parse("192.0.2.6/24")));
    }

    private static HookCall call(HookState state, String address) {
        return new HookCall("web", state, 150, List.of(VipAddress.parse(address)));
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
