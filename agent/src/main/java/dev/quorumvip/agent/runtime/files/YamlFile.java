package dev.quorumvip.agent.runtime.files;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorumvip.agent.model.definition.ScalarText;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.Scanner;
import org.yaml.snakeyaml.scanner.ScannerException;
import org.yaml.snakeyaml.scanner.ScannerImpl;
import org.yaml.snakeyaml.tokens.ScalarToken;
import org.yaml.snakeyaml.tokens.Token;

/** Reads and writes YAML. It also reads JSON, which is YAML too. SnakeYAML resolves aliases and merge keys. */
public final class YamlFile {
    /** Enough for all definitions of a cluster whose state is full. */
    public static final int MOST_BYTES = 12 << 20;

    /** Aliases of aliases can make a short file endless. */
    private static final int MOST_VALUES = 100_000;

    /** About 30,000 short values. Each token takes over 100 bytes, and the heaps of the agent and the elector are small. */
    private static final int MOST_TOKENS = 150_000;

    /** So many characters take the memory of one token, and count as one. */
    private static final int CHARACTERS_PER_TOKEN = 21;

    /** SnakeYAML's time for a word or a comment is quadratic in its length. */
    private static final int LONGEST_WORD = 128 * 1024;

    /** A tab that indents a value is an error. Group 1 is such an indentation. */
    private static final Pattern INDENTATION_OR_TAB = Pattern.compile("(?m)(^[ \\t]++(?=[^#\\r\\n]))|\\t");

    private static final String HAS_NO_BREAK_SPACE =
            "contains a no-break space, perhaps copied from a web page: replace it with a space";
    private static final Pattern NO_BREAK_SPACE = Pattern.compile("(?m)^[^#\\v]*\\u00a0");

    private static final YAMLMapper YAML = new YAMLMapper(YAMLFactory.builder()
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .disable(YAMLGenerator.Feature.SPLIT_LINES)
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
            .enable(YAMLGenerator.Feature.LITERAL_BLOCK_STYLE)
            .build());

    private final Merges merges = new Merges();
    private int values;

    private YamlFile() {}

    /**
     * The one document in the file; empty if it says nothing.
     *
     * @throws UnreadableTextException if it is not valid YAML, with the line and the cause
     */
    public static Optional<YamlValue> read(Path file) throws IOException {
        return parse(SavedText.read(file));
    }

    public static Optional<YamlValue> parse(String text) throws UnreadableTextException {
        List<YamlValue> documents = documents(text);
        if (documents.size() > 1) {
            throw new UnreadableTextException(
                    documents.get(1).line(),
                    "begins a second document, but only one is allowed: remove the '---' separator");
        }
        return documents.stream().findFirst();
    }

    /**
     * The documents in a text, without empty ones, such as the one after a trailing {@code ---}.
     *
     * @throws UnreadableTextException if it is not valid YAML, with the line and the cause
     */
    public static List<YamlValue> documents(String text) throws UnreadableTextException {
        return documents(text, MOST_TOKENS);
    }

    /** Like {@link #documents(String)}, for a command, which has the memory for a larger text. */
    public static List<YamlValue> manyDocuments(String text) throws UnreadableTextException {
        return documents(text, 5 * MOST_TOKENS);
    }

    private static List<YamlValue> documents(String text, int mostTokens) throws UnreadableTextException {
        try {
            YamlFile file = new YamlFile();
            List<YamlValue> documents = new ArrayList<>();
            for (Node root : new Yaml(options()).composeAll(new StringReader(prepared(text, mostTokens)))) {
                if (!root.getTag().equals(Tag.NULL)) {
                    documents.add(file.value(root, lineOf(root)));
                }
            }
            return documents;
        } catch (MarkedYAMLException e) {
            throw unreadable(text, e);
        } catch (YAMLException e) {
            throw notYaml(1, String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }

    /**
     * Replaces the tabs between values with spaces: they are white space in YAML, but SnakeYAML refuses them. Also refuses a text
     * with too many values, before their nodes fill the heap.
     */
    private static String prepared(String text, int mostTokens) throws UnreadableTextException {
        boolean isJson =
                text.stripLeading().startsWith("{") || text.stripLeading().startsWith("[");
        String spaced = isJson
                ? text.replace('\t', ' ')
                : INDENTATION_OR_TAB.matcher(text).replaceAll(found -> found.group(1) == null ? " " : "$1");
        StringBuilder prepared = new StringBuilder(spaced);
        int codePoints = 0;
        int at = 0;
        int tokens = 0;
        Scanner scanner = new ScannerImpl(new BoundedReader(spaced), options());
        while (scanner.checkToken()) {
            Token token = scanner.getToken();
            int line = token.getStartMark().getLine() + 1;
            if (++tokens + token.getEndMark().getIndex() / CHARACTERS_PER_TOKEN > mostTokens) {
                throw new UnreadableTextException(line, "has too many values for one file");
            }
            if (token instanceof ScalarToken scalar) {
                if (scalar.getPlain() && scalar.getValue().contains(":\u00a0")) {
                    throw new UnreadableTextException(line, HAS_NO_BREAK_SPACE);
                }
                // Tabs within a value stay. SnakeYAML counts code points.
                int start = text.offsetByCodePoints(at, token.getStartMark().getIndex() - codePoints);
                codePoints = token.getEndMark().getIndex();
                at = text.offsetByCodePoints(
                        start, codePoints - token.getStartMark().getIndex());
                for (int i = start; i < at; i++) {
                    prepared.setCharAt(i, text.charAt(i));
                }
            }
        }
        return prepared.toString();
    }

    private YamlValue value(Node node, int line) throws UnreadableTextException {
        if (node.isTwoStepsConstruction()) {
            throw notYaml(line, "an alias is recursive");
        }
        if (++values > MOST_VALUES) {
            throw notYaml(line, "there are more than " + MOST_VALUES + " values after aliases are expanded");
        }
        switch (node) {
            case MappingNode mapping -> {
                merges.resolve(mapping);
                Map<String, YamlValue> fields = new LinkedHashMap<>();
                for (NodeTuple field : mapping.getValue()) {
                    if (!(field.getKeyNode() instanceof ScalarNode key)) {
                        throw notYaml(lineOf(field.getKeyNode()), "a key must be a string");
                    }
                    fields.put(key.getValue(), value(field.getValueNode(), lineOf(key)));
                }
                return new YamlValue.Mapping(line, fields);
            }
            case SequenceNode sequence -> {
                List<YamlValue> entries = new ArrayList<>();
                for (Node entry : sequence.getValue()) {
                    entries.add(value(entry, lineOf(entry)));
                }
                return new YamlValue.Sequence(line, entries);
            }
            default -> {
                ScalarNode scalar = (ScalarNode) node;
                String text = scalar.isPlain() ? ScalarText.trim(scalar.getValue()) : scalar.getValue();
                return new YamlValue.Scalar(
                        line, text, typed(scalar, text), scalar.getTag().equals(Tag.STR));
            }
        }
    }

    /**
     * A scalar becomes a number or a truth value only if that keeps its text. Whoever reads a field knows its type: {@code 010} is
     * ten as a priority and "010" as a label, but never eight.
     */
    private static JsonNode typed(ScalarNode scalar, String text) {
        if (scalar.getTag().equals(Tag.NULL)) {
            return NullNode.getInstance();
        }
        if (scalar.getTag().equals(Tag.BOOL) && text.matches("true|false")) {
            return BooleanNode.valueOf(text.equals("true"));
        }
        if (scalar.getTag().equals(Tag.INT) && text.matches("0|-?[1-9][0-9]{0,8}")) {
            return IntNode.valueOf(Integer.parseInt(text));
        }
        return TextNode.valueOf(text);
    }

    private static int lineOf(Node node) {
        return node.getStartMark().getLine() + 1;
    }

    private static UnreadableTextException notYaml(int line, String why) {
        return new UnreadableTextException(line, "is not valid YAML: " + why);
    }

    private static UnreadableTextException unreadable(String text, MarkedYAMLException why) {
        Matcher copied = NO_BREAK_SPACE.matcher(text);
        if (copied.find()) {
            return new UnreadableTextException(SavedText.lineAt(text, copied.end()), HAS_NO_BREAK_SPACE);
        }
        @Nullable Mark mark = why.getProblemMark();
        String context = why.getContext() == null ? "" : why.getContext() + ", ";
        return notYaml(mark == null ? 1 : mark.getLine() + 1, context + why.getProblem());
    }

    private static LoaderOptions options() {
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(MOST_VALUES);
        options.setCodePointLimit(MOST_BYTES);
        return options;
    }

    private static final class BoundedReader extends StreamReader {
        BoundedReader(String text) {
            super(text);
        }

        @Override
        public int peek(int ahead) {
            if (ahead > LONGEST_WORD) {
                throw new ScannerException(
                        null, null, "a word or line is longer than " + LONGEST_WORD + " characters", getMark());
            }
            return super.peek(ahead);
        }
    }

    /** Has SnakeYAML put into a mapping what its merge keys refer to. */
    private static final class Merges extends SafeConstructor {
        Merges() {
            super(options());
            setAllowDuplicateKeys(false);
        }

        void resolve(MappingNode mapping) {
            flattenMapping(mapping);
        }
    }

    /** The text of the file, in the order of the map. */
    public static String text(Map<String, Object> document) {
        try {
            return YAML.writeValueAsString(document);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot write the document as YAML", e);
        }
    }
}
