package dev.quorumvip.agent.app.config;

import java.util.regex.Pattern;

/**
 * One thing wrong with the configuration, or worth a warning.
 *
 * @param key the setting's YAML name, or the unknown name that was given
 * @param source where the value came from
 * @param reason what is wrong and what would be right: a sentence, or a predicate whose subject is the setting
 */
public record ConfigProblem(String key, ConfigSource source, String reason) {
    private static final Pattern PREDICATE = Pattern.compile("(is|has|lists|lets|differs|cannot|must) ");

    /** For the log, which shows the source separately: {@code setting 'initial-peers' lists 4 peers, …}. */
    public String sentence() {
        return about(isOwnSource() ? key : "setting '" + key + "'");
    }

    /** One line: {@code bind-cluster (--bind-cluster): …}, or {@code iface is required: …} if no source helps. */
    @Override
    public String toString() {
        boolean unset = source instanceof ConfigSource.Default && isPredicate();
        return unset || isOwnSource() ? about(key) : key + " (" + source.describe() + "): " + reason;
    }

    private String about(String subject) {
        return subject + (isPredicate() ? " " : ": ") + reason;
    }

    private boolean isPredicate() {
        return PREDICATE.matcher(reason).lookingAt();
    }

    /** Whether the key is the name of an environment variable. */
    private boolean isOwnSource() {
        return source.equals(new ConfigSource.EnvironmentVariable(key));
    }
}
