package dev.quorumvip.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlainStartTest {
    private final List<AgentConfig> started = new ArrayList<>();

    @AfterEach
    void restoreLogging() {
        TestLogging.restore();
    }

    @Test
    void readsNamesWithTheirValues() {
        assertThat(read("--data-dir /d --iface=eth0 --labels=a=b,c=d --await-founding=true --config /c --env-file=/e"))
                .contains(new ConfigFlags(
                        Map.of(
                                ConfigKey.DATA_DIR, "/d",
                                ConfigKey.IFACE, "eth0",
                                ConfigKey.LABELS, "a=b,c=d",
                                ConfigKey.AWAIT_FOUNDING, "true"),
                        Optional.of("/c"),
                        Optional.of("/e")));
        assertThat(PlainStart.read(List.of())).contains(new ConfigFlags(Map.of(), Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--help",
                "-d /d",
                "--data-dir",
                "--data-dir --iface=eth0",
                "--data-dir=/d --data-dir=/e",
                "--join=a:1 --join=b:1",
                "--await-founding --iface=eth0",
                "--data-dir @file",
                "@file",
                "--nonsense=1",
                "extra"
            })
    void leavesEverythingElseToTheCommandLine(String options) {
        assertThat(read(options)).isEmpty();
    }

    @Test
    void startsTheSameAgentAsTheCommandLine() {
        String[] options = {
            "--data-dir",
            "/d",
            "--bind-cluster=192.0.2.1:8800",
            "--iface",
            "eth0",
            "--join=192.0.2.2:8800,192.0.2.3:8800"
        };

        assertThat(PlainStart.run(List.of(options), loader(), this::run)).hasValue(7);
        CommandLineRun whole = CommandLineRun.of(new StartCommand(this::run, loader()), options);

        assertThat(whole.exitCode()).isEqualTo(7);
        assertThat(started).hasSize(2);
        assertThat(started.getFirst()).isEqualTo(started.getLast());
    }

    @Test
    void leavesAWrongConfigurationToTheCommandLine() {
        assertThat(PlainStart.run(List.of("--iface=eth0"), loader(), this::run)).isEmpty();
        assertThat(started).isEmpty();
    }

    @Test
    void endsWithOneWhenTheAgentFails() {
        ToIntFunction<AgentConfig> failing = config -> {
            throw new IllegalStateException("a fault for this test");
        };

        assertThat(PlainStart.run(
                        List.of("--data-dir=/d", "--bind-cluster=192.0.2.1:1", "--iface=eth0"), loader(), failing))
                .hasValue(1);
    }

    private int run(AgentConfig config) {
        started.add(config);
        return 7;
    }

    private static Optional<ConfigFlags> read(String options) {
        return PlainStart.read(List.of(options.split(" ")));
    }

    private static AgentConfigLoader loader() {
        return new AgentConfigLoader(Map.of(), () -> "node1");
    }
}
