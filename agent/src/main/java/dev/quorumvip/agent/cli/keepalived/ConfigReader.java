package dev.quorumvip.agent.cli.keepalived;

import dev.quorumvip.agent.app.config.SavedText;
import dev.quorumvip.agent.app.config.UnreadableTextException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the grammar of keepalived.conf(5): blocks, comments after {@code #} and {@code !}, quotes, {@code include}, {@code
 * $NAME=value}, and lines for one machine alone ({@code @name}). Also takes blocks on one line, as people write them.
 */
final class ConfigReader {
    /** Of files within files, and of parameters within parameters. */
    private static final int DEEPEST = 20;

    private static final Pattern CONDITION = Pattern.compile("@(\\^?)(\\S+)\\s+(.*)", Pattern.DOTALL);
    private static final Pattern DEFINITION = Pattern.compile("\\s*\\$([A-Za-z_][A-Za-z0-9_]*)=(.*)", Pattern.DOTALL);
    private static final Pattern PARAMETER =
            Pattern.compile("\\$\\{([A-Za-z_][A-Za-z0-9_]*)}|\\$([A-Za-z_][A-Za-z0-9_]*)(?=\\s|$)");

    private final String machine;
    private final List<Directive> all = new ArrayList<>();
    private final Deque<Directive> open = new ArrayDeque<>();
    private final Map<String, String> parameters = new HashMap<>();
    private final List<String> words = new ArrayList<>();

    private ConfigReader(String machine) {
        this.machine = machine;
    }

    /**
     * The whole of a machine's configuration.
     *
     * @param machine its name, for lines that only some machines heed
     * @throws IOException if a file cannot be read, or its braces do not match
     */
    static List<Directive> read(String machine, Path file) throws IOException {
        ConfigReader reader = new ConfigReader(machine);
        reader.read(file, 0);
        Directive unclosed = reader.open.peek();
        if (unclosed != null) {
            throw new IOException(unclosed.place() + ": the block of '" + unclosed.keyword() + "' has no '}'");
        }
        return reader.all;
    }

    private void read(Path file, int depth) throws IOException {
        if (depth > DEEPEST) {
            throw new IOException(file + ": is included by itself");
        }
        List<String> lines = lines(file);
        for (int i = 0; i < lines.size(); i++) {
            String place = file + " line " + (i + 1);
            StringBuilder line = new StringBuilder(lines.get(i));
            while (line.toString().endsWith("\\") && i + 1 < lines.size()) {
                line.setLength(line.length() - 1);
                line.append('\n').append(lines.get(++i));
            }
            take(line.toString(), place, file, depth);
        }
    }

    private static List<String> lines(Path file) throws IOException {
        try {
            return SavedText.read(file).lines().toList();
        } catch (UnreadableTextException e) {
            throw new IOException(file + " line " + e.line() + ": " + e.reason(), e);
        } catch (NoSuchFileException e) {
            throw new IOException("there is no file " + file, e);
        }
    }

    private void take(String line, String place, Path file, int depth) throws IOException {
        Matcher condition = CONDITION.matcher(line);
        if (condition.matches()) {
            boolean named = condition.group(2).equals(machine);
            if (named == condition.group(1).isEmpty()) {
                take(condition.group(3), place, file, depth);
            }
            return;
        }
        Matcher definition = DEFINITION.matcher(line);
        if (definition.matches()) {
            parameters.put(definition.group(1), definition.group(2).strip());
            return;
        }
        for (String part : substituted(line).lines().toList()) {
            if (part.startsWith("@") && !part.equals(line)) {
                take(part, place, file, depth);
            } else {
                split(part, place);
                include(file, depth);
            }
        }
    }

    private String substituted(String line) {
        String text = line;
        for (int depth = 0; depth < DEEPEST; depth++) {
            String next = PARAMETER.matcher(text).replaceAll(this::valueOf);
            if (next.equals(text)) {
                break;
            }
            text = next;
        }
        return text;
    }

    /** What is defined nowhere stays, as a shell may know it. */
    private String valueOf(MatchResult found) {
        String name = found.group(1) == null ? found.group(2) : found.group(1);
        return Matcher.quoteReplacement(parameters.getOrDefault(name, found.group()));
    }

    private void include(Path from, int depth) throws IOException {
        List<Directive> here = here();
        if (here.isEmpty() || !here.getLast().keyword().startsWith("include")) {
            return;
        }
        Directive include = here.removeLast();
        Path pattern = from.toAbsolutePath().resolveSibling(include.value());
        Path directory = pattern.getParent();
        if (directory == null || !Files.isDirectory(directory)) {
            throw new IOException(include.place() + ": there is no directory " + directory);
        }
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, String.valueOf(pattern.getFileName()))) {
            found.forEach(files::add);
        }
        if (files.isEmpty()) {
            throw new IOException(include.place() + ": there is no file " + pattern);
        }
        files.sort(null);
        for (Path file : files) {
            read(file, depth + 1);
        }
    }

    /** Goes through the words of a line, up to a comment. */
    private void split(String line, String place) throws IOException {
        StringBuilder word = new StringBuilder();
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c == '#' || c == '!') {
                break;
            } else if (c == '"' || c == '\'') {
                endWord(word);
                int end = endOfQuote(line, i);
                words.add(line.substring(i + 1, end).replace("\\" + c, String.valueOf(c)));
                i = end;
            } else if (c == '\\' && i + 1 < line.length()) {
                word.append(line.charAt(++i));
            } else if (c == '{' && !word.toString().endsWith("$")) {
                endWord(word);
                begin(place);
            } else if (c == '}' && word.indexOf("${") < 0) {
                endWord(word);
                endLine(place);
                end(place);
            } else if (Character.isWhitespace(c) || Character.isSpaceChar(c)) {
                endWord(word);
            } else if (c == ';') {
                endWord(word);
                endLine(place);
            } else {
                word.append(c);
            }
        }
        endWord(word);
        endLine(place);
    }

    private static int endOfQuote(String line, int begin) {
        for (int i = begin + 1; i < line.length(); i++) {
            if (line.charAt(i) == '\\') {
                i++;
            } else if (line.charAt(i) == line.charAt(begin)) {
                return i;
            }
        }
        return line.length();
    }

    private void endWord(StringBuilder word) {
        if (!word.isEmpty()) {
            words.add(word.toString());
            word.setLength(0);
        }
    }

    private void endLine(String place) {
        if (!words.isEmpty()) {
            here().add(new Directive(place, words));
            words.clear();
        }
    }

    /** The lines of the block that is open. */
    private List<Directive> here() {
        return open.isEmpty() ? all : open.element().block();
    }

    /** A brace may stand on a line of its own, and belongs to what is before it then. */
    private void begin(String place) throws IOException {
        endLine(place);
        List<Directive> here = here();
        @Nullable Directive last = here.isEmpty() ? null : here.getLast();
        if (last == null || !last.block().isEmpty()) {
            throw new IOException(place + ": there is nothing before the '{'");
        }
        open.push(last);
    }

    private void end(String place) throws IOException {
        if (open.isEmpty()) {
            throw new IOException(place + ": there is a '}' too many");
        }
        open.pop();
    }
}
