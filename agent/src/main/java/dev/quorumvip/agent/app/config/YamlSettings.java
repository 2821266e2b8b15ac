package dev.quorumvip.agent.app.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.quorumvip.agent.linux.host.LocalSubnets;
import dev.quorumvip.agent.model.check.AllowedCommands;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.DefinitionReader.Reading;
import dev.quorumvip.agent.model.definition.FieldProblem;
import dev.quorumvip.agent.model.definition.ObjectFields;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipName;
import dev.quorumvip.agent.model.state.SharedAddresses;
import dev.quorumvip.agent.runtime.FileErrors;
import dev.quorumvip.agent.runtime.files.SavedText;
import dev.quorumvip.agent.runtime.files.UnreadableTextException;
import dev.quorumvip.agent.runtime.files.YamlFile;
import dev.quorumvip.agent.runtime.files.YamlValue;
import dev.quorumvip.agent.serving.hook.Hook;
import dev.quorumvip.agent.serving.hook.HookState;
import dev.quorumvip.agent.serving.provider.Provider;
import dev.quorumvip.agent.serving.unit.UnitGroup;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.ProblemReason;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The settings of a YAML file: one mapping from kebab-case keys to scalars or, for the list settings, to lists of
 * scalars; the VIPs to begin with; hooks; units; the provider program; and the commands that checks may run.
 */
final class YamlSettings {
    /** The VIPs that a new cluster begins with: a mapping from names to definitions as REST takes them. */
    static final String VIPS = "vips";

    /** What this machine runs when VIPs come and go: a mapping from their names to programs. */
    private static final String HOOKS = "hooks";

    private static final String PROVIDER = "provider";

    private static final String COMMAND = "command";
    private static final String CHECK_INTERVAL = "check-interval";
    private static final String GIVE_UP_AFTER = "give-up-after";
    private static final String NOTIFY = "notify";
    private static final String TIMEOUT = "timeout";
    private static final List<String> HOOK_FIELDS = List.of("master", "backup", "fault", "stop", NOTIFY, TIMEOUT);
    private static final List<String> PROVIDER_FIELDS = List.of(COMMAND, TIMEOUT, CHECK_INTERVAL, GIVE_UP_AFTER);

    /** Of the provider's three times. As an interval it is 120 checks an hour for each VIP; Hetzner Cloud allows 3,600 requests. */
    private static final Duration PROVIDER_DEFAULT = Duration.ofSeconds(30);

    private final Path file;
    private final Map<ConfigKey, RawSetting> settings;
    private final List<ConfigProblem> problems;
    private final SortedMap<String, VipDefinition> vips = new TreeMap<>();
    private final List<List<String>> checkCommands = new ArrayList<>();
    private final SortedMap<String, Hook> hooks = new TreeMap<>();
    private final SortedMap<String, UnitGroup> units = new TreeMap<>();
    private final UnitSettings unitSettings = new UnitSettings();
    private final Map<InetAddress, String> taken = new HashMap<>();
    private Optional<Provider> provider = Optional.empty();

    /**
     * @param settings takes what the file says
     * @param problems takes whatever is wrong with it
     */
    YamlSettings(Path file, Map<ConfigKey, RawSetting> settings, List<ConfigProblem> problems) {
        this.file = file;
        this.settings = settings;
        this.problems = problems;
    }

    SortedMap<String, VipDefinition> vips() {
        return vips;
    }

    SortedMap<String, Hook> hooks() {
        return hooks;
    }

    SortedMap<String, UnitGroup> units() {
        return units;
    }

    Optional<Provider> provider() {
        return provider;
    }

    List<List<String>> checkCommands() {
        return checkCommands;
    }

    void read() {
        try {
            read(SavedText.read(file));
        } catch (UnreadableTextException e) {
            problem("config", e.line(), e.reason());
        } catch (IOException e) {
            problems.add(new ConfigProblem(
                            "config", new ConfigSource.YamlFile(file), "cannot be read: " + FileErrors.cause(e))
                    .causedBy(e));
        }
    }

    void read(String text) {
        try {
            // Several documents count as one.
            Set<String> seen = new HashSet<>();
            for (YamlValue document : YamlFile.documents(text)) {
                if (!(document instanceof YamlValue.Mapping(int line, Map<String, YamlValue> fields))) {
                    problem("config", document.line(), "must be a mapping, with lines such as 'iface: eth0'");
                    continue;
                }
                fields.forEach((key, value) -> {
                    if (seen.add(key.toLowerCase(Locale.ROOT))) {
                        readEntry(key, value);
                    } else {
                        problem(key, value.line(), "is given twice");
                    }
                });
            }
        } catch (UnreadableTextException e) {
            problem("config", e.line(), e.reason());
        }
    }

    private void readEntry(String written, YamlValue value) {
        String name = written.toLowerCase(Locale.ROOT);
        switch (name) {
            case VIPS -> readNamed(VIPS, value, "their definitions", this::addVip);
            case HOOKS -> readNamed(HOOKS, value, "their hooks", this::addHook);
            case UnitSettings.KEY -> readNamed(UnitSettings.KEY, value, "their units", this::addUnits);
            case UnitSettings.UNITS -> problem(written, value.line(), UnitSettings.misplaced("web"));
            case PROVIDER -> provider = readObject(PROVIDER, value, PROVIDER_FIELDS, YamlSettings::readProvider);
            case AllowedCommands.KEY -> readCheckCommands(value);
            default -> readSetting(written, name, value);
        }
    }

    private void readSetting(String written, String name, YamlValue value) {
        Optional<ConfigKey> key = ConfigKey.ofFlag("--" + name);
        if (key.isEmpty()) {
            problem(written, value.line(), "is not a known key" + NearestName.suggestion(name, keys()));
            return;
        }
        ConfigSource source = new ConfigSource.YamlLine(file, value.line());
        if (key.get() == ConfigKey.LABELS
                && value instanceof YamlValue.Mapping(int line, Map<String, YamlValue> labels)) {
            List<String> entries = new ArrayList<>();
            labels.forEach((label, text) ->
                    text(name + "." + label, text).ifPresent(given -> entries.add(label + "=" + given)));
            settings.put(key.get(), new RawSetting(entries, true, source));
            return;
        }
        Optional<RawSetting> setting = value instanceof YamlValue.Sequence(int line, List<YamlValue> entries)
                ? texts(name, entries).map(texts -> new RawSetting(texts, true, source))
                : text(name, value).map(text -> RawSetting.of(text, source));
        setting.ifPresent(given -> settings.put(key.get(), given));
    }

    private static List<String> keys() {
        return Stream.concat(
                        ConfigKey.yamlNames().stream(),
                        Stream.of(VIPS, HOOKS, UnitSettings.KEY, PROVIDER, AllowedCommands.KEY))
                .toList();
    }

    /** Each entry is a list of a program and its arguments, as in a check; or one line of them, if that has no quotes. */
    private void readCheckCommands(YamlValue value) {
        if (!(value instanceof YamlValue.Sequence(int line, List<YamlValue> entries))) {
            problem(
                    AllowedCommands.KEY,
                    value.line(),
                    "must be a list of commands, such as [[/usr/bin/pgrep, -x, haproxy]]");
            return;
        }
        for (int i = 0; i < entries.size(); i++) {
            YamlValue entry = entries.get(i);
            String key = AllowedCommands.KEY + "[" + i + "]";
            JsonNode command = entry.json();
            if (entry instanceof YamlValue.Scalar words) {
                if (words.text().matches("(?s).*[\"'\\\\].*")) {
                    problem(
                            key,
                            entry.line(),
                            "has quotes or backslashes: write it as a list, such as [/bin/sh, -c, \"exit 0\"]");
                    continue;
                }
                command = Json.tree(List.of(words.text().strip().split("\\s+", -1)));
            }
            List<FieldProblem> wrong = new ArrayList<>();
            JsonNode named = JsonNodeFactory.instance.objectNode().set(key, command);
            checkCommands.add(ObjectFields.of(named, "", Set.of(key), wrong).program(key));
            wrong.forEach(problem -> problem(problem.field(), entry.line(), problem.message()));
        }
        checkCommands.removeIf(List::isEmpty);
    }

    private void readNamed(String key, YamlValue value, String what, BiConsumer<String, YamlValue> add) {
        if (value instanceof YamlValue.Mapping(int line, Map<String, YamlValue> given)) {
            given.forEach((vip, inner) -> {
                String path = key + "." + vip;
                VipName.problemOf(path, vip).ifPresent(problem -> problem(path, inner.line(), problem.message()));
                add.accept(vip, inner);
            });
        } else {
            problem(key, value.line(), "must be a mapping from names of VIPs to " + what);
        }
    }

    private void addVip(String name, YamlValue value) {
        String key = VIPS + "." + name;
        switch (DefinitionReader.read(value.json(), new LocalSubnets())) {
            case Reading.Wrong(List<FieldProblem> wrong) -> problems(key, value, wrong);
            case Reading.Read(VipDefinition definition) -> {
                for (VipAddress address : definition.addresses()) {
                    String other = taken.putIfAbsent(address.ip(), name);
                    if (other != null && !mayShare(address, definition)) {
                        problem(key, value.line(), address + " is already an address of virtual IP '" + other + "'");
                    }
                }
                vips.put(name, definition);
            }
        }
    }

    private boolean mayShare(VipAddress address, VipDefinition definition) {
        return vips.values().stream()
                .filter(other ->
                        other.addresses().stream().anyMatch(its -> its.ip().equals(address.ip())))
                .allMatch(other ->
                        SharedAddresses.allowed(address.ip(), definition.interfaceChoice(), other.interfaceChoice()));
    }

    private void addHook(String vip, YamlValue value) {
        readObject(HOOKS + "." + vip, value, HOOK_FIELDS, YamlSettings::readHook)
                .ifPresent(hook -> hooks.put(vip, hook));
    }

    private void addUnits(String vip, YamlValue value) {
        readObject(UnitSettings.KEY + "." + vip, value, UnitSettings.FIELDS, unitSettings::read)
                .ifPresent(group -> units.put(vip, group));
    }

    private static Hook readHook(ObjectFields fields) {
        Map<HookState, List<String>> programs = new EnumMap<>(HookState.class);
        for (HookState state : HookState.values()) {
            String name = state.name().toLowerCase(Locale.ROOT);
            if (fields.has(name)) {
                programs.put(state, fields.program(name));
            }
        }
        List<String> notify = fields.has(NOTIFY) ? fields.program(NOTIFY) : List.of();
        return new Hook(programs, notify, duration(fields, TIMEOUT, Hook.DEFAULT_TIMEOUT));
    }

    private static Provider readProvider(ObjectFields fields) {
        if (!fields.has(COMMAND)) {
            fields.problem(
                    COMMAND,
                    ProblemReason.MISSING_FIELD,
                    "is missing: specify the program, such as [/path/of/program]");
        }
        return new Provider(
                fields.program(COMMAND),
                duration(fields, TIMEOUT, PROVIDER_DEFAULT),
                duration(fields, CHECK_INTERVAL, PROVIDER_DEFAULT),
                duration(fields, GIVE_UP_AFTER, PROVIDER_DEFAULT));
    }

    private static Duration duration(ObjectFields fields, String name, Duration otherwise) {
        return fields.duration(name, Duration.ofMillis(100), Duration.ofMinutes(10))
                .orElse(otherwise);
    }

    /** Reads a mapping with these fields; empty if it is wrong. */
    private <T> Optional<T> readObject(
            String key, YamlValue value, List<String> known, Function<ObjectFields, T> reader) {
        if (!(value instanceof YamlValue.Mapping)) {
            problem(key, value.line(), "must be a mapping with " + String.join(", ", known));
            return Optional.empty();
        }
        List<FieldProblem> wrong = new ArrayList<>();
        T read = reader.apply(ObjectFields.of(value.json(), "", new LinkedHashSet<>(known), wrong));
        problems(key, value, wrong);
        return wrong.isEmpty() ? Optional.of(read) : Optional.empty();
    }

    /** Empty if one of them is wrong. */
    private Optional<List<String>> texts(String name, List<YamlValue> entries) {
        List<String> texts =
                entries.stream().flatMap(entry -> text(name, entry).stream()).toList();
        return texts.size() == entries.size() ? Optional.of(texts) : Optional.empty();
    }

    private Optional<String> text(String name, YamlValue value) {
        if (!(value instanceof YamlValue.Scalar scalar)) {
            problem(name, value.line(), "must be a plain value or a list of plain values");
            return Optional.empty();
        }
        if (scalar.json().isNull()) {
            problem(name, value.line(), "has no value: specify a value, or remove the key");
            return Optional.empty();
        }
        return Optional.of(scalar.text());
    }

    private void problems(String key, YamlValue value, List<FieldProblem> wrong) {
        for (FieldProblem each : wrong) {
            boolean ofUnits =
                    each.reason() == ProblemReason.UNKNOWN_FIELD && UnitSettings.FIELDS.contains(each.field());
            String vip = key.contains(".") ? key.substring(key.indexOf('.') + 1) : "web";
            problem(key + "." + each.field(), value.line(), ofUnits ? UnitSettings.misplaced(vip) : each.message());
        }
    }

    private void problem(String key, int line, String reason) {
        problems.add(new ConfigProblem(key, new ConfigSource.YamlLine(file, line), reason));
    }
}
