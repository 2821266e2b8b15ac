package dev.quorumvip.cli.service;

import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.agent.app.config.ConfigKey;
import java.util.List;
import java.util.Optional;

/**
 * What a command is about to write for the agent's service.
 *
 * @param command the command line, which a second run compares with that of an interrupted run
 * @param config the whole text of the configuration file
 * @param secret the content of {@code cluster.secret}; empty if the secret file stays as it is
 * @param certificate empty unless the machine becomes the witness of a control plane
 */
public record ServiceChange(
        List<String> command, String config, Optional<ClusterSecret> secret, Optional<WitnessCertificate> certificate) {
    private static final List<ConfigKey> TLS =
            List.of(ConfigKey.TLS_CERT_FILE, ConfigKey.TLS_KEY_FILE, ConfigKey.TLS_CA_FILE);

    ServiceChange with(WitnessCertificate added) {
        return new ServiceChange(command, config, secret, Optional.of(added));
    }

    /** Whether it writes the file that this setting names. */
    public boolean writesFileOf(String setting) {
        return (writesSecret() && setting.equals(ConfigKey.CLUSTER_SECRET_FILE.yaml()))
                || (certificate.isPresent()
                        && TLS.stream().anyMatch(key -> key.yaml().equals(setting)));
    }

    boolean writesSecret() {
        return secret.isPresent();
    }
}
