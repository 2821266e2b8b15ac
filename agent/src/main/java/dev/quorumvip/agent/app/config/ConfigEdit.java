package dev.quorumvip.agent.app.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorumvip.agent.runtime.files.SavedText;
import dev.quorumvip.agent.runtime.files.UnreadableTextException;
import dev.quorumvip.agent.runtime.files.YamlFile;
import dev.quorumvip.agent.runtime.files.YamlValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Changes top-level settings of a configuration file, and keeps the other settings and the comments. */
public final class ConfigEdit {
    private final String text;
    private final Map<String, YamlValue> fields;

    private ConfigEdit(String text) throws UnreadableTextException {
        this.text = text;
        this.fields = fieldsOf(text);
    }

    /**
     * Reads a file. One that does not exist is empty.
     *
     * @throws UnreadableTextException if it is not YAML
     */
    public static ConfigEdit of(Path file) throws IOException {
        return new ConfigEdit(Files.exists(file) ? SavedText.read(file) : "");
    }

    private static Map<String, YamlValue> fieldsOf(String text) throws UnreadableTextException {
        Map<String, YamlValue> fields = new LinkedHashMap<>();
        for (YamlValue document : YamlFile.documents(text)) {
            if (document instanceof YamlValue.Mapping mapping) {
                mapping.fields().forEach((key, value) -> fields.put(key.toLowerCase(Locale.ROOT), value));
            }
        }
        return fields;
    }

    /** What an agent would find wrong with the file's keys, hooks and definitions. */
    public List<String> problems(Path file) {
        return ConfigDraft.problemsOf(file.toString(), text);
    }

    /** The value of a setting that takes one. */
    public Optional<String> get(ConfigKey key) {
        return fields.get(key.yaml()) instanceof YamlValue.Scalar value
                        && !value.json().isNull()
                ? Optional.of(value.text())
                : Optional.empty();
    }

    /** The labels as {@code NAME=VALUE}, whichever way the file writes them. */
    public List<String> labels() {
        YamlValue value = fields.get(ConfigKey.LABELS.yaml());
        List<String> labels = new ArrayList<>();
        if (value instanceof YamlValue.Mapping mapping) {
            mapping.fields()
                    .forEach((name, text) ->
                            labels.add(name + "=" + (text instanceof YamlValue.Scalar scalar ? scalar.text() : "")));
        } else if (value instanceof YamlValue.Sequence sequence) {
            sequence.json().forEach(entry -> labels.add(entry.asText()));
        } else {
            get(ConfigKey.LABELS).stream()
                    .flatMap(text -> Stream.of(text.split(",")))
                    .map(String::strip)
                    .filter(label -> !label.isEmpty())
                    .forEach(labels::add);
        }
        return labels;
    }

    /** The text with these settings, and without the {@code removed} ones. */
    public String with(Map<String, Object> settings, Collection<String> removed) {
        Map<String, Object> wanted = values(fields);
        wanted.keySet().removeAll(removed);
        Map<String, Object> added = new LinkedHashMap<>();
        settings.forEach((key, value) -> {
            JsonNode json = new ObjectMapper().valueToTree(value);
            if (!json.equals(wanted.put(key, json))) {
                added.put(key, value);
            }
        });
        List<String> lines = new ArrayList<>(text.lines().toList());
        for (Map.Entry<String, YamlValue> field : List.copyOf(fields.entrySet()).reversed()) {
            if (added.containsKey(field.getKey()) || !wanted.containsKey(field.getKey())) {
                remove(lines, field.getValue().line() - 1);
            }
        }
        String kept = String.join("\n", lines).stripTrailing();
        String edited = (kept.isEmpty() ? "" : kept + "\n") + (added.isEmpty() ? "" : "\n" + YamlFile.text(added));
        // JSON and anchors cannot be edited line by line. Such a file loses its comments.
        return means(edited, wanted) ? edited : YamlFile.text(wanted);
    }

    /** Removes the setting that starts in this line. */
    private static void remove(List<String> lines, int first) {
        int end = Math.min(first + 1, lines.size());
        for (int next = end; next < lines.size() && !lines.get(next).matches("[^\\s#-].*"); next++) {
            if (!lines.get(next).matches("\\s*|#.*")) {
                end = next + 1;
            }
        }
        lines.subList(Math.min(first, end), end).clear();
    }

    private static boolean means(String text, Map<String, Object> wanted) {
        try {
            return values(fieldsOf(text)).equals(wanted);
        } catch (UnreadableTextException e) {
            return false;
        }
    }

    private static Map<String, Object> values(Map<String, YamlValue> fields) {
        Map<String, Object> values = new LinkedHashMap<>();
        fields.forEach((key, value) -> values.put(key, value.json()));
        return values;
    }
}
