package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.app.config.ClusterSecret;
import java.util.List;
import java.util.Optional;

/**
 * What a command is about to write for the agent's service.
 *
 * @param command the words by which a second run recognizes an interrupted one
 * @param config the whole text of the configuration file
 * @param secret the content of {@code cluster.secret}; empty if the secret file stays as it is
 */
record ServiceChange(List<String> command, String config, Optional<ClusterSecret> secret) {
    boolean writesSecret() {
        return secret.isPresent();
    }
}
