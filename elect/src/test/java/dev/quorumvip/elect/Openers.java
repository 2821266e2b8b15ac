package dev.quorumvip.elect;

import dev.quorumvip.agent.app.config.LogFormat;
import dev.quorumvip.elect.config.ConsulTlsFiles;
import dev.quorumvip.elect.config.ElectConfig;
import dev.quorumvip.elect.config.TokenSource;
import dev.quorumvip.elect.consul.ConsulClient;
import dev.quorumvip.elect.consul.ScriptedConsul;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.event.Level;

/** Makes session openers for a Consul with scripted answers. */
final class Openers {
    private static final String KEY = "vip";

    private Openers() {}

    static ConsulClient client(ScriptedConsul script) {
        return new ConsulClient(script, () -> 0, KEY, "", Duration.ofSeconds(2));
    }

    static SessionOpener opener(ScriptedConsul script, Function<String, LocalHost.Place> places) {
        return opener(script, places, Optional.empty());
    }

    static SessionOpener opener(
            ScriptedConsul script, Function<String, LocalHost.Place> places, Optional<String> checkId) {
        ElectConfig config = new ElectConfig(
                script.endpoints(),
                new TokenSource.None(),
                Optional.empty(),
                "",
                new ConsulTlsFiles(
                        Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), true),
                KEY,
                "me",
                checkId,
                Optional.empty(),
                Duration.ofSeconds(2),
                Duration.ofSeconds(10),
                Duration.ofSeconds(1),
                Duration.ofSeconds(2),
                Optional.empty(),
                Optional.empty(),
                LogFormat.TEXT,
                Level.INFO);
        return new SessionOpener(client(script), config, places, "life");
    }
}
