package dev.quorumvip.agent.app.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LiveConfigTest {
    private static final String VIPS = "vips: {web: {address: 192.0.2.5/24}}\n";

    private final Path directory;

    LiveConfigTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void anUnchangedFileNeedsNothing() throws Exception {
        Path secret = Files.writeString(directory.resolve("secret"), "0123456789abcdef");
        String text = VIPS + "cluster-secret-file: " + secret + "\nhooks: {web: {master: [/bin/true]}}\n";
        LiveConfig config = new LiveConfig(load(text));

        assertThat(config.reloaded(load(text + "failover-profile: balanced"))).isEmpty();
        assertThat(config.needRestart()).isEmpty();
        assertThat(config.foundingVipsChanged()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bind-http: 127.0.0.1:1  | bind-http
            node-name: other        | node-name
            failover-profile: fast  | failover-profile
            lease-duration: 1s      | lease-duration or renew-interval
            rt-priority: 5          | rt-priority
            arp-rate-limit: 12      | arp-rate-limit
            """)
    void namesASettingThatNeedsARestartUntilItIsChangedBack(String line, String key) throws Exception {
        LiveConfig config = new LiveConfig(load(""));

        assertThat(config.reloaded(load(line + "\nlabels: a=b"))).containsExactly("labels");
        assertThat(config.needRestart()).containsExactly(key);
        assertThat(config.checkPolicy().node()).isEqualTo("node1");

        config.reloaded(load(""));
        assertThat(config.needRestart()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"join", "initial-peers"})
    void aMemberNeedsNoRestartForTheAddressesOfItsPeers(String key) throws Exception {
        LiveConfig config = new LiveConfig(load(""));
        config.reloaded(load(key + ": [192.0.2.1, 192.0.2.2, 192.0.2.3]"));
        assertThat(config.needRestart()).containsExactly(key);

        try (DataDirectory data =
                DataDirectory.open(directory.resolve("data"), new Random(1), InstantSource.system())) {
            data.membership().write(new Membership(new UUID(1, 2), List.of("192.0.2.1:8800"), 1, false));
        }

        assertThat(config.needRestart()).isEmpty();
    }

    @Test
    void noRestartAppliesFoundingVips() throws Exception {
        LiveConfig config = new LiveConfig(load(""));

        config.reloaded(load(VIPS));

        assertThat(config.foundingVipsChanged()).isTrue();
        assertThat(config.needRestart()).isEmpty();
    }

    private AgentConfig load(String text) throws IOException, AgentConfigException {
        Path file = Files.writeString(
                directory.resolve("a.yaml"),
                "data-dir: " + directory.resolve("data") + "\nbind-cluster: 192.0.2.1\niface: eth0\n" + text);
        return new AgentConfigLoader(Map.of(), () -> "node1")
                .load(new ConfigFlags(Map.of(), Optional.of(file.toString())))
                .config();
    }
}
