package dev.quorumvip.cli.text;

import static dev.quorumvip.agent.model.check.Credentials.HIDDEN;

import dev.quorumvip.agent.linux.process.Program;
import dev.quorumvip.agent.model.check.Credentials;
import dev.quorumvip.agent.model.definition.ObjectFields;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps possible credentials out of output that others may read, in two steps. They are removed from the fields in which they belong. Each removed
 * value is then also removed from free text, such as the log, in which a program or an older release may have repeated it.
 */
public final class Secrets {
    /** Shorter values occur in any text by chance. */
    private static final int SHORTEST = 4;

    /** A long option without a value, a port or an IPv4 address. Logs are of little use without them. */
    private static final Pattern HARMLESS = Pattern.compile("--[a-z-]+|[0-9]{1,5}|[0-9]{1,3}(\\.[0-9]{1,3}){3}");

    /** The user information and the query of a URL. */
    private static final Pattern IN_URL = Pattern.compile("(?<=://)[^/\\s@]++(?=@)|(?<=[\\w/]\\?)[^\\s\"']++");

    /** The log of a unit that systemd-run has started quotes its command line. */
    private static final Pattern TOKEN = Pattern.compile("qv[tw]1\\.\\S+");

    /** The longest first, because a value may contain another. */
    private final SortedSet<String> known =
            new TreeSet<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    /** Remembers all text in a value, and returns its replacement. */
    public String hide(@Nullable Object value) {
        switch (value) {
            case null -> {}
            case Map<?, ?> fields -> fields.values().forEach(this::hide);
            case List<?> entries -> entries.forEach(this::hide);
            default -> {
                String text = value.toString().strip();
                if (text.length() >= SHORTEST && !HARMLESS.matcher(text).matches()) {
                    // Messages also quote it shortened, as a path, or with escaped quotes.
                    known.addAll(List.of(
                            text,
                            ObjectFields.shown(text),
                            text.replaceAll("(?<=.)//+", "/"),
                            text.replace("\"", "\\\"")));
                }
            }
        }
        return HIDDEN;
    }

    /** The program without its arguments. */
    public List<String> inCommand(List<?> command) {
        command.stream().skip(1).forEach(this::hide);
        command.stream()
                .limit(1)
                .filter(program -> program.toString().contains(" "))
                .forEach(this::hide);
        return Credentials.hiddenInCommand(command.stream().map(String::valueOf).toList());
    }

    /** A JSON value without the credentials of its health checks, and with {@link #inText} applied to its sentences. */
    public @Nullable Object inJson(@Nullable Object value) {
        return switch (value) {
            case Map<?, ?> fields -> {
                Map<Object, @Nullable Object> clean = new LinkedHashMap<>();
                fields.forEach((name, field) -> clean.put(name, inField(name, field)));
                yield clean;
            }
            case List<?> entries -> entries.stream().map(this::inJson).toList();
            case String sentence when sentence.contains(" ") -> inText(sentence);
            case null, default -> value;
        };
    }

    private @Nullable Object inField(Object name, @Nullable Object value) {
        return switch (value) {
            case Map<?, ?> headers
            when name.equals("headers") -> {
                Map<Object, String> hidden = new LinkedHashMap<>();
                headers.forEach((header, text) -> hidden.put(header, hide(text)));
                yield hidden;
            }
            case List<?> command when name.equals("command") -> inCommand(command);
            case String path
            when name.equals("path") && path.contains("?") -> {
                hide(path.substring(path.indexOf('?') + 1));
                yield Credentials.hiddenInPath(path);
            }
            case null, default -> inJson(value);
        };
    }

    /** The text without the values that were hidden so far, the output of programs, tokens, and the credentials in URLs. */
    public String inText(String text) {
        String clean = Program.withoutOutput(text, HIDDEN);
        for (String secret : known) {
            clean = clean.replace(secret, HIDDEN);
        }
        return IN_URL.matcher(TOKEN.matcher(clean).replaceAll(HIDDEN)).replaceAll(HIDDEN);
    }
}
