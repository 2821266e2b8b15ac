package dev.quorumvip.agent.status.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.finding.Denial;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.VipTrouble;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.api.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Reads the catalogue's prose, and checks that its advice is tested. After a change of wording, {@code
 * -Dquorumvip.catalogue=write} rewrites {@code catalogue.txt} and the table in the manual.
 */
class CatalogueTest {
    private static final Path PROSE = Path.of("src/test/resources/catalogue.txt");
    private static final Path MANUAL = Path.of("../docs/machines/TROUBLESHOOTING.md");
    private static final String HEAD = "| code | severity | example | action |\n| --- | --- | --- | --- |\n";
    private static final List<Path> ADVICE_TESTS = List.of(
            Path.of("src/test/java/dev/quorumvip/agent/simulation"),
            Path.of("../cli/src/test/java"),
            Path.of("../e2e/src/test/java"));

    /** A quoted phrase that begins with the name of a program. */
    private static final Pattern COMMAND =
            Pattern.compile("'((?:quorumvip|sysctl|systemctl|ip|nft|birdc|vtysh|kubectl) [^']*)'");

    /** These commands are read-only, so they resolve no finding. */
    private static final Pattern PRINTS = Pattern.compile(
            "quorumvip (status|doctor|health|(vip|members) list|members add)|ip (link|rule|route( get .*)?)|(birdc|vtysh) .*show .*");

    private final List<Finding> findings =
            CatalogueSamples.diagnostics().stream().map(Catalogue::describe).toList();

    @Test
    void everyTypeAndCodeHasASample() {
        List<Object> samples = new ArrayList<>(CatalogueSamples.denials());
        for (Diagnostic sample : CatalogueSamples.diagnostics()) {
            samples.add(sample);
            if (sample instanceof Diagnostic.OfVips vips) {
                samples.add(vips.trouble());
            }
        }
        assertThat(Stream.of(Diagnostic.class, VipTrouble.class, Denial.class).flatMap(CatalogueTest::implementations))
                .allSatisfy(type -> assertThat(samples).hasAtLeastOneElementOfType(type));
        assertThat(findings.stream().map(finding -> FindingCode.valueOf(finding.code())))
                .contains(FindingCode.values());
    }

    private static Stream<Class<?>> implementations(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(CatalogueTest::implementations)
                : Stream.of(type);
    }

    @Test
    void theTextsMatchTheGoldenFile() throws IOException {
        StringBuilder prose = new StringBuilder();
        for (FindingCode code : FindingCode.values()) {
            of(code).forEach(finding -> prose.append("%s %s: %s\n".formatted(code, finding.severity(), finding.cause()))
                    .append(finding.nextStep().isEmpty() ? "" : "    → " + finding.nextStep() + "\n"));
        }
        CatalogueSamples.denials().stream()
                .map(DenialText::of)
                .forEach(text -> prose.append(text.reason() + ": " + text.message() + "\n"));
        assertContent(PROSE, prose.toString());
    }

    @Test
    void everyTextFitsADatagramAndContinuesALine() {
        assertThat(findings.stream().flatMap(finding -> Stream.of(finding.cause(), finding.nextStep())))
                .allSatisfy(text -> assertThat(text)
                        .hasSizeLessThanOrEqualTo(Message.Findings.LONGEST_TEXT)
                        .doesNotEndWith(".")
                        .doesNotContainPattern("^[A-Z][a-z]|  |null|Optional"));
    }

    @Test
    void theManualHasTheTable() throws IOException {
        String rows = Stream.of(FindingCode.values()).map(this::row).collect(Collectors.joining());
        String page = Files.readString(MANUAL);
        int start = page.indexOf(HEAD) + HEAD.length();
        assertThat(page).contains(HEAD);
        assertContent(MANUAL, page.substring(0, start) + rows + page.substring(page.indexOf("\n\n", start - 1) + 1));
    }

    /** The title and the first sentence of the advice. */
    private String row(FindingCode code) {
        Finding first = of(code).findFirst().orElseThrow();
        String severities = of(code).map(Finding::severity)
                .distinct()
                .sorted()
                .map(Enum::name)
                .collect(Collectors.joining(", "));
        return "| `%s` | %s | %s | %s |\n"
                .formatted(
                        code,
                        severities.toLowerCase(Locale.ROOT),
                        first.cause().split(": |\\. | \\(|, so |, but ", 2)[0],
                        first.nextStep().split("\\. ", 2)[0])
                .replaceAll("(?<= )'([^']+)'", "`$1`");
    }

    @Test
    void aTestCausesEachFinding() throws IOException {
        assertThat(calls("awaitFinding|followAdvice").map(call -> FindingCode.valueOf(call.group(1))))
                .as("the codes that a test sees in the status; see docs/adr/0028-findings.md")
                .contains(FindingCode.values());
    }

    @Test
    void aTestRunsEachRecommendedCommand() throws IOException {
        List<MatchResult> followed = calls("followAdvice").toList();
        for (Finding finding : findings) {
            for (String command : mendingCommands(finding)) {
                assertThat(followed)
                        .as("a test runs the advice of " + finding.code())
                        .anyMatch(call -> call.group(1).equals(finding.code()));
                assertThat(followed)
                        .as("a test runs '" + command + "'")
                        .anyMatch(call -> verb(call.group(2)).equals(verb(command)));
            }
        }
    }

    private static List<String> mendingCommands(Finding finding) {
        return COMMAND.matcher(finding.nextStep())
                .results()
                .map(quoted -> quoted.group(1))
                .filter(command -> !PRINTS.matcher(command).matches())
                .toList();
    }

    /** A command without its arguments. */
    private static String verb(String command) {
        return command.replaceFirst(
                "^(quorumvip (?:vip|node|members) \\S+|quorumvip recover --rejoin|ip \\S+ \\S+|\\S+ \\S+).*", "$1");
    }

    /** The calls of these methods in tests, each with its code and the string that follows it. */
    private static Stream<MatchResult> calls(String methods) throws IOException {
        StringBuilder sources = new StringBuilder();
        for (Path directory : ADVICE_TESTS) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.filter(path -> path.toString().matches(".*(Test|IT)\\.java"))
                        .toList()) {
                    sources.append(Files.readString(file));
                }
            }
        }
        return Pattern.compile("\\.(?:" + methods + ")\\([^;,]*,\\s*FindingCode\\.(\\w+)(?:,\\s*\"([^\"]*)\")?")
                .matcher(sources)
                .results();
    }

    private Stream<Finding> of(FindingCode code) {
        return findings.stream().filter(code::matches);
    }

    private static void assertContent(Path file, String expected) throws IOException {
        if ("write".equals(System.getProperty("quorumvip.catalogue"))) {
            Files.writeString(file, expected);
        }
        assertThat(Files.readString(file))
                .as("%s; rewrite it with -Dquorumvip.catalogue=write", file)
                .isEqualTo(expected);
    }
}
