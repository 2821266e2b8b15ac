package dev.quorumvip.agent.model.definition;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.agent.model.check.Credentials;
import dev.quorumvip.agent.model.cluster.NodeName;
import dev.quorumvip.api.DurationText;
import dev.quorumvip.api.ProblemReason;
import java.math.BigInteger;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a JSON object. A value that cannot be read as its type is a problem that names the field. Quotes do not
 * matter: {@code "10"} is a number and {@code "yes"} a truth value, as {@link ScalarText} reads them. A
 * field that is {@code null} counts as left out. What was wrong is empty, as what was left out is; the list of problems
 * tells them apart.
 */
public final class ObjectFields {
    private static final int SHOWN = 64;
    private static final int MOST_NODES = 128;
    private static final int MOST_ARGUMENTS = 64;
    private static final int LONGEST_COMMAND = 4_096;

    private final JsonNode object;
    private final String path;
    private final List<FieldProblem> problems;

    private ObjectFields(JsonNode object, String path, List<FieldProblem> problems) {
        this.object = object;
        this.path = path;
        this.problems = problems;
    }

    /**
     * The fields of {@code object}, and a problem for each that is not {@code known}.
     *
     * @param path of the object within the whole, with a dot behind it; empty for the whole itself
     */
    public static ObjectFields of(JsonNode object, String path, Set<String> known, List<FieldProblem> problems) {
        ObjectFields fields = new ObjectFields(object, path, problems);
        object.fieldNames().forEachRemaining(name -> {
            if (!known.contains(name)) {
                fields.problem(
                        shown(name),
                        ProblemReason.UNKNOWN_FIELD,
                        "unknown field '" + shown(name) + "'; valid fields are " + String.join(", ", known));
            }
        });
        return fields;
    }

    /** Whether it is there and not {@code null}. */
    public boolean has(String name) {
        return object.hasNonNull(name);
    }

    /** As it was written; null if it is left out. */
    public @Nullable JsonNode raw(String name) {
        return object.get(name);
    }

    /** Something is wrong with that field. */
    public void problem(String name, ProblemReason reason, String message) {
        problems.add(new FieldProblem(path + name, reason, message));
    }

    /** A rule: if it does not hold, the message says what is wrong with that field. */
    ObjectFields check(boolean holds, String name, String message) {
        if (!holds) {
            problem(name, ProblemReason.INVALID_VALUE, message);
        }
        return this;
    }

    /** A problem if the field is left out. */
    ObjectFields require(String name) {
        if (!has(name)) {
            problem(name, ProblemReason.MISSING_FIELD, "'" + name + "' is missing");
        }
        return this;
    }

    /** A field of the type that {@code is} accepts. One of another type is a problem, which says what is wanted. */
    private Optional<JsonNode> typed(String name, Predicate<JsonNode> is, ProblemReason otherwise, String wanted) {
        if (!has(name)) {
            return Optional.empty();
        }
        if (!is.test(object.get(name))) {
            problem(name, otherwise, "'" + name + "' must be " + wanted);
            return Optional.empty();
        }
        return Optional.of(object.get(name));
    }

    /** A string. */
    public Optional<String> text(String name) {
        return typed(name, JsonNode::isTextual, ProblemReason.NOT_A_STRING, "a string")
                .map(JsonNode::asText);
    }

    /** A string, or a value that would be one if it had quotes. */
    Optional<String> scalar(String name) {
        return typed(name, ObjectFields::isScalar, ProblemReason.NOT_A_STRING, "a string")
                .map(JsonNode::asText);
    }

    /** A {@link #scalar} that cannot contain spaces, without those around it. */
    Optional<String> token(String name) {
        return scalar(name).map(ScalarText::trim);
    }

    /** Not a fraction, whose text is lost: 1.10 has become 1.1. */
    private static boolean isScalar(JsonNode value) {
        return value.isTextual() || value.isIntegralNumber() || value.isBoolean();
    }

    /** A text that {@code read} understands; it throws {@link IllegalArgumentException} with what is wrong. */
    <T> Optional<T> text(String name, ProblemReason otherwise, Function<String, T> read) {
        return text(name).flatMap(text -> understood(name, otherwise, text, read));
    }

    <T> Optional<T> understood(String name, ProblemReason otherwise, String text, Function<String, T> read) {
        try {
            return Optional.of(read.apply(text));
        } catch (IllegalArgumentException e) {
            problem(name, otherwise, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /** A duration within these bounds. */
    public Optional<Duration> duration(String name, Duration least, Duration most) {
        JsonNode value = object.path(name);
        boolean lacksUnit = value.isNumber() && value.doubleValue() != 0;
        String wanted = lacksUnit ? "a string with a unit: write " + value + "ms or " + value + "s" : "a string";
        Optional<Duration> given = typed(
                        name,
                        any -> value.isTextual() || (value.isNumber() && !lacksUnit),
                        ProblemReason.NOT_A_STRING,
                        wanted)
                .flatMap(text -> understood(name, ProblemReason.INVALID_VALUE, text.asText(), DurationText::parse));
        // Stored logs have nothing finer, and a replay compares definitions.
        return given.map(duration -> duration.truncatedTo(ChronoUnit.MICROS)).filter(duration -> {
            boolean fits = duration.compareTo(least) >= 0 && duration.compareTo(most) <= 0;
            if (!fits) {
                problem(
                        name,
                        ProblemReason.OUT_OF_RANGE,
                        "'" + name + "' is " + DurationText.of(duration) + ", but must be " + DurationText.of(least)
                                + " to " + DurationText.of(most));
            }
            return fits;
        });
    }

    /** A whole number within these bounds. */
    public Optional<Integer> integer(String name, int least, int most) {
        return wholeNumber(name, least, most).map(Long::intValue);
    }

    Optional<Long> wholeNumber(String name, long least, long most) {
        return has(name) ? wholeNumber(name, object.get(name), least, most) : Optional.empty();
    }

    private Optional<Long> wholeNumber(String name, JsonNode value, long least, long most) {
        Optional<BigInteger> given = value.isIntegralNumber()
                ? Optional.of(value.bigIntegerValue())
                : value.isTextual() ? ScalarText.wholeNumber(value.asText()) : Optional.empty();
        if (given.isEmpty()) {
            problem(name, ProblemReason.WRONG_TYPE, "'" + name + "' must be a whole number");
            return Optional.empty();
        }
        BigInteger number = given.get();
        if (number.bitLength() >= Long.SIZE || number.longValue() < least || number.longValue() > most) {
            problem(
                    name,
                    ProblemReason.OUT_OF_RANGE,
                    "'" + name + "' is " + shown(number.toString()) + ", but must be " + least + " to " + most);
            return Optional.empty();
        }
        return Optional.of(number.longValue());
    }

    Optional<Boolean> flag(String name) {
        return typed(
                        name,
                        value -> ScalarText.truth(value.asText()).isPresent(),
                        ProblemReason.WRONG_TYPE,
                        "true or false")
                .flatMap(value -> ScalarText.truth(value.asText()));
    }

    /** One of an enum's words, which are its names, in any letter case. */
    public <E extends Enum<E>> Optional<E> word(String name, Class<E> type) {
        return word(name, type, constant -> constant.name().toLowerCase(Locale.ROOT));
    }

    <E extends Enum<E>> Optional<E> word(String name, Class<E> type, Function<E, String> wordOf) {
        return text(name).flatMap(text -> {
            List<String> words = new ArrayList<>();
            for (E constant : type.getEnumConstants()) {
                String word = wordOf.apply(constant);
                if (word.equalsIgnoreCase(ScalarText.trim(text))) {
                    return Optional.of(constant);
                }
                words.add(word);
            }
            problem(
                    name,
                    ProblemReason.INVALID_VALUE,
                    "'" + shown(text) + "' is unknown; valid values are " + String.join(", ", words));
            return Optional.empty();
        });
    }

    /** An object within this one. */
    Optional<ObjectFields> object(String name, Set<String> known) {
        return typed(name, JsonNode::isObject, ProblemReason.WRONG_TYPE, "an object with " + String.join(", ", known))
                .map(inner -> of(inner, path + name + ".", known, problems));
    }

    /** Whether it is a list without entries. */
    public boolean isEmptyList(String name) {
        return has(name) && object.get(name).isArray() && object.get(name).isEmpty();
    }

    /** The texts of an array, by their place in it. */
    public SortedMap<Integer, String> texts(String name, int most) {
        return texts(name, most, JsonNode::isTextual);
    }

    /** The same for entries that may lack their quotes, as in {@code [443]}. */
    SortedMap<Integer, String> scalars(String name, int most) {
        return texts(name, most, ObjectFields::isScalar);
    }

    private SortedMap<Integer, String> texts(String name, int most, Predicate<JsonNode> isText) {
        SortedMap<Integer, String> texts = new TreeMap<>();
        Optional<JsonNode> array = typed(name, JsonNode::isArray, ProblemReason.WRONG_TYPE, "a list of strings")
                .filter(list -> !tooMany(name, list.size(), most));
        for (int i = 0; array.isPresent() && i < array.get().size(); i++) {
            JsonNode entry = array.get().get(i);
            if (isText.test(entry)) {
                texts.put(i, entry.asText());
            } else {
                problem(
                        name + "[" + i + "]",
                        ProblemReason.NOT_A_STRING,
                        "each entry of '" + name + "' must be a string");
            }
        }
        return texts;
    }

    /** Names of nodes, sorted. An empty list is refused: it could mean all nodes, or none. */
    List<String> nodeNames(String name) {
        check(
                !isEmptyList(name),
                name,
                "'" + name + "' is empty: list at least one node, or omit the field to select all nodes");
        SortedMap<Integer, String> names = scalars(name, MOST_NODES);
        names.replaceAll((i, text) -> ScalarText.trim(text));
        names.forEach((i, text) -> {
            if (!NodeName.isOne(text)) {
                problem(
                        name + "[" + i + "]",
                        ProblemReason.INVALID_NAME,
                        "'" + shown(text) + "' is not a node name: " + NodeName.RULE);
            }
        });
        return names.values().stream().distinct().sorted().toList();
    }

    /** A program with its arguments, which are given to it as they are: no shell is between. */
    public List<String> program(String name) {
        SortedMap<Integer, String> command = scalars(name, MOST_ARGUMENTS);
        String program = command.getOrDefault(0, "/");
        int length = command.values().stream().mapToInt(String::length).sum();
        check(!isEmptyList(name), name, "is empty: name the program to run")
                .check(
                        length <= LONGEST_COMMAND,
                        name,
                        "is " + length + " characters long, but must be at most " + LONGEST_COMMAND)
                .check(
                        !command.containsKey(0) || (program.startsWith("/") && !program.endsWith("/")),
                        name + "[0]",
                        "'" + shown(program) + "' is not the absolute path of a program")
                // execve(2) takes strings that end with a zero.
                .check(
                        command.values().stream().noneMatch(part -> part.indexOf('\0') >= 0),
                        name,
                        "contains a NUL character")
                .check(
                        !command.containsValue(Credentials.HIDDEN),
                        name,
                        "has hidden arguments: read the definition as an administrator");
        return List.copyOf(command.values());
    }

    /** An object as a map of texts. */
    SortedMap<String, String> textMap(String name, int most) {
        SortedMap<String, String> map = new TreeMap<>();
        entries(name, most, (key, value) -> {
            if (isScalar(value)) {
                map.put(key, value.asText());
            } else {
                problem(name + "." + shown(key), ProblemReason.NOT_A_STRING, "'" + shown(key) + "' must be a string");
            }
        });
        return map;
    }

    /** An object as labels of a node. */
    public SortedMap<String, String> labels(String name, int most) {
        SortedMap<String, String> labels = textMap(name, most);
        labels.replaceAll((key, value) -> ScalarText.trim(value));
        labels.forEach((key, value) -> NodeLabels.problemOf(key, value)
                .ifPresent(message -> problem(name + "." + shown(key), ProblemReason.INVALID_VALUE, message)));
        return labels;
    }

    /** An object as a map of numbers. */
    SortedMap<String, Integer> integerMap(String name, int most, int least, int largest) {
        SortedMap<String, Integer> map = new TreeMap<>();
        entries(
                name,
                most,
                (key, value) -> wholeNumber(name + "." + shown(key), value, least, largest)
                        .ifPresent(number -> map.put(key, number.intValue())));
        return map;
    }

    private void entries(String name, int most, BiConsumer<String, JsonNode> entry) {
        typed(name, JsonNode::isObject, ProblemReason.WRONG_TYPE, "an object")
                .filter(map -> !tooMany(name, map.size(), most))
                .ifPresent(map -> map.forEachEntry(entry));
    }

    private boolean tooMany(String name, int count, int most) {
        if (count > most) {
            problem(
                    name,
                    ProblemReason.OUT_OF_RANGE,
                    "'" + name + "' has " + count + " entries; the maximum is " + most);
        }
        return count > most;
    }

    /** What a client wrote, short enough to be said back. */
    public static String shown(String text) {
        return text.length() > SHOWN ? text.substring(0, SHOWN) + "…" : text;
    }
}
