package dev.quorumvip.agent.app.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.check.CheckTiming;
import dev.quorumvip.agent.model.check.TcpCheck;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WitnessChecksTest {
    @ParameterizedTest
    @CsvSource({"eth0, true", "none, false"})
    void healthChecksApplyToEveryNodeButAWitness(String iface, boolean applies) throws Exception {
        Map<ConfigKey, String> flags =
                Map.of(ConfigKey.DATA_DIR, "/d", ConfigKey.BIND_CLUSTER, "192.0.2.1", ConfigKey.IFACE, iface);
        LiveConfig config = new LiveConfig(new AgentConfigLoader(Map.of(), () -> "node1")
                .load(new ConfigFlags(flags, Optional.empty()))
                .config());

        assertThat(config.checkPolicy().appliesTo(new TcpCheck("web", "127.0.0.1", 80, CheckTiming.DEFAULT)))
                .isEqualTo(applies);
    }
}
