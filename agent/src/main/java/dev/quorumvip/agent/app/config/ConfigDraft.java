package dev.quorumvip.agent.app.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.DefinitionReader.Reading;
import dev.quorumvip.agent.model.definition.FieldProblem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** A YAML file for {@code --config} that is being written, as maps, lists and scalars. */
public final class ConfigDraft {
    private static final YAMLMapper YAML = new YAMLMapper(YAMLFactory.builder()
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .disable(YAMLGenerator.Feature.SPLIT_LINES)
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
            .enable(YAMLGenerator.Feature.LITERAL_BLOCK_STYLE)
            .build());

    private ConfigDraft() {}

    /** What the agent will say of a definition under {@code vips:}; empty if it takes it. */
    public static List<FieldProblem> problemsOf(Map<String, Object> definition) {
        return switch (DefinitionReader.read(new ObjectMapper().valueToTree(definition))) {
            case Reading.Wrong(List<FieldProblem> problems) -> problems;
            case Reading.Read(var taken) -> List.of();
        };
    }

    /** What an agent, or {@code apply}, would find wrong with the text of a file; settings that are missing do not count. */
    public static List<String> problemsOf(String name, String text) {
        List<ConfigProblem> problems = new ArrayList<>();
        new YamlSettings(Path.of(name), new EnumMap<>(ConfigKey.class), problems).readForApply(text);
        return problems.stream()
                .map(problem -> name + ": " + problem.key() + ": " + problem.reason())
                .toList();
    }

    /** The text of the file, in the order of the map. */
    public static String text(Map<String, Object> config) {
        try {
            return YAML.writeValueAsString(config);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot write the configuration as YAML", e);
        }
    }
}
