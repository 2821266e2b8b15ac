package dev.quorumvip.agent.app.config;

import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One thing wrong with the configuration, or worth a warning.
 *
 * @param key the setting's YAML name, or the unknown name that was given
 * @param source where the value came from
 * @param reason what is wrong and what would be right
 * @param predicate whether the reason continues a sentence whose subject is the setting
 * @param fileError why the file that the setting names cannot be read
 */
public record ConfigProblem(
        String key, ConfigSource source, String reason, boolean predicate, Optional<IOException> fileError) {
    /** What is said of a setting without a value is a predicate. */
    public ConfigProblem(String key, ConfigSource source, String reason) {
        this(key, source, reason, source instanceof ConfigSource.Default, Optional.empty());
    }

    public static ConfigProblem ofPredicate(String key, ConfigSource source, String predicate) {
        return new ConfigProblem(key, source, predicate, true, Optional.empty());
    }

    /** The same problem, with the I/O error among the causes of {@code failure}, if there is one. */
    ConfigProblem causedBy(Throwable failure) {
        Optional<IOException> error = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(IOException.class::isInstance)
                .map(IOException.class::cast)
                .findFirst();
        return new ConfigProblem(key, source, reason, predicate, error);
    }

    /** For the log, which shows the source separately: {@code setting 'initial-peers' lists 4 peers, …}. */
    public String sentence() {
        return about(isOwnSource() ? key : "setting '" + key + "'");
    }

    /** One line: {@code bind-cluster (--bind-cluster): …}, or {@code iface is required: …} if no source helps. */
    @Override
    public String toString() {
        return source instanceof ConfigSource.Default || isOwnSource()
                ? about(key)
                : key + " (" + source.describe() + "): " + reason;
    }

    private String about(String subject) {
        return subject + (predicate ? " " : ": ") + reason;
    }

    /** Whether the key is the name of an environment variable. */
    private boolean isOwnSource() {
        return source.equals(new ConfigSource.EnvironmentVariable(key));
    }
}
