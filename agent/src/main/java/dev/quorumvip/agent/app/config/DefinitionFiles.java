package dev.quorumvip.agent.app.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.DefinitionReader.Reading;
import dev.quorumvip.agent.model.definition.DefinitionWriter;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.VipSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Definitions of virtual IPs as the commands read and write them. A file has them under {@code vips:}, by name; or is what an agent
 * says of one or all; or is one definition alone, which then has the file's name.
 */
public final class DefinitionFiles {
    /** An agent takes no more. */
    private static final long LARGEST = 64 * 1024;

    private static final String ALL = "vips";
    private static final String NAME = "name";
    private static final String SPEC = "spec";

    /** Whose it is cannot be said in a file. */
    private static final List<String> OWNER = List.of("owner", "ownerGeneration");

    /** Is replaced as a whole: what a mode needs beside it is no use to another. */
    private static final Set<String> WHOLE = Set.of("preemption");

    private DefinitionFiles() {}

    /**
     * All definitions in a file, or in the YAML and JSON files of a directory, by name.
     *
     * @throws IOException with what is wrong, the file's name included
     */
    public static SortedMap<String, Object> read(Path path) throws IOException {
        SortedMap<String, Object> all = new TreeMap<>();
        if (!Files.isDirectory(path)) {
            add(path, all);
            return all;
        }
        try (Stream<Path> files = Files.list(path)) {
            for (Path file : files.filter(each -> each.toString().matches(".*\\.(ya?ml|json)"))
                    .sorted()
                    .toList()) {
                add(file, all);
            }
        }
        return all;
    }

    /**
     * The one definition in a file, whatever its name there.
     *
     * @throws IOException with what is wrong, the file's name included, or if there are several
     */
    public static Object readOne(Path file) throws IOException {
        SortedMap<String, Object> all = new TreeMap<>();
        add(file, all);
        if (all.size() != 1) {
            throw new IOException(
                    file + " has " + all.size() + " definitions, and one is wanted; 'quorumvip apply -f' takes all");
        }
        return all.firstEntry().getValue();
    }

    private static void add(Path file, SortedMap<String, Object> all) throws IOException {
        JsonNode body = body(file);
        Map<String, JsonNode> found = new LinkedHashMap<>();
        if (body.path(ALL).isObject()) {
            body.path(ALL).properties().forEach(vip -> found.put(vip.getKey(), vip.getValue()));
        } else if (body.path(ALL).isArray()) {
            body.path(ALL).forEach(vip -> found.put(vip.path(NAME).asText(), vip.path(SPEC)));
        } else if (body.path(SPEC).isObject()) {
            found.put(body.path(NAME).asText(), body.path(SPEC));
        } else {
            found.put(String.valueOf(file.getFileName()).replaceFirst("\\.[^.]*$", ""), body);
        }
        for (Map.Entry<String, JsonNode> vip : found.entrySet()) {
            if (all.putIfAbsent(vip.getKey(), withoutOwner(vip.getValue())) != null) {
                throw new IOException(file + ": '" + vip.getKey() + "' is defined twice");
            }
        }
    }

    private static JsonNode body(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException(file + " is not a file");
        }
        if (Files.size(file) > LARGEST) {
            throw new IOException(file + " is larger than " + LARGEST + " bytes");
        }
        try {
            return YamlFile.read(file).map(YamlValue::json).orElseThrow(() -> new IOException(file + " is empty"));
        } catch (UnreadableTextException e) {
            throw new IOException(file + " line " + e.line() + ": " + e.reason(), e);
        }
    }

    /**
     * A definition with all its defaults, as agents say it.
     *
     * @throws IllegalArgumentException with everything that is wrong, a line for each
     */
    public static VipSpec complete(Object definition) {
        return switch (DefinitionReader.read(Json.tree(definition))) {
            case Reading.Read(var read) -> DefinitionWriter.write(read);
            case Reading.Wrong(var problems) ->
                throw new IllegalArgumentException(String.join(
                        "\n",
                        problems.stream()
                                .map(problem -> problem.field() + ": " + problem.message())
                                .toList()));
        };
    }

    /**
     * Names of the fields in which a definition differs from a former one, apart from whose they are.
     *
     * @param after whole or with defaults left out; all it says, if an agent will refuse it
     */
    public static List<String> differences(VipSpec before, Object after) {
        Map<String, String> former = Json.fields(withoutOwner(Json.tree(before)));
        Map<String, String> later = Json.fields(withoutOwner(Json.tree(completeIfRight(after))));
        return Stream.concat(former.keySet().stream(), later.keySet().stream())
                .distinct()
                .filter(field -> !Objects.equals(former.get(field), later.get(field)))
                .toList();
    }

    private static Object completeIfRight(Object definition) {
        return DefinitionReader.read(Json.tree(definition)) instanceof Reading.Read(var read)
                ? DefinitionWriter.write(read)
                : definition;
    }

    /** What {@code patch} says in place of what {@code now} has, and the rest as it is; null removes (RFC 7396). */
    public static Object patched(VipSpec now, Object patch) {
        ObjectNode merged = (ObjectNode) withoutOwner(Json.tree(now));
        JsonNode changes = Json.tree(patch);
        // Of these one excludes the other.
        Map.of("address", "addresses", "interface", "interfaceBySubnet", "interfaceBySubnet", "interface")
                .forEach((one, other) -> {
                    if (changes.has(one)) {
                        merged.remove(other);
                    }
                });
        merge(merged, changes);
        return merged;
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

    /** One definition in YAML. */
    public static String text(VipSpec spec) {
        return ConfigDraft.text(fields(spec));
    }

    /** Several by name, as {@link #read} takes them. */
    public static String text(SortedMap<String, VipSpec> specs) {
        Map<String, Object> all = new LinkedHashMap<>();
        specs.forEach((name, spec) -> all.put(name, fields(spec)));
        return ConfigDraft.text(Map.of(ALL, all));
    }

    private static Map<String, Object> fields(VipSpec spec) {
        Map<String, Object> fields = new LinkedHashMap<>();
        withoutOwner(Json.tree(spec)).properties().forEach(field -> {
            // What is empty says nothing.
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
