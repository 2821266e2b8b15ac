package dev.quorumvip.agent.app.config;

import dev.quorumvip.agent.raft.transport.JoinToken;
import dev.quorumvip.agent.storage.DataDirectory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the settings that admit an agent to its cluster. Each of them takes the secret itself or an expiring token, because both
 * come from the same place in the manual's commands.
 */
record SecretRules(Optional<ClusterSecret> secret, Optional<JoinToken> token) {

    private static final SecretRules NONE = new SecretRules(Optional.empty(), Optional.empty());

    static SecretRules read(SettingReader reader, Optional<Path> dataDir) {
        List<ConfigKey> given = Stream.of(ConfigKey.CLUSTER_SECRET_FILE, ConfigKey.TOKEN, ConfigKey.TOKEN_FILE)
                .filter(reader::isGiven)
                .toList();
        given.stream()
                .skip(1)
                .forEach(key -> reader.problem(
                        key, "cannot be combined with " + given.getFirst().yaml() + ": remove one of them"));
        if (given.isEmpty()) {
            return NONE;
        }
        ConfigKey key = given.getFirst();
        SecretRules rules = reader.one(key, text -> parse(reader, key, text, dataDir), NONE);
        if (rules.token.isPresent()
                && Stream.of(ConfigKey.JOIN, ConfigKey.INITIAL_PEERS, ConfigKey.AWAIT_FOUNDING)
                        .noneMatch(reader::isGiven)) {
            reader.problem(key, "a token admits this agent to an existing cluster: name a member with --join");
        }
        return rules;
    }

    private static SecretRules parse(SettingReader reader, ConfigKey key, String text, Optional<Path> dataDir) {
        if (key == ConfigKey.TOKEN) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            return JoinToken.parse(text).map(SecretRules::of).orElseGet(() -> of(new ClusterSecret(bytes)));
        }
        Path file = ValueSyntax.path(text);
        if (key == ConfigKey.TOKEN_FILE
                && Files.notExists(file)
                && dataDir.filter(DataDirectory::hasSecrets).isPresent()) {
            // The token has done its work.
            return NONE;
        }
        ClusterSecret content = ClusterSecret.read(file);
        reader.checkSecrecy(key, text);
        if (ClusterSecret.hasMoreBytesThanLetters(file)) {
            reader.warn(
                    key,
                    text
                            + " is saved as UTF-16 or with a byte-order mark, which changes the secret. "
                            + "Agents whose secret file is plain text will ignore this agent. "
                            + "Save the file as plain text on every node");
        }
        return content.asToken().map(SecretRules::of).orElseGet(() -> of(content));
    }

    private static SecretRules of(JoinToken token) {
        return new SecretRules(Optional.empty(), Optional.of(token));
    }

    private static SecretRules of(ClusterSecret secret) {
        return new SecretRules(Optional.of(secret), Optional.empty());
    }
}
