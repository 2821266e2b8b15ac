package dev.quorumvip.e2e.packaging;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * What users build on, as lines: each says one thing that they may rely on. What is only added adds lines.
 *
 * @param home a built checkout
 */
record Interfaces(Path home) {
    /** What a schema says that a program can depend on; the rest is for people, or bounds that may widen. */
    private static final Set<String> SHAPE =
            Set.of("type", "$ref", "enum", "required", "in", "name", "const", "format");

    /** The REST contract. */
    SortedSet<String> rest() throws IOException {
        return shape(new ObjectMapper()
                .readTree(home.resolve("agent/src/main/resources/dev/quorumvip/agent/net/rest/openapi.json")
                        .toFile()));
    }

    /** The resources of Kubernetes. */
    SortedSet<String> resources() throws IOException {
        SortedSet<String> lines = new TreeSet<>();
        try (Stream<Path> files = Files.list(home.resolve("charts/quorum-vip/crds"))) {
            for (Path file : files.toList()) {
                lines.addAll(shape(new YAMLMapper().readTree(file.toFile()).path("spec")));
            }
        }
        return lines;
    }

    /** The chart's values. */
    SortedSet<String> values() throws IOException {
        return shape(new ObjectMapper()
                .readTree(home.resolve("charts/quorum-vip/values.schema.json").toFile()));
    }

    private static SortedSet<String> shape(JsonNode tree) {
        SortedSet<String> lines = new TreeSet<>();
        addShape("", "", tree, lines);
        return lines;
    }

    private static void addShape(String path, String key, JsonNode node, SortedSet<String> lines) {
        if (node.isObject()) {
            node.properties()
                    .forEach(each -> addShape(path + "/" + each.getKey(), each.getKey(), each.getValue(), lines));
        } else if (node.isArray()) {
            // By its name, if it has one: what is added may come between.
            node.forEach(each -> addShape(path + "/" + each.path("name").asText(""), key, each, lines));
        } else if (SHAPE.contains(key)) {
            lines.add(path + " " + node.asText());
        }
    }

    /** All commands, each with its options. */
    static SortedSet<String> commands(CommandLine program) {
        SortedSet<String> lines = new TreeSet<>();
        addCommand("quorumvip", program.getCommandSpec(), lines);
        return lines;
    }

    private static void addCommand(String path, CommandSpec command, SortedSet<String> lines) {
        lines.add(path);
        command.options().forEach(option -> List.of(option.names()).forEach(name -> lines.add(path + " " + name)));
        command.positionalParameters().forEach(each -> lines.add(path + " " + each.index() + " " + each.paramLabel()));
        command.subcommands().forEach((name, sub) -> addCommand(path + " " + name, sub.getCommandSpec(), lines));
    }
}
