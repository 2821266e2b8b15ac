package dev.quorumvip.agent.app.config;

import com.fasterxml.jackson.databind.ObjectMapper;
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
        new YamlSettings(Path.of(name), new EnumMap<>(ConfigKey.class), problems).read(text);
        return problems.stream()
                .map(problem -> name + ": " + problem.key() + ": " + problem.reason())
                .toList();
    }
}
