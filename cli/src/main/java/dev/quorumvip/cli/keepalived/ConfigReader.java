package dev.quorumvip.cli.keepalived;

import dev.quorumvip.agent.runtime.FileErrors;
import dev.quorumvip.agent.runtime.files.SavedText;
import dev.quorumvip.agent.runtime.files.UnreadableTextException;
import dev.quorumvip.cli.keepalived.Words.Word;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the grammar of keepalived.conf(5): blocks, {@code include}, {@code $NAME=value}, {@code ~SEQ}, and lines for one
 * machine ({@code @name}). Also takes blocks on one line, as people write them. Any input gives a tree or an {@link
 * IOException}, in bounded time and memory.
 */
final class ConfigReader {
    /** Of blocks; and of files, parameters and sequences within each other. */
    private static final int DEEPEST = 100;

    /** The characters that a configuration may expand to. */
    private static final int LARGEST = 4 * 1024 * 1024;

    /** What a line or a file costs of {@link #LARGEST} beside its characters. */
    private static final int OVERHEAD = 16;

    private static final String NAME = "([A-Za-z_][A-Za-z0-9_]*)";
    private static final String NUMBER = "\\s*,\\s*(-?(?:0[xX][0-9a-fA-F]{1,7}|[0-9]{1,9}))";
    private static final Pattern CONDITION = Pattern.compile("@(\\^?)(\\S++)\\s*+(.*)", Pattern.DOTALL);
    private static final Pattern DEFINITION = Pattern.compile("\\$" + NAME + "=(.*)", Pattern.DOTALL);
    private static final Pattern PARAMETER = Pattern.compile("\\$\\{" + NAME + "}|\\$" + NAME + "(?=\\s|$)");
    private static final Pattern SEQUENCE = Pattern.compile(
            "~SEQ(x?)\\(\\s*" + NAME + "(?:" + NUMBER + ")?(?:" + NUMBER + ")?" + NUMBER + "\\s*\\)(.*)",
            Pattern.DOTALL);
    private static final Pattern INCLUDE = Pattern.compile("include[rmwba]?\\s++(.+)");

    private final String machine;
    private final Set<String> machines;
    private final Notes notes;
    private final Directive root;
    private final Deque<Directive> open = new ArrayDeque<>();
    private final Map<String, String> parameters = new HashMap<>();

    /** The place of each parameter that nothing has referred to yet. */
    private final Map<String, String> unused = new LinkedHashMap<>();

    private int size;

    private ConfigReader(String machine, Set<String> machines, Path file, Notes notes) {
        this.machine = machine;
        this.machines = machines;
        this.notes = notes;
        this.root = new Directive(file.toString(), List.of(""), false);
        parameters.putAll(Map.of("_INSTANCE", machine, "_HASH", "\\#", "_BANG", "\\!"));
    }

    /**
     * A machine's configuration, as the block of a directive without a name.
     *
     * @param machine its name, for lines that only some machines heed
     * @param machines the names of all machines that are imported
     * @throws IOException if a file cannot be read, or its braces do not match
     */
    static Directive read(String machine, Set<String> machines, Path file, Notes notes) throws IOException {
        ConfigReader reader = new ConfigReader(machine, machines, file, notes);
        reader.read(file, 0);
        Directive unclosed = reader.open.peek();
        if (unclosed != null) {
            throw new IOException(unclosed.place() + ": the block of '" + unclosed.keyword() + "' has no '}'");
        }
        reader.unused.forEach((name, place) -> notes.add(
                place,
                "$" + name,
                "no line uses this parameter, so its value '" + reader.parameters.get(name) + "' is not imported"));
        return reader.root;
    }

    private void read(Path file, int depth) throws IOException {
        List<String> lines = lines(file);
        for (int i = 0; i < lines.size(); i++) {
            String place = file + " line " + (i + 1);
            StringBuilder line = new StringBuilder(Words.withoutComment(lines.get(i)));
            while (!line.isEmpty() && line.charAt(line.length() - 1) == '\\' && i + 1 < lines.size()) {
                line.setCharAt(line.length() - 1, '\n');
                line.append(Words.withoutComment(lines.get(++i)));
            }
            if (line.indexOf(String.valueOf(SavedText.UNREADABLE)) >= 0) {
                throw new IOException(place + ": " + SavedText.NOT_UTF8);
            }
            take(line.toString(), place, file, depth);
        }
    }

    private List<String> lines(Path file) throws IOException {
        if (!Files.exists(file) || Files.isDirectory(file)) {
            throw new IOException("there is no file " + file);
        }
        String text;
        try {
            text = SavedText.readLeniently(file);
        } catch (UnreadableTextException e) {
            throw new IOException(file + " line " + e.line() + ": " + e.reason(), e);
        } catch (IOException e) {
            throw new IOException(file + " cannot be read: " + FileErrors.cause(e), e);
        }
        spend(text.length() / 2, file.toString());
        return text.lines().toList();
    }

    private void spend(int characters, String place) throws IOException {
        size += characters + OVERHEAD;
        if (size > LARGEST) {
            throw new IOException(place + ": the configuration expands to more than " + LARGEST + " characters");
        }
    }

    private void take(String text, String place, Path file, int depth) throws IOException {
        spend(text.length(), place);
        if (depth > DEEPEST) {
            throw new IOException(place + ": a file includes itself, or a parameter refers to itself");
        }
        String line = text.strip();
        Matcher condition = CONDITION.matcher(line);
        Matcher definition = DEFINITION.matcher(line);
        Matcher sequence = SEQUENCE.matcher(line);
        if (condition.matches()) {
            conditional(condition, place, file, depth);
        } else if (definition.matches()) {
            if (parameters.put(definition.group(1), definition.group(2).strip()) == null) {
                unused.put(definition.group(1), place);
            }
        } else if (sequence.matches()) {
            repeat(sequence, place, file, depth);
        } else {
            String expanded = expand(line, place, file);
            Matcher include = INCLUDE.matcher(line);
            if (!expanded.equals(line) || line.contains("\n")) {
                for (String part : expanded.split("\n", -1)) {
                    take(part, place, file, depth + 1);
                }
            } else if (include.matches()) {
                include(include.group(1).replaceAll("^[\"']|[\"']$", ""), place, file, depth);
            } else {
                parse(line, place);
            }
        }
    }

    private void conditional(Matcher condition, String place, Path file, int depth) throws IOException {
        String name = condition.group(2);
        if (name.equalsIgnoreCase(machine) == condition.group(1).isEmpty()) {
            take(condition.group(3), place, file, depth + 1);
        } else if (machines.size() == 1 || machines.stream().noneMatch(name::equalsIgnoreCase)) {
            Directive skipped = new Directive(
                    place,
                    Words.split(condition.group(), "").stream().map(Word::text).toList(),
                    false);
            skipped.explain("this line is for another machine. To import it, add the argument NAME=" + file
                    + ", where NAME is the name of that machine");
            notes.leftOut(skipped, machine);
        }
    }

    /** {@code ~SEQ(name, start, step, end)}, where the step, or start and step, may be left out. */
    private void repeat(Matcher sequence, String place, Path file, int depth) throws IOException {
        long end = number(sequence.group(5));
        long start = sequence.group(3) != null ? number(sequence.group(3)) : end < 0 ? -1 : 1;
        long step = sequence.group(4) != null ? number(sequence.group(4)) : end < start ? -1 : 1;
        if (step == 0) {
            throw new IOException(place + ": the step of ~SEQ is 0");
        }
        for (long value = start; step > 0 ? value <= end : value >= end; value += step) {
            parameters.put(
                    sequence.group(2), Long.toString(value, sequence.group(1).isEmpty() ? 10 : 16));
            take(sequence.group(6), place, file, depth + 1);
        }
    }

    private static long number(String text) {
        return text.contains("x") || text.contains("X") ? Long.decode(text) : Long.parseLong(text);
    }

    /** Replaces parameters once. One that is not defined stays, as keepalived leaves it. */
    private String expand(String line, String place, Path file) throws IOException {
        if (line.contains("\n")) {
            return line; // Its lines may define parameters for each other.
        }
        StringBuilder expanded = new StringBuilder();
        Matcher parameter = PARAMETER.matcher(line);
        while (parameter.find()) {
            String name = parameter.group(parameter.group(1) == null ? 2 : 1);
            String value = name.equals("_PWD")
                    ? String.valueOf(file.toAbsolutePath().getParent())
                    : parameters.getOrDefault(name, parameter.group());
            if (name.equals("_PWD")) {
                notes.add(
                        place,
                        "${_PWD}",
                        "this parameter was replaced with " + value + ", the directory that contains the file");
            }
            unused.remove(name);
            spend(value.length(), place);
            parameter.appendReplacement(expanded, Matcher.quoteReplacement(value));
        }
        return parameter.appendTail(expanded).toString();
    }

    private void include(String pattern, String place, Path from, int depth) throws IOException {
        List<Path> files = Glob.files(from, pattern, place);
        if (files.isEmpty()) {
            notes.add(place, "include", "no file on this machine matches " + pattern);
        } else if (pattern.startsWith("/") && machines.size() > 1) {
            notes.add(
                    place,
                    "include",
                    "the import read " + pattern + " from this machine. Check that node '" + machine
                            + "' has the same files");
        }
        for (Path file : files) {
            read(file, depth + 1);
        }
    }

    private void parse(String line, String place) throws IOException {
        List<String> words = new ArrayList<>();
        boolean inline = false;
        for (Word word : Words.split(line, "{};")) {
            if (!word.is("{") && !word.is("}") && !word.is(";")) {
                words.add(word.text());
                continue;
            }
            add(words, place, inline);
            if (word.is("{")) {
                begin(place);
                inline = true;
            } else if (word.is("}") && open.poll() == null) {
                throw new IOException(place + ": there is an unmatched '}'");
            }
        }
        add(words, place, inline);
    }

    private void add(List<String> words, String place, boolean inline) {
        if (!words.isEmpty()) {
            here().add(new Directive(place, words, inline));
            words.clear();
        }
    }

    /** The lines of the block that is open. */
    private List<Directive> here() {
        return (open.isEmpty() ? root : open.element()).block();
    }

    /** A brace may stand on a line of its own, and belongs to what is before it then. */
    private void begin(String place) throws IOException {
        List<Directive> here = here();
        if (here.isEmpty() || !here.getLast().block().isEmpty()) {
            throw new IOException(place + ": there is nothing before the '{'");
        }
        if (open.size() == DEEPEST) {
            throw new IOException(place + ": more than " + DEEPEST + " blocks are nested. Check for a missing '}'");
        }
        open.push(here.getLast());
    }
}
