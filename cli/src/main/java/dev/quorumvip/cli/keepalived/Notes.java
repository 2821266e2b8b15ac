package dev.quorumvip.cli.keepalived;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The comments of an import: every word that is not translated, and every translation that changes something. */
final class Notes {
    private static final Set<String> SECRETS = Set.of("auth_pass", "key");
    private static final int WIDTH = 110;

    /** What would end a comment in YAML, or may not be in a YAML file. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\p{Cs}\\uFEFF\\uFFFE\\uFFFF]");

    /** @param left the words that it is about, as a line of its own; may be empty */
    private record Note(String text, String left) {}

    /** With the machines for which it holds; none if that goes without saying. */
    private final Map<Note, Set<String>> notes = new LinkedHashMap<>();

    private final Set<String> needless = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    /** A translation that the user has to look at. */
    void add(Directive directive, String what) {
        add(directive.place(), directive.keyword(), what);
    }

    void add(String place, String keyword, String what) {
        notes.putIfAbsent(new Note(place + ": " + keyword + ": " + what, ""), new LinkedHashSet<>());
    }

    /** Something that will not work until the user acts. */
    void warn(Directive directive, String what) {
        add(directive, what);
        warnings.add(printable(directive.place() + ": " + directive.keyword() + ": " + what));
    }

    /** Names every word of a directive and of its block that is not translated. */
    void leftOut(Directive directive, String machine) {
        boolean touched = directive.isTouched();
        List<String> words = touched ? directive.leftOver() : allWords(directive);
        List<String> reasons = directive.reasons();
        if (!touched && reasons.isEmpty() && directive.keyword().equals("global_defs")) {
            directive.block().forEach(line -> leftOut(line, machine));
            words = directive.words().subList(1, directive.words().size());
        }
        if (!words.isEmpty() && reasons.isEmpty() && !touched && Counterparts.isNeedless(directive.keyword())) {
            needless.add(wrapped("#   " + printable(directive.place()) + ":", words));
        } else if (!words.isEmpty()) {
            String why = !reasons.isEmpty()
                    ? String.join("; ", reasons)
                    : touched
                            ? "the extra words on this line are not imported"
                            : Counterparts.reason(directive.keyword());
            Note note = new Note(
                    directive.place() + ": " + directive.keyword() + ": " + why, wrapped("#     left out:", words));
            notes.computeIfAbsent(note, first -> new LinkedHashSet<>()).add(machine);
        }
        if (touched) {
            directive.block().forEach(line -> leftOut(line, machine));
        }
    }

    /** For standard error. */
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Lines of comments, for an import of so many machines. */
    String text(int machines) {
        StringBuilder text = new StringBuilder();
        notes.forEach((note, where) -> {
            String nodes = (where.size() == 1 ? "node '" : "nodes '") + String.join("', '", where) + "'";
            String only = where.isEmpty() || where.size() == machines ? "" : " (on " + nodes + ")";
            text.append(comment(note.text() + only)).append(note.left());
        });
        return text + (needless.isEmpty() ? "" : "# Not needed here:\n" + String.join("", needless));
    }

    /** A field of a definition in words, such as {@code preemption mode 'delayed' and delay '30s'}. */
    static String field(String name, Object value) {
        if (value instanceof Map<?, ?> parts) {
            return parts.entrySet().stream()
                    .map(part -> part.getKey() + " '" + part.getValue() + "'")
                    .collect(Collectors.joining(" and ", name + " ", ""));
        }
        return name + " '" + value + "'";
    }

    static String comment(String text) {
        return "# " + printable(text) + "\n";
    }

    private static List<String> allWords(Directive directive) {
        List<String> words = new ArrayList<>(directive.words());
        for (int i = 1; i < words.size(); i++) {
            if (SECRETS.contains(directive.keyword()) || SECRETS.contains(directive.word(i - 1))) {
                words.set(i, "(secret)");
            }
        }
        if (!directive.block().isEmpty()) {
            words.add("{");
            directive.block().forEach(line -> words.addAll(allWords(line)));
            words.add("}");
        }
        return words;
    }

    private static String wrapped(String beginning, List<String> words) {
        StringBuilder text = new StringBuilder(beginning);
        int lineStart = 0;
        for (int i = 0; i < words.size(); i++) {
            String word =
                    words.get(i).isEmpty() || words.get(i).contains(" ") ? '"' + words.get(i) + '"' : words.get(i);
            if (i > 2 && text.length() - lineStart + word.length() > WIDTH) {
                lineStart = text.length();
                text.append("\n#      ");
            }
            text.append(' ').append(printable(word));
        }
        return text.append('\n').toString();
    }

    static String printable(String text) {
        return UNPRINTABLE.matcher(text.replace('\n', ' ')).replaceAll("?");
    }
}
