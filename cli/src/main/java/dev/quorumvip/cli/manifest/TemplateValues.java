package dev.quorumvip.cli.manifest;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Texts that are put into the files beside this class, where those say <code>${data-dir}</code> and the like. A line
 * with a name that has no value is left out.
 */
record TemplateValues(Map<String, String> byName) {
    private static final Pattern NAME = Pattern.compile("\\$\\{([a-z0-9-]+)}");

    TemplateValues {
        byName = Map.copyOf(byName);
    }

    String get(String name) {
        return Objects.requireNonNull(byName.get(name), name);
    }

    boolean has(String name) {
        return byName.containsKey(name);
    }

    TemplateValues with(String name, String value) {
        Map<String, String> more = new HashMap<>(byName);
        more.put(name, value);
        return new TemplateValues(more);
    }

    /** The file with the values in it. A value of several lines is indented as the line that it is put into. */
    String fill(String file) {
        return text(file)
                .lines()
                .filter(line -> NAME.matcher(line).results().allMatch(name -> byName.containsKey(name.group(1))))
                .map(line -> filled(line) + "\n")
                .collect(Collectors.joining());
    }

    private String filled(String line) {
        String indentation = " ".repeat(line.length() - line.stripLeading().length());
        return NAME.matcher(line)
                .replaceAll(name -> Matcher.quoteReplacement(
                        get(name.group(1)).stripTrailing().replace("\n", "\n" + indentation)));
    }

    /** The file as it is. */
    static String text(String file) {
        try (InputStream in = Objects.requireNonNull(TemplateValues.class.getResourceAsStream(file), file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
