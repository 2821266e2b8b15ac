package dev.quorumvip.agent.storage.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.DefinitionReader.Reading;
import dev.quorumvip.agent.model.definition.DefinitionWriter;
import dev.quorumvip.agent.model.definition.ObjectFields;
import dev.quorumvip.agent.model.definition.Subnets;
import dev.quorumvip.agent.model.definition.VipAddressText;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipName;
import dev.quorumvip.agent.model.state.SharedAddresses;
import dev.quorumvip.agent.runtime.FileErrors;
import dev.quorumvip.agent.runtime.files.SavedText;
import dev.quorumvip.agent.runtime.files.UnreadableTextException;
import dev.quorumvip.agent.runtime.files.YamlFile;
import dev.quorumvip.agent.runtime.files.YamlValue;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VirtualIpManifest;
import dev.quorumvip.files.SmallFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads and writes files of virtual IP definitions for the CLI. A file contains one or more documents. Each document is one of:
 * definitions by name under {@code vips:}; an agent's status of one or all VIPs; a {@code VirtualIP} manifest or a list of them;
 * or a single definition, which is named after the file. The path {@code -} is standard input.
 */
public final class DefinitionFiles {

    private static final Path STANDARD_INPUT = Path.of("-");
    private static final String ALL = "vips";
    private static final String NAME = "name";
    private static final String SPEC = "spec";

    /** A file cannot set the owner. */
    private static final List<String> OWNER = List.of("owner", "ownerGeneration", "ownerKind");

    /** Fields that a patch replaces as a whole, because the settings of one mode do not apply to another. */
    private static final Set<String> WHOLE = Set.of("preemption");

    private DefinitionFiles() {}

    /**
     * All definitions in a file, or in the YAML and JSON files of a directory, by name.
     *
     * @throws IOException describing the problems, including the file name
     */
    public static SortedMap<String, Object> read(Path path) throws IOException {
        SortedMap<String, Object> all = new TreeMap<>();
        List<String> problems = new ArrayList<>();
        for (Path file : files(path)) {
            for (Entry entry : entries(file)) {
                String where = shown(file) + " line " + entry.line() + ": ";
                if (entry.name().isEmpty()) {
                    problems.add(
                            where
                                    + "the definition has no name: put it under 'vips:', as in 'vips: {web: {addresses: [192.0.2.5/24]}}'");
                } else if (all.putIfAbsent(entry.name(), entry.definition()) != null) {
                    problems.add(where + "'" + entry.name() + "' is defined twice");
                } else {
                    VipName.problemOf(NAME, entry.name())
                            .ifPresent(problem -> problems.add(
                                    where + "'" + ObjectFields.shown(entry.name()) + "': " + problem.message()));
                }
            }
        }
        if (!problems.isEmpty()) {
            throw new IOException(String.join("\n  ", problems));
        }
        return all;
    }

    /**
     * Reads the only definition in a file, regardless of its name.
     *
     * @throws IOException if the file is invalid or does not contain exactly one definition. The message includes the file name
     */
    public static Object readOne(Path file) throws IOException {
        List<Entry> all = entries(file);
        if (all.size() != 1) {
            throw new IOException(shown(file) + " has " + all.size()
                    + " definitions, but only one is expected; 'quorumvip apply -f' accepts several");
        }
        return all.getFirst().definition();
    }

    /** The display name of a path in messages. */
    public static String shown(Path file) {
        return file.equals(STANDARD_INPUT) ? "standard input" : file.toString();
    }

    /**
     * A definition in a file.
     *
     * @param name empty if it has none
     * @param line where its document begins
     */
    private record Entry(String name, int line, JsonNode definition) {
        Entry {
            definition = withoutOwner(definition);
        }
    }

    private static List<Path> files(Path path) throws IOException {
        if (path.equals(STANDARD_INPUT) || !Files.isDirectory(path)) {
            return List.of(path);
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.filter(each -> each.toString().matches("(?i).*\\.(ya?ml|json)"))
                    .sorted()
                    .toList();
        }
    }

    private static List<Entry> entries(Path file) throws IOException {
        List<YamlValue> documents = documents(file);
        boolean named = documents.size() == 1 && !file.equals(STANDARD_INPUT) && Files.isRegularFile(file);
        String fileName = named ? String.valueOf(file.getFileName()).replaceFirst("\\.[^.]*$", "") : "";
        List<Entry> entries = new ArrayList<>();
        for (YamlValue document : documents) {
            try {
                add(document.json(), document.line(), fileName, entries);
            } catch (IllegalArgumentException e) {
                throw new IOException(shown(file) + " line " + document.line() + ": " + e.getMessage(), e);
            }
        }
        return entries;
    }

    private static void add(JsonNode body, int line, String fileName, List<Entry> entries) {
        if (VirtualIpManifest.isManifest(body)) {
            for (JsonNode item : body.path("items").isArray() ? body.path("items") : List.of(body)) {
                entries.add(new Entry(item.at("/metadata/name").asText(), line, VirtualIpManifest.definition(item)));
            }
        } else if (body.path(ALL).isObject()) {
            body.path(ALL).forEachEntry((name, definition) -> entries.add(new Entry(name, line, definition)));
        } else if (body.path(ALL).isArray()) {
            body.path(ALL).forEach(vip -> entries.add(new Entry(vip.path(NAME).asText(), line, vip.path(SPEC))));
        } else if (body.path(SPEC).isObject()) {
            entries.add(new Entry(body.path(NAME).asText(), line, body.path(SPEC)));
        } else {
            entries.add(new Entry(fileName, line, body));
        }
    }

    private static List<YamlValue> documents(Path file) throws IOException {
        try {
            List<YamlValue> documents = YamlFile.manyDocuments(SavedText.decode(content(file)));
            if (documents.isEmpty()) {
                throw new IOException(shown(file) + " is empty");
            }
            return documents;
        } catch (UnreadableTextException e) {
            throw new IOException(shown(file) + " line " + e.line() + ": " + e.reason(), e);
        }
    }

    private static byte[] content(Path file) throws IOException {
        boolean piped = file.equals(STANDARD_INPUT);
        if (!piped && (!Files.exists(file) || Files.isDirectory(file))) {
            throw new IOException(file + " is not a file");
        }
        try (InputStream opened = piped ? InputStream.nullInputStream() : Files.newInputStream(file)) {
            return SmallFile.read(piped ? System.in : opened, YamlFile.MOST_BYTES);
        } catch (IOException e) {
            throw new IOException(shown(file) + " cannot be read: " + FileErrors.cause(e), e);
        }
    }

    /**
     * Returns a definition in canonical form, with all defaults filled in. An address without a prefix stays without one: the
     * agent knows its subnet.
     *
     * @throws IllegalArgumentException listing all problems, one per line
     */
    public static VipSpec complete(Object definition) {
        return switch (DefinitionReader.read(Json.tree(definition))) {
            case Reading.Read(var read) -> DefinitionWriter.write(read, addresses(Json.tree(definition), read));
            case Reading.Wrong(var problems) ->
                throw new IllegalArgumentException(String.join(
                        "\n",
                        problems.stream()
                                .map(problem -> problem.field() + ": " + problem.message())
                                .toList()));
        };
    }

    /**
     * The names of the fields in which two definitions differ, ignoring the owner.
     *
     * @param after a definition that may omit defaults. If it is invalid, it is compared as written
     */
    public static List<String> differences(VipSpec before, Object after) {
        Map<String, String> former = Json.fields(withoutOwner(Json.tree(before)));
        Map<String, String> later = Json.fields(withoutOwner(Json.tree(completeIfRight(after, before))));
        return Stream.concat(former.keySet().stream(), later.keySet().stream())
                .distinct()
                .filter(field -> !Objects.equals(former.get(field), later.get(field)))
                .toList();
    }

    /** Whether two valid definitions may both have this address. */
    public static boolean mayShare(String address, VipSpec one, VipSpec other) {
        return DefinitionReader.read(Json.tree(one)) instanceof Reading.Read(var first)
                && DefinitionReader.read(Json.tree(other)) instanceof Reading.Read(var second)
                && SharedAddresses.allowed(
                        IpText.parse(address.replaceFirst("/.*", "")),
                        first.interfaceChoice(),
                        second.interfaceChoice());
    }

    /** The canonical texts of the addresses, with a prefix only where one was written. */
    private static List<String> addresses(JsonNode written, VipDefinition read) {
        List<String> texts = new ArrayList<>();
        for (VipAddress address : read.addresses()) {
            JsonNode text = written.hasNonNull("address")
                    ? written.path("address")
                    : written.path("addresses").path(texts.size());
            texts.add(VipAddressText.hasPrefix(text.asText()) ? address.toString() : IpText.of(address.ip()));
        }
        return texts;
    }

    /** Completes a definition if it is valid. An address without a prefix takes the prefix that it had in {@code before}. */
    private static Object completeIfRight(Object definition, VipSpec before) {
        Subnets former = (ip, where) -> Objects.requireNonNullElse(before.addresses(), List.<String>of()).stream()
                .map(VipAddress::parse)
                .filter(address -> address.ip().equals(ip))
                .mapToInt(VipAddress::prefixLength)
                .findFirst();
        return DefinitionReader.read(Json.tree(definition), former) instanceof Reading.Read(var read)
                ? DefinitionWriter.write(read)
                : definition;
    }

    /** Applies {@code patch} to {@code now} as a JSON merge patch, in which null removes a field (RFC 7396). */
    public static Object patched(VipSpec now, Object patch) {
        ObjectNode merged = (ObjectNode) withoutOwner(Json.tree(now));
        JsonNode changes = Json.tree(patch);
        // These fields are mutually exclusive.
        Map.of("address", "addresses", "interface", "interfaceBySubnet", "interfaceBySubnet", "interface")
                .forEach((one, other) -> {
                    if (changes.has(one)) {
                        merged.remove(other);
                    }
                });
        if (merged.get("addressInterfaces") instanceof ObjectNode interfaces) {
            interfaces.properties().removeIf(entry -> isSuperseded(entry.getKey(), changes));
        }
        merge(merged, changes);
        return merged;
    }

    /** Whether a patch removes this address, or names its interface, perhaps in another notation. */
    private static boolean isSuperseded(String ip, JsonNode changes) {
        Predicate<String> same = text -> {
            try {
                return IpText.parse(text.replaceFirst("/.*", "").strip()).equals(IpText.parse(ip));
            } catch (IllegalArgumentException e) {
                return false;
            }
        };
        List<String> addresses = Stream.concat(
                        Stream.ofNullable(changes.get("address")),
                        changes.path("addresses").valueStream())
                .map(JsonNode::asText)
                .toList();
        return (!addresses.isEmpty() && addresses.stream().noneMatch(same))
                || changes.path("addressInterfaces")
                        .propertyStream()
                        .map(Map.Entry::getKey)
                        .anyMatch(same);
    }

    private static void merge(ObjectNode into, JsonNode changes) {
        changes.properties().forEach(change -> {
            JsonNode value = change.getValue();
            if (value.isNull()) {
                into.remove(change.getKey());
            } else if (value.isObject()
                    && into.get(change.getKey()) instanceof ObjectNode inner
                    && !WHOLE.contains(change.getKey())) {
                merge(inner, value);
            } else {
                into.set(change.getKey(), value);
            }
        });
    }

    /** Formats one definition as YAML. */
    public static String text(VipSpec spec) {
        return YamlFile.text(fields(spec));
    }

    /** Formats several definitions by name, in the form that {@link #read} accepts. */
    public static String text(SortedMap<String, VipSpec> specs) {
        Map<String, Object> all = new LinkedHashMap<>();
        specs.forEach((name, spec) -> all.put(name, fields(spec)));
        return YamlFile.text(Map.of(ALL, all));
    }

    private static Map<String, Object> fields(VipSpec spec) {
        Map<String, Object> fields = new LinkedHashMap<>();
        withoutOwner(Json.tree(spec)).properties().forEach(field -> {
            // Omit empty values.
            if (!field.getValue().isNull()
                    && !(field.getValue().isContainerNode() && field.getValue().isEmpty())) {
                fields.put(field.getKey(), field.getValue());
            }
        });
        return fields;
    }

    private static JsonNode withoutOwner(JsonNode definition) {
        return definition instanceof ObjectNode object ? object.deepCopy().remove(OWNER) : definition;
    }
}
