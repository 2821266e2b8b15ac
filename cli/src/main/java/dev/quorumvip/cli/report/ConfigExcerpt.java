package dev.quorumvip.cli.report;

import static dev.quorumvip.agent.model.check.Credentials.HIDDEN;

import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.model.check.AllowedCommands;
import dev.quorumvip.agent.runtime.files.SavedText;
import dev.quorumvip.agent.runtime.files.UnreadableTextException;
import dev.quorumvip.agent.runtime.files.YamlFile;
import dev.quorumvip.agent.runtime.files.YamlValue;
import dev.quorumvip.cli.text.Secrets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The parts of a configuration that are known to be no secrets. The file may be wrong, so all else is hidden, comments included. */
record ConfigExcerpt(Secrets secrets) {
    /** A program or a duration. */
    private static final Pattern PLAIN_WORD = Pattern.compile("(/[\\w.@-]+){2,}|[0-9.]+ ?(ms|s|m|h)");

    String ofFile(Path file) throws IOException {
        Map<String, Object> shown = new LinkedHashMap<>();
        try {
            for (YamlValue document : YamlFile.documents(SavedText.read(file))) {
                if (plain(document) instanceof Map<?, ?> fields) {
                    fields.forEach((key, value) -> shown.put(key.toString(), entry(key.toString(), value)));
                }
            }
        } catch (UnreadableTextException e) {
            throw new IOException(file + " is not valid in line " + e.line(), e);
        }
        return YamlFile.text(shown);
    }

    /** The names of the variables. */
    String ofVariables(Map<String, String> variables) {
        variables.forEach((name, value) -> setting(settingOf(name), value));
        return String.join("\n", new TreeSet<>(variables.keySet()));
    }

    private static Optional<ConfigKey> settingOf(String variable) {
        return List.of(ConfigKey.values()).stream()
                .filter(key -> key.environment().equals(variable))
                .findFirst();
    }

    private Object entry(String written, Object value) {
        String key = written.toLowerCase(Locale.ROOT);
        return switch (key) {
            case "hooks", "provider" -> programs(value);
            case "services" -> value;
            case AllowedCommands.KEY ->
                value instanceof List<?> commands
                        ? commands.stream().map(this::programs).toList()
                        : programs(value);
            case "vips" -> {
                // Only to learn their credentials. The current definitions have their own section.
                var unused = secrets.inJson(value);
                yield HIDDEN;
            }
            default -> setting(ConfigKey.ofFlag("--" + key), value);
        };
    }

    Object setting(Optional<ConfigKey> key, Object value) {
        String name = key.map(ConfigKey::yaml).orElse("");
        if (key.isEmpty() || name.endsWith("token") || name.endsWith("secret")) {
            return secrets.hide(value);
        }
        if (!name.endsWith("-file")) {
            return value;
        }
        // The secret itself may stand where its file's name belongs.
        String text = value.toString();
        if (text.indexOf('\0') >= 0 || !Files.isRegularFile(Path.of(text))) {
            return secrets.hide(value) + " (no such file)";
        }
        if (name.contains("secret") || name.contains("token")) {
            learn(Path.of(text));
        }
        return value;
    }

    private void learn(Path file) {
        try {
            byte[] secret = ClusterSecret.read(file).bytes();
            secrets.hide(new String(secret, StandardCharsets.UTF_8));
            secrets.hide(Base64.getEncoder().encodeToString(secret));
        } catch (IllegalArgumentException e) {
            // The checks report a file that cannot be used.
        }
    }

    /** Keeps the names of programs, and hides their arguments. */
    private Object programs(Object value) {
        if (value instanceof Map<?, ?> fields) {
            Map<Object, Object> shown = new LinkedHashMap<>();
            fields.forEach((name, field) -> shown.put(name, programs(field)));
            return shown;
        }
        if (PLAIN_WORD.matcher(value.toString()).matches()) {
            return value;
        }
        List<?> words =
                value instanceof List<?> list ? list : List.of(value.toString().split("\\s+"));
        return words.isEmpty()
                        || PLAIN_WORD.matcher(words.getFirst().toString()).matches()
                ? secrets.inCommand(words)
                : secrets.hide(words);
    }

    private static Object plain(YamlValue value) {
        return switch (value) {
            case YamlValue.Scalar scalar -> scalar.text();
            case YamlValue.Sequence sequence ->
                sequence.entries().stream().map(ConfigExcerpt::plain).toList();
            case YamlValue.Mapping mapping -> {
                Map<String, Object> fields = new LinkedHashMap<>();
                mapping.fields().forEach((name, field) -> fields.put(name, plain(field)));
                yield fields;
            }
        };
    }
}
