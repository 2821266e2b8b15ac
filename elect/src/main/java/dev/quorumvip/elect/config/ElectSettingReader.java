package dev.quorumvip.elect.config;

import dev.quorumvip.agent.app.config.ConfigProblem;
import dev.quorumvip.agent.app.config.ConfigSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Parses settings, and collects problems and warnings. */
record ElectSettingReader(Map<ElectFlag, String> flags, List<ConfigProblem> problems, List<ConfigProblem> warnings) {
    ElectSettingReader(Map<ElectFlag, String> flags) {
        this(flags, new ArrayList<>(), new ArrayList<>());
    }

    /** What was given for a flag. */
    Optional<String> text(ElectFlag flag) {
        return Optional.ofNullable(flags.get(flag));
    }

    void problem(String key, ConfigSource source, String reason) {
        problems.add(new ConfigProblem(key, source, reason));
    }

    void warning(String key, ConfigSource source, String reason) {
        warnings.add(new ConfigProblem(key, source, reason));
    }

    /** A warning with the setting as the subject of the sentence. */
    void warnThatIt(String key, ConfigSource source, String predicate) {
        warnings.add(ConfigProblem.ofPredicate(key, source, predicate));
    }

    /** The value of a flag. Empty if it was not given, or is wrong and was added to the problems. */
    <T> Optional<T> value(ElectFlag flag, Function<String, T> parse) {
        return value(new ConfigSource.Flag(flag.option()), flag.key(), flags.get(flag), parse);
    }

    <T> Optional<T> value(ConfigSource source, String key, @Nullable String text, Function<String, T> parse) {
        if (text == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(parse.apply(text.strip()));
        } catch (IllegalArgumentException e) {
            problem(key, source, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }
}
