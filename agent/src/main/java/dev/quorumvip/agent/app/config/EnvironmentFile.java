package dev.quorumvip.agent.app.config;

import dev.quorumvip.agent.model.definition.ScalarText;
import dev.quorumvip.agent.runtime.FileErrors;
import dev.quorumvip.agent.runtime.files.SavedText;
import dev.quorumvip.agent.runtime.files.UnreadableTextException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The environment as settings are read from it, and the file that a service has its own from: lines of {@code NAME=VALUE}, as
 * for systemd's {@code EnvironmentFile=}. A comment has a line to itself.
 */
public final class EnvironmentFile {
    /** The option that names the file. */
    public static final String FLAG = "--env-file";

    private static final Pattern ASSIGNMENT = Pattern.compile("\\s*(?:export\\s+)?([A-Za-z_][A-Za-z0-9_]*)=(.*)");

    private EnvironmentFile() {}

    /**
     * The variables of this process, and what the file says besides. Who starts a program by hand may leave quotes and carriage
     * returns in their values.
     *
     * @param problems takes what is wrong with the file
     */
    public static Map<String, String> under(
            Map<String, String> environment, Optional<String> file, Consumer<ConfigProblem> problems) {
        Map<String, String> all = new HashMap<>();
        file.ifPresent(path -> {
            try {
                read(SavedText.read(Path.of(path)), all);
            } catch (UnreadableTextException e) {
                problems.accept(
                        new ConfigProblem("env-file", new ConfigSource.YamlLine(Path.of(path), e.line()), e.reason()));
            } catch (IOException | IllegalArgumentException e) {
                problems.accept(new ConfigProblem(
                                "env-file",
                                new ConfigSource.Flag(FLAG),
                                path + " cannot be read: " + FileErrors.cause(e))
                        .causedBy(e));
            }
        });
        environment.forEach((name, value) -> all.put(ScalarText.trim(name), value(value)));
        return all;
    }

    private static void read(String text, Map<String, String> into) throws UnreadableTextException {
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            Matcher assignment = ASSIGNMENT.matcher(line);
            if (assignment.matches()) {
                into.put(assignment.group(1), value(assignment.group(2)));
            } else if (!line.isBlank() && !line.stripLeading().matches("[#;].*")) {
                throw new UnreadableTextException(number, "is neither NAME=VALUE nor a comment");
            }
        }
    }

    private static String value(String text) {
        String value = ScalarText.trim(text);
        boolean quoted = value.length() > 1
                && ((value.startsWith("\"") && value.endsWith("\"")) || (value.startsWith("'") && value.endsWith("'")));
        return quoted ? value.substring(1, value.length() - 1) : value;
    }
}
