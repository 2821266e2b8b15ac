import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Summarizes the reports of Surefire and Failsafe under the current directory, for bin/test. Prints its arguments before the last
 * line, which has the totals. Exits with 1 if a test has failed.
 */
public final class TestSummary {
    private static final int MOST_FAILURES = 20;
    private static final int MOST_LINES = 8;
    private static final int WIDTH = 200;

    private final List<String> failures = new ArrayList<>();
    private final Map<String, SortedSet<String>> skippedByReason = new TreeMap<>();
    private int passed;
    private int skipped;

    public static void main(String[] notes) throws Exception {
        TestSummary summary = new TestSummary();
        for (Path module : list(Path.of(""))) {
            for (String kind : List.of("surefire", "failsafe")) {
                for (Path file : list(module.resolve("target", kind + "-reports"))) {
                    if (file.getFileName().toString().matches("TEST-.*\\.xml")) {
                        summary.read(file);
                    }
                }
            }
        }
        summary.print(notes);
        System.exit(summary.failures.isEmpty() ? 0 : 1);
    }

    private void read(Path report) throws Exception {
        NodeList tests;
        try {
            tests = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(report.toFile())
                    .getElementsByTagName("testcase");
        } catch (SAXException e) {
            failures.add("FAILED to read " + report + ": " + e.getMessage());
            return;
        }
        for (int i = 0; i < tests.getLength(); i++) {
            count((Element) tests.item(i), report);
        }
    }

    private void count(Element test, Path report) throws IOException {
        String type = test.getAttribute("classname").replaceFirst(".*\\.", "");
        String name = test.getAttribute("name");
        Element failure = child(test, "failure") != null ? child(test, "failure") : child(test, "error");
        Element skip = child(test, "skipped");
        if (failure != null) {
            List<String> lines = new ArrayList<>(List.of("FAILED " + type + (name.isEmpty() ? "" : "." + name)));
            message(failure).limit(MOST_LINES).forEach(line -> lines.add("    " + line));
            logs(report, type).forEach(log -> lines.add("    log: " + log));
            failures.add(String.join("\n", lines));
        } else if (skip != null) {
            skipped++;
            String reason = message(skip).findFirst().orElse("no reason given");
            skippedByReason
                    .computeIfAbsent(
                            reason.replaceFirst("^(\\S+Exception: )?(Assumption failed: )?(skipped: )?", ""),
                            any -> new TreeSet<>())
                    .add(type);
        } else {
            passed++;
        }
    }

    private static Element child(Element parent, String name) {
        return (Element) parent.getElementsByTagName(name).item(0);
    }

    /** Without a message, the stack trace begins with the exception's class. */
    private static Stream<String> message(Element outcome) {
        String message = outcome.getAttribute("message");
        return (message.isBlank() ? outcome.getTextContent() : message)
                .lines()
                .filter(line -> !line.isBlank())
                .map(line -> line.length() > WIDTH ? line.substring(0, WIDTH) + "..." : line);
    }

    /** The stack traces, the output of the class, and the directories of its agents. */
    private static List<String> logs(Path report, String type) throws IOException {
        String base = report.getFileName().toString().replaceAll("^TEST-|\\.xml$", "");
        List<String> logs = new ArrayList<>();
        for (String suffix : List.of(".txt", "-output.txt")) {
            if (Files.exists(report.resolveSibling(base + suffix))) {
                logs.add(report.resolveSibling(base + suffix).toString());
            }
        }
        Path agents = report.getParent().resolveSibling("e2e");
        if (report.getParent().endsWith("failsafe-reports") && Files.isDirectory(agents)) {
            boolean own = list(agents).stream()
                    .anyMatch(each -> each.getFileName().toString().startsWith(type));
            logs.add(own ? agents.resolve(type) + "*/" : agents + "/");
        }
        return logs;
    }

    private void print(String[] notes) {
        failures.stream().limit(MOST_FAILURES).forEach(failure -> System.out.println(failure + "\n"));
        if (failures.size() > MOST_FAILURES) {
            System.out.println(failures.size() - MOST_FAILURES + " more failures are in */target/*-reports/\n");
        }
        skippedByReason.forEach(
                (reason, types) -> System.out.println("Skipped in " + String.join(", ", types) + ": " + reason));
        Stream.of(notes).forEach(System.out::println);
        System.out.println(passed + " passed, " + failures.size() + " failed, " + skipped + " skipped");
    }

    private static List<Path> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }
}
