package dev.quorumvip.agent.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.tls.TlsFiles;
import dev.quorumvip.tls.TlsRole;
import dev.quorumvip.tls.testing.TestCa;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineSecretsTest {

    @ParameterizedTest
    @CsvSource({"zone=a, 0", "quorumvip.io/control-plane=true, 3", "quorumvip.io/witness=true, 3"})
    void onlyAControlPlaneHandsOutItsKey(String label, int parts, @TempDir Path directory) throws Exception {
        TestCa ca = TestCa.named("the CA");
        TlsFiles tls = ca.issue(TlsRole.AGENT).writeTo(directory, ca);
        Map<ConfigKey, String> flags = Map.of(
                ConfigKey.DATA_DIR, directory.resolve("data").toString(),
                ConfigKey.BIND_CLUSTER, "192.0.2.11:8800",
                ConfigKey.IFACE, "eth0",
                ConfigKey.LABELS, label,
                ConfigKey.TLS_CERT_FILE, tls.certificate().toString(),
                ConfigKey.TLS_KEY_FILE, tls.key().toString(),
                ConfigKey.TLS_CA_FILE, tls.authorities().toString());
        AgentConfig config = new AgentConfigLoader(Map.of(), () -> "n1")
                .load(new ConfigFlags(flags, Optional.empty()))
                .config();

        assertThat(MachineSecrets.certificateForWitness(config)).hasSize(parts);
    }
}
