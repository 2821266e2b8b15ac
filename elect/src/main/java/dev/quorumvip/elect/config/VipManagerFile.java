package dev.quorumvip.elect.config;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.agent.app.config.ConfigSource;
import dev.quorumvip.agent.runtime.FileErrors;
import dev.quorumvip.agent.runtime.files.UnreadableTextException;
import dev.quorumvip.agent.runtime.files.YamlFile;
import dev.quorumvip.agent.runtime.files.YamlValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads what {@code quorumvip elect} needs from {@code vip-manager.yml}. Like vip-manager, it ignores other keys, and
 * capitals in keys. A value of the wrong type is a problem, because vip-manager would convert it: {@code 0123} becomes the
 * text {@code 83}.
 */
final class VipManagerFile {
    static final String DCS_TYPE = "dcs-type";
    static final String DCS_ENDPOINTS = "dcs-endpoints";
    static final String TRIGGER_KEY = "trigger-key";
    static final String TRIGGER_VALUE = "trigger-value";
    static final String CONSUL_TOKEN = "consul-token";
    static final String IP = "ip";
    static final String NETMASK = "netmask";
    static final String INTERFACE = "interface";

    /** The names that vip-manager's versions and sample files have for the way in which the address is moved. */
    static final List<String> MANAGER_TYPE = List.of("manager-type", "hostingtype", "hosting_type", "hosting-type");

    private static final Set<String> KEYS =
            Set.of(DCS_TYPE, DCS_ENDPOINTS, TRIGGER_KEY, TRIGGER_VALUE, CONSUL_TOKEN, IP, NETMASK, INTERFACE);

    /** Names that vip-manager accepts up to version 4: {@code mapDeprecated()} in its {@code vipconfig/config.go}. */
    private static final Map<String, String> FORMER_NAMES = Map.ofEntries(
            Map.entry("type", DCS_TYPE),
            Map.entry("endpoint_type", DCS_TYPE),
            Map.entry("endpoint", DCS_ENDPOINTS),
            Map.entry("endpoints", DCS_ENDPOINTS),
            Map.entry("key", TRIGGER_KEY),
            Map.entry("nodename", TRIGGER_VALUE),
            Map.entry("host", TRIGGER_VALUE),
            Map.entry("consul_token", CONSUL_TOKEN),
            Map.entry("mask", NETMASK),
            Map.entry("iface", INTERFACE));

    /**
     * The value of a key: one text, several endpoints, or nothing if it is empty or wrong.
     *
     * @param name the name under which it was given, which may be a former one
     */
    private record Value(List<String> texts, int line, String name) {}

    private final Path file;
    private final ElectSettingReader reader;
    private final Map<String, Value> values = new HashMap<>();
    private boolean valid = true;

    private VipManagerFile(Path file, ElectSettingReader reader) {
        this.file = file;
        this.reader = reader;
    }

    /** Reads the file. What some versions of vip-manager understand differently becomes a warning. */
    static VipManagerFile read(Path file, ElectSettingReader reader) {
        VipManagerFile yaml = new VipManagerFile(file, reader);
        yaml.read();
        return yaml;
    }

    /** Whether nothing is wrong with the file itself. Only then a missing value is a problem of its own. */
    boolean isValid() {
        return valid;
    }

    /** The value of a key that is not a list. Empty if it is missing or blank. */
    Optional<String> one(String key) {
        return texts(key).stream().findFirst().filter(text -> !text.isBlank());
    }

    /** Like vip-manager, this accepts a list, and a text with commas. */
    List<String> endpoints() {
        return texts(DCS_ENDPOINTS).stream()
                .flatMap(text -> Arrays.stream(text.split(",", -1)))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private List<String> texts(String key) {
        Value value = values.get(key);
        return value == null ? List.of() : value.texts();
    }

    ConfigSource source(String key) {
        Value value = values.get(key);
        return value == null ? new ConfigSource.YamlFile(file) : new ConfigSource.YamlLine(file, value.line());
    }

    private void read() {
        ConfigSource whole = new ConfigSource.YamlFile(file);
        try {
            Optional<YamlValue> document = YamlFile.read(file);
            if (document.isEmpty()) {
                return;
            }
            if (!(document.get() instanceof YamlValue.Mapping mapping)) {
                problem("vip-manager-config", whole, "must be a mapping, with lines such as 'dcs-type: consul'");
                return;
            }
            Map<String, YamlValue> former = new LinkedHashMap<>();
            mapping.fields().forEach((written, value) -> {
                String name = written.toLowerCase(Locale.ROOT);
                if (FORMER_NAMES.containsKey(name)) {
                    former.put(name, value);
                } else if (KEYS.contains(name) || MANAGER_TYPE.contains(name)) {
                    values.put(name, new Value(texts(name, value), value.line(), name));
                }
            });
            former.forEach(this::readFormer);
        } catch (UnreadableTextException e) {
            problem("vip-manager-config", new ConfigSource.YamlLine(file, e.line()), e.reason());
        } catch (IOException e) {
            problem("vip-manager-config", whole, "cannot be read: " + FileErrors.cause(e));
        }
    }

    /** vip-manager reads these names up to version 4, and ignores them from version 5 on. */
    private void readFormer(String name, YamlValue value) {
        String key = requireNonNull(FORMER_NAMES.get(name));
        List<String> texts = texts(key, value);
        if (texts.isEmpty() || texts.equals(texts(key))) {
            return;
        }
        ConfigSource source = new ConfigSource.YamlLine(file, value.line());
        String instead = key.equals(CONSUL_TOKEN) ? key : key + ": " + String.join(",", texts);
        if (texts(key).isEmpty()) {
            values.put(key, new Value(texts, value.line(), name));
            reader.warnThatIt(
                    name,
                    source,
                    "is a former name of '" + key + "'. vip-manager 5 ignores the former name: write '" + instead
                            + "' instead");
        } else if (!requireNonNull(values.get(key)).name().equals(key)) {
            String first = requireNonNull(values.get(key)).name();
            problem(
                    key,
                    source(key),
                    "is set twice, under its former names '" + first + "' and '" + name + "': replace both with one '"
                            + key + "' line");
        } else {
            reader.warnThatIt(
                    name,
                    source,
                    "differs from '" + key
                            + "', which takes precedence. Remove '" + name + "': vip-manager 5 ignores it, and "
                            + "earlier versions do not start if both keys are set");
        }
    }

    private List<String> texts(String key, YamlValue value) {
        List<YamlValue> entries =
                value instanceof YamlValue.Sequence list && key.equals(DCS_ENDPOINTS) ? list.entries() : List.of(value);
        return entries.stream().flatMap(entry -> text(key, entry).stream()).toList();
    }

    private Optional<String> text(String key, YamlValue value) {
        String found = value instanceof YamlValue.Mapping ? "not a mapping" : "not a list";
        if (value instanceof YamlValue.Scalar scalar) {
            JsonNode json = scalar.byYamlTypes();
            String text = scalar.text();
            if (json.isNull()) {
                return Optional.empty();
            }
            if (key.equals(NETMASK)
                    ? json.isIntegralNumber() || text.matches("-?[0-9]{1,4}|[0-9]+(\\.[0-9]+){3}")
                    : json.isTextual()) {
                return Optional.of(text);
            }
            found = "but '" + text + "' is "
                    + (json.isTextual()
                            ? "a string"
                            : (json.isBoolean() ? "a boolean" : "a number") + ": put it in quotes");
        }
        String wanted = switch (key) {
            case DCS_ENDPOINTS -> "a list of strings";
            case NETMASK -> "a number";
            default -> "a string";
        };
        problem(key, new ConfigSource.YamlLine(file, value.line()), "must be " + wanted + ", " + found);
        return Optional.empty();
    }

    private void problem(String key, ConfigSource source, String reason) {
        valid = false;
        reader.problem(key, source, reason);
    }
}
