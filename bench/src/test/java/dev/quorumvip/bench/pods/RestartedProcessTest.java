package dev.quorumvip.bench.pods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RestartedProcessTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final List<Process> launched = new CopyOnWriteArrayList<>();
    private final RestartedProcess pod = RestartedProcess.start(this::launch, Duration.ZERO);

    private Process launch() {
        try {
            launched.add(new ProcessBuilder("sleep", "600").start());
            return launched.getLast();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @AfterEach
    void nothingIsLeftAfterRemoval() {
        pod.remove();
        assertThat(launched).noneMatch(Process::isAlive);
    }

    @Test
    void startsAgainEachTimeItIsKilledOrEndsByItself() {
        pod.kill();
        await().atMost(LIMIT).until(pod::runs);
        launched.getLast().destroy();
        await().atMost(LIMIT).until(() -> launched.size() == 3 && pod.runs());

        pod.ensureRunning();
        assertThat(launched).hasSize(3);
    }

    @Test
    void staysAwayAfterSigtermUntilItIsWantedAgain() {
        pod.terminate();
        assertThat(pod.awaitEnd(LIMIT)).hasValue(143);
        await().atMost(LIMIT).during(Duration.ofMillis(200)).until(() -> launched.size() == 1);

        pod.ensureRunning();
        assertThat(pod.runs()).isTrue();
        assertThat(launched).hasSize(2);
    }
}
