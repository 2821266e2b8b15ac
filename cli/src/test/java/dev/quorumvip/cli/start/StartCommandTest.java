package dev.quorumvip.cli.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.app.node.ConfigReloader;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.storage.StorageException;
import dev.quorumvip.agent.storage.StorageException.What;
import dev.quorumvip.cli.CommandLineRun;
import dev.quorumvip.cli.logging.TestLogging;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntBiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartCommandTest {
    private final List<AgentConfig> started = new ArrayList<>();

    @AfterEach
    void restoreLogging() {
        TestLogging.restore();
    }

    @Test
    void runsTheAgentWithItsConfigurationAndReturnsItsExitCode() {
        CommandLineRun run = start(
                "--data-dir=/var/lib/q",
                "--bind-cluster=192.0.2.1:8800",
                "--iface=eth0",
                "--failover-profile=fast",
                "--join=192.0.2.2:8800,192.0.2.3:8800",
                "--join=192.0.2.4:8800",
                "--labels=zone=a,rack=7",
                "--allow-exec-checks");

        assertThat(run.exitCode()).isEqualTo(7);
        AgentConfig config = started.getFirst();
        assertThat(config.dataDir()).isEqualTo(Path.of("/var/lib/q"));
        assertThat(config.failoverProfile()).isEqualTo(FailoverProfile.FAST);
        assertThat(config.join()).hasSize(3);
        assertThat(config.nodeName()).isEqualTo("node1");
        assertThat(config.labels()).isEqualTo(Map.of("zone", "a", "rack", "7"));
        assertThat(config.allowedCommands().any()).isTrue();
    }

    @Test
    void validatesWithoutStartingAnAgent() {
        CommandLineRun valid = start("--validate", "--data-dir=/d", "--bind-cluster=192.0.2.1:8800", "--iface=eth0");
        CommandLineRun invalid = start("--validate", "--data-dir=/d", "--bind-cluster=192.0.2.1:8800", "--iface=");

        assertThat(valid.exitCode()).isZero();
        assertThat(valid.out()).contains("is valid");
        assertThat(invalid.exitCode()).isEqualTo(2);
        assertThat(started).isEmpty();
    }

    @Test
    void takesTheShortOptionsOfDqliteVip() {
        CommandLineRun run = start(
                "-d",
                "/var/lib/q",
                "-i",
                "eth0",
                "-j",
                "192.0.2.2:8800",
                "--bind-cluster=192.0.2.1:8800",
                "--bind-http=:1");

        assertThat(run.exitCode()).as(run.err()).isEqualTo(7);
        AgentConfig config = started.getFirst();
        assertThat(config.dataDir()).isEqualTo(Path.of("/var/lib/q"));
        assertThat(config.iface()).hasToString("eth0");
        assertThat(config.join()).hasToString("[192.0.2.2:8800]");
    }

    @Test
    void printsEveryProblemAndExitsWithTwo() {
        CommandLineRun run = start("--bind-cluster=0.0.0.0:8800", "--iface=", "--log-level=loud");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(started).isEmpty();
        assertThat(run.err()).isEqualTo("""
                        error: 4 problems in the configuration
                          data-dir is required: give --data-dir, QUORUMVIP_DATA_DIR or 'data-dir:' in the YAML file
                          bind-cluster (--bind-cluster): 0.0.0.0 is the wildcard address, which peers cannot connect to: \
                        give a specific IP address
                          iface (--iface): is empty: give a value, or leave it out
                          log-level (--log-level): 'loud' is not one of error, warn, info, debug, trace
                        """);
    }

    @Test
    void thePackagedFileMeansThatTheMachineIsNotSetUp() {
        CommandLineRun run = start("--config=../packaging/quorumvip.yaml");

        assertThat(run.exitCode()).isEqualTo(78);
        assertThat(run.err()).contains("not set up yet", "quorumvip init ADDRESS/PREFIX", "quorumvip join");
    }

    /** The service has to be restarted until the network is up. */
    @Test
    void aMachineThatLacksItsAddressIsSetUp(@TempDir Path directory) throws IOException {
        for (String peers : List.of("join: [203.0.113.9:8800]", "initial-peers: [203.0.113.9:8800]")) {
            Path file = Files.writeString(directory.resolve("a.yaml"), "data-dir: /d\niface: auto\n" + peers);

            assertThat(start("--config=" + file).exitCode()).as(peers).isEqualTo(2);
        }
    }

    @Test
    void hasAnOptionForEveryKey() {
        for (ConfigKey key : ConfigKey.values()) {
            assertThat(start(key.flag() + "= ").err()).contains("\n  " + key.yaml() + " (" + key.flag() + "): ");
        }
        assertThat(start("--config=/none.yaml").err()).contains("config (/none.yaml): cannot be read");
        assertThat(start("--config=/dev/zero").err())
                .hasLineCount(1)
                .startsWith("error: ")
                .contains("cannot be read: it is larger than 3 MiB");
    }

    @Test
    void helpExplainsEveryOption() {
        String help = start("--help").out();

        for (ConfigKey key : ConfigKey.values()) {
            assertThat(help).containsPattern(key.flag() + "\\[?=");
        }
        assertThat(help).contains("Exit codes:").contains("--config=FILE");
    }

    @Test
    void unknownOptionExitsWithTwo() {
        assertThat(start("--bind-clutser=1").exitCode()).isEqualTo(2);
    }

    @Test
    void unusableDataDirectoryExitsWithOne() {
        ToIntBiFunction<AgentConfig, ConfigReloader.Source> failing = (config, source) -> {
            throw new StorageException(config.dataDir(), What.FULL, "is full", null);
        };

        CommandLineRun run = CommandLineRun.of(
                new StartCommand(failing, loader()), "--data-dir=/d", "--bind-cluster=192.0.2.1:1", "--iface=eth0");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).doesNotContain("\tat ");
    }

    private CommandLineRun start(String... args) {
        ToIntBiFunction<AgentConfig, ConfigReloader.Source> runner = (config, source) -> {
            started.add(config);
            return 7;
        };
        return CommandLineRun.of(new StartCommand(runner, loader()), args);
    }

    private static AgentConfigLoader loader() {
        return new AgentConfigLoader(Map.of(), () -> "node1");
    }
}
