package dev.quorumvip.agent.app.config;

import dev.quorumvip.agent.model.definition.ScalarText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * All values that were given, each from the strongest of its sources: flag, then environment, then YAML file. Turns them into
 * typed ones, and collects what is wrong with each.
 */
final class SettingReader {
    private final Map<ConfigKey, RawSetting> settings = new EnumMap<>(ConfigKey.class);
    private final List<ConfigProblem> problems = new ArrayList<>();
    private final List<ConfigProblem> warnings = new ArrayList<>();
    private YamlSettings yaml = new YamlSettings(ConfigFlags.USUAL_FILE, settings, problems);

    private SettingReader() {}

    /** Collects the values. What is wrong with the sources themselves is among the problems. */
    static SettingReader of(ConfigFlags flags, Map<String, String> environment) {
        SettingReader reader = new SettingReader();
        Map<String, String> variables =
                EnvironmentFile.under(environment, flags.environmentFile(), reader.problems::add);
        reader.addYaml(flags, variables);
        reader.addEnvironment(variables);
        flags.values()
                .forEach((key, text) ->
                        reader.settings.put(key, RawSetting.of(text, new ConfigSource.Flag(key.flag()))));
        return reader;
    }

    private void addYaml(ConfigFlags flags, Map<String, String> environment) {
        String fromEnvironment = environment.get(ConfigFlags.CONFIG_ENVIRONMENT);
        String file = flags.configFile().orElse(fromEnvironment);
        if (file == null && saysNothing(flags, environment) && Files.isReadable(ConfigFlags.USUAL_FILE)) {
            file = ConfigFlags.USUAL_FILE.toString();
        }
        if (file == null) {
            return;
        }
        ConfigSource source = flags.configFile().isPresent()
                ? new ConfigSource.Flag(ConfigFlags.CONFIG_FLAG)
                : new ConfigSource.EnvironmentVariable(ConfigFlags.CONFIG_ENVIRONMENT);
        if (file.isBlank()) {
            problems.add(new ConfigProblem(
                    "config", source, "is empty: specify the path of a YAML file, or remove the setting"));
            return;
        }
        try {
            yaml = new YamlSettings(Path.of(file), settings, problems);
            yaml.read();
        } catch (InvalidPathException e) {
            problems.add(new ConfigProblem("config", source, "is not a path: " + e.getMessage()));
        }
    }

    private static boolean saysNothing(ConfigFlags flags, Map<String, String> environment) {
        return flags.values().isEmpty()
                && Arrays.stream(ConfigKey.values()).noneMatch(key -> environment.containsKey(key.environment()));
    }

    /**
     * Kubernetes and launchers set variables with our prefix that are not ours, so an unknown one is no error; one that
     * is nearly a key is worth a word.
     */
    private void addEnvironment(Map<String, String> environment) {
        Map<String, ConfigKey> known =
                Arrays.stream(ConfigKey.values()).collect(Collectors.toMap(ConfigKey::environment, key -> key));
        new TreeMap<>(environment).forEach((name, text) -> {
            ConfigSource source = new ConfigSource.EnvironmentVariable(name);
            ConfigKey key = known.get(name);
            if (key != null) {
                settings.put(key, RawSetting.of(text, source));
            } else if (name.startsWith(ConfigKey.ENVIRONMENT_PREFIX)) {
                Arrays.stream(ConfigKey.values())
                        .map(ConfigKey::environment)
                        .filter(near -> NearestName.distance(name, near) <= 2)
                        .findFirst()
                        .ifPresent(near -> warnings.add(ConfigProblem.ofPredicate(
                                name,
                                source,
                                "is not a known variable and has no effect: did you mean " + near + "?")));
            }
        });
    }

    List<ConfigProblem> problems() {
        return problems;
    }

    /** What works but should be looked at, such as environment variables that look mistyped. */
    List<ConfigProblem> warnings() {
        return warnings;
    }

    /** The sections that only a file has, such as hooks. They are empty if no file was read. */
    YamlSettings yaml() {
        return yaml;
    }

    /** Where the value came from; {@code Default} if nobody gave one. */
    ConfigSource source(ConfigKey key) {
        return get(key).map(RawSetting::source).orElseGet(ConfigSource.Default::new);
    }

    boolean isGiven(ConfigKey key) {
        return settings.containsKey(key);
    }

    /** Whether it was given as a list with no entries. */
    boolean isEmptyList(ConfigKey key) {
        return get(key).map(RawSetting::entries).filter(List::isEmpty).isPresent();
    }

    /** Reports a problem with that setting at the place where it was given. */
    void problem(ConfigKey key, String reason) {
        problems.add(new ConfigProblem(key.yaml(), source(key), reason));
    }

    void problem(ConfigKey key, String reason, Exception cause) {
        problems.add(new ConfigProblem(key.yaml(), source(key), reason).causedBy(cause));
    }

    /** Like {@link #warn}, with the setting as the subject of the sentence. */
    void warnThatIt(ConfigKey key, String predicate) {
        warnings.add(ConfigProblem.ofPredicate(key.yaml(), source(key), predicate));
    }

    /** Reports what works but should be looked at. */
    void warn(ConfigKey key, String reason) {
        warnings.add(new ConfigProblem(key.yaml(), source(key), reason));
    }

    /** Warns if any user of the machine may read that secret file. */
    void checkSecrecy(ConfigKey key, String file) {
        try {
            if (Files.getPosixFilePermissions(Path.of(file)).contains(PosixFilePermission.OTHERS_READ)) {
                warn(key, file + " can be read by every user of this machine: run 'chmod 0600 " + file + "'");
            }
        } catch (IOException | UnsupportedOperationException e) {
            // The file system has no such notion, or the file has gone.
        }
    }

    /** The value of a setting that takes one; empty if it was not given or is wrong. */
    <T> Optional<T> one(ConfigKey key, Function<String, T> parse) {
        Optional<RawSetting> given = get(key);
        if (given.isEmpty()) {
            return Optional.empty();
        }
        if (given.get().isList()) {
            problem(key, "takes one value, not a list");
            return Optional.empty();
        }
        return parse(key, given.get().values().getFirst(), parse);
    }

    /** The same with a default, which also stands in for a value that is wrong. */
    <T> T one(ConfigKey key, Function<String, T> parse, T otherwise) {
        return one(key, parse).orElse(otherwise);
    }

    /** The same with a default that stands in only if nobody gave a value. */
    <T> Optional<T> unlessGiven(ConfigKey key, Optional<T> otherwise, Function<String, T> parse) {
        return isGiven(key) ? one(key, parse) : otherwise;
    }

    /** One of an enum's words, or the default. */
    <E extends Enum<E>> E word(ConfigKey key, E otherwise) {
        return one(key, text -> ValueSyntax.oneOf(otherwise.getDeclaringClass(), text), otherwise);
    }

    /** The entries of a setting that takes a list, without those that are wrong; empty if it was not given. */
    <T> List<T> list(ConfigKey key, Function<String, T> parse) {
        return list(key, List.of(), parse);
    }

    /** The same without the {@code skipped} entries. */
    <T> List<T> list(ConfigKey key, List<String> skipped, Function<String, T> parse) {
        List<T> values = new ArrayList<>();
        Set<T> seen = new HashSet<>();
        for (String entry : entries(key)) {
            if (skipped.contains(entry)) {
                continue;
            }
            parse(key, entry, parse).ifPresent(value -> {
                if (seen.add(value)) {
                    values.add(value);
                } else {
                    problem(key, "lists " + value + " twice");
                }
            });
        }
        return values;
    }

    /** The entries of a list as they were written; empty if it was not given. */
    List<String> entries(ConfigKey key) {
        return get(key).map(RawSetting::entries).orElse(List.of());
    }

    private Optional<RawSetting> get(ConfigKey key) {
        return Optional.ofNullable(settings.get(key));
    }

    private <T> Optional<T> parse(ConfigKey key, String text, Function<String, T> parse) {
        if (text.isBlank()) {
            problem(key, key.isList() ? "has an empty entry" : "is empty: give a value, or leave it out");
            return Optional.empty();
        }
        try {
            return Optional.of(parse.apply(key.isPath() ? text : ScalarText.trim(text)));
        } catch (IllegalArgumentException e) {
            problem(key, e.getMessage() + (text.contains(" #") ? "; put comments on a separate line" : ""), e);
            return Optional.empty();
        }
    }
}
