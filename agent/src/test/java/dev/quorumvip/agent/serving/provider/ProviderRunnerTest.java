package dev.quorumvip.agent.serving.provider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.linux.process.Program;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.serving.ProgramRunner.Ended;
import dev.quorumvip.agent.serving.provider.ProviderCall.Action;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ProviderRunnerTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @Test
    void runsCallsForOneAddressInOrderAndKillsACancelledOne(@TempDir Path directory) throws Exception {
        Path said = directory.resolve("said");
        String script = "echo $VIP_NAME $* >> " + said + "; [ $1 != attach ] || sleep 600";
        try (ProviderRunner runner = runner("/bin/sh", "-c", script, "provider")) {
            CompletableFuture<Ended> hanging = runner.start(call(Action.ATTACH, "2001:db8:0:0::5"));
            while (!Files.exists(said) || Files.size(said) == 0) {
                Thread.sleep(10);
            }
            CompletableFuture<Ended> same = runner.start(call(Action.DETACH, "2001:db8::5"));
            assertThat(runner.start(call(Action.CHECK, "192.0.2.6"))).succeedsWithin(LONG);
            assertThat(same).isNotDone();

            hanging.cancel(true);
            assertThat(same).succeedsWithin(LONG);
        }
        assertThat(Files.readAllLines(said))
                .containsExactly("web attach 7 2001:db8::5", "web check 7 192.0.2.6", "web detach 7 2001:db8::5");
    }

    @Test
    void callsThatHangLetOthersRun() {
        try (ProviderRunner runner = runner("/bin/sh", "-c", "[ $1 != attach ] || exec sleep 600", "provider")) {
            List<CompletableFuture<Ended>> hanging = IntStream.range(0, 4)
                    .mapToObj(i -> runner.start(call(Action.ATTACH, "192.0.2.1" + i)))
                    .toList();
            for (int i = 0; i < 2; i++) {
                assertThat(runner.start(call(Action.CHECK, "192.0.2.6"))).succeedsWithin(LONG);
            }
            assertThat(hanging).noneMatch(CompletableFuture::isDone);
        }
    }

    @Test
    void aMissingProgramIsAFailedCall() {
        try (ProviderRunner runner = runner("/no/such/program")) {
            Ended ended = runner.start(call(Action.ATTACH, "192.0.2.5")).join();
            assertThat(ended.status()).isEmpty();
            assertThat(ended.reason()).contains("cannot be started");
        }
    }

    private static ProviderRunner runner(String... command) {
        Duration never = Duration.ofMinutes(10);
        return new ProviderRunner(
                new Provider(List.of(command), never, never, never), Program.runner(System::nanoTime));
    }

    private static ProviderCall call(Action action, String ip) {
        return new ProviderCall(action, "web", new GrantNumber(7), List.of(InetAddress.ofLiteral(ip)));
    }
}
