package dev.quorumvip.e2e.documentation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A page of the documentation, as far as a test can tell whether it is right. */
public record MarkdownPage(Path path, String text) {
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("^#{1,6} (.+)$");
    private static final Pattern FENCED = Pattern.compile("(?ms)^```.*?^```$");

    private static final Pattern BLOCK = Pattern.compile("(?m)(?:^ {4}.*\\n)+");
    private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");

    /** A command line of ours up to its end; a file or a user that is called quorumvip is none. */
    private static final Pattern COMMAND =
            Pattern.compile("(?:^|[\\s;&(/])quorumvip ([a-z][a-z|-]*(?: [^;&#)]*?)?)(?=$| \\| |[;&#)])");

    public static MarkdownPage read(Path file) throws IOException {
        return new MarkdownPage(file.normalize(), Files.readString(file));
    }

    /** All pages of a checkout that are for readers. */
    static List<MarkdownPage> all(Path checkout) throws IOException {
        List<MarkdownPage> pages = new ArrayList<>();
        for (String root : List.of(
                "README.md", "CONTRIBUTING.md", "CHANGELOG.md", "docs", "model", "charts/quorum-vip/README.md")) {
            try (Stream<Path> files = Files.walk(checkout.resolve(root))) {
                for (Path file : files.filter(each -> each.toString().endsWith(".md"))
                        .sorted()
                        .toList()) {
                    pages.add(read(file));
                }
            }
        }
        return pages;
    }

    /** Where the page leads to within the checkout, each as it is written. */
    List<String> links() {
        return LINK.matcher(withoutCode())
                .results()
                .map(link -> link.group(1))
                .filter(link -> !link.contains("://"))
                .toList();
    }

    /** The names by which GitHub lets one link to the page's headings. */
    Set<String> anchors() {
        Set<String> anchors = new HashSet<>();
        Map<String, Integer> seen = new HashMap<>();
        FENCED.matcher(text)
                .replaceAll("")
                .lines()
                .forEach(line -> HEADING.matcher(line).results().forEach(heading -> {
                    String anchor = anchorOf(heading.group(1));
                    int before = seen.merge(anchor, 1, Integer::sum) - 1;
                    anchors.add(before == 0 ? anchor : anchor + "-" + before);
                }));
        return anchors;
    }

    /** What stands under the heading that one links to by this name, with the headings below it. */
    String section(String anchor) {
        StringBuilder section = new StringBuilder();
        int level = 0;
        for (String line : text.lines().toList()) {
            Matcher heading = HEADING.matcher(line);
            int depth = heading.matches() ? line.indexOf(' ') : Integer.MAX_VALUE;
            if (level > 0 && depth <= level) {
                break;
            }
            if (level == 0 && heading.matches() && anchorOf(heading.group(1)).equals(anchor)) {
                level = depth;
            }
            if (level > 0) {
                section.append(line).append('\n');
            }
        }
        return section.toString();
    }

    private static String anchorOf(String heading) {
        return heading.replaceAll("\\]\\([^)]*\\)", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                .replace(' ', '-');
    }

    /** Every code block that is indented, without its indentation. */
    public List<String> blocks() {
        return BLOCK.matcher(text)
                .results()
                .map(block -> block.group().replaceAll("(?m)^ {4}", ""))
                .toList();
    }

    /** The first indented code block with this text. */
    public String block(String part) {
        return blocks().stream()
                .filter(block -> block.contains(part))
                .findFirst()
                .orElseThrow(() -> new AssertionError(path + " has no code block with " + part));
    }

    /** The first code in backticks with this text. */
    public String quoted(String part) {
        return QUOTED.matcher(text)
                .results()
                .map(quoted -> quoted.group(1))
                .filter(code -> code.contains(part))
                .findFirst()
                .orElseThrow(() -> new AssertionError(path + " quotes no code with " + part));
    }

    /** Every command line of {@code quorumvip} on the page, without that word: in code blocks, or quoted. */
    List<String> commands() {
        List<String> commands = new ArrayList<>();
        String fence = "";
        for (String line : text.replaceAll("\\\\\n\\s*", "").lines().toList()) {
            if (line.startsWith("```")) {
                fence = fence.isEmpty() ? line : "";
            } else if (line.startsWith("    ") || (!fence.isEmpty() && !fence.equals("```text"))) {
                addCommands(line.strip(), commands);
            } else {
                QUOTED.matcher(line.replace("\\|", "|"))
                        .results()
                        .forEach(quoted -> addCommands(quoted.group(1), commands));
            }
        }
        return commands;
    }

    private static void addCommands(String code, List<String> commands) {
        COMMAND.matcher(code)
                .results()
                .forEach(command -> commands.add(command.group(1).strip()));
    }

    private String withoutCode() {
        return FENCED.matcher(text)
                .replaceAll("")
                .replaceAll("(?m)^ {4}(?! *[-*\\[]).*$", "")
                .replaceAll("`[^`\n]*`", "`");
    }
}
