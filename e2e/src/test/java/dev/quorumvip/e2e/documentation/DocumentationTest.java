package dev.quorumvip.e2e.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.cli.QuorumVip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The pages lead where they say, and name commands, classes and log lines that exist. */
class DocumentationTest {
    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();
    private static final CommandLine QUORUMVIP = QuorumVip.commandLine();
    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--?[a-z][a-z-]*");
    private static final Pattern DECISION =
            Pattern.compile("# (.+)\n\n## Status\n\n(Accepted|Superseded by \\[[^)]+\\))");

    @Test
    void everyLinkLeadsToAPageAndAHeading() throws IOException {
        List<String> broken = new ArrayList<>();
        for (MarkdownPage page : MarkdownPage.all(CHECKOUT)) {
            for (String link : page.links()) {
                if (!leads(page.path(), link)) {
                    broken.add(CHECKOUT.relativize(page.path()) + ": " + link);
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void theIndexListsEveryPage() throws IOException {
        Path docs = CHECKOUT.resolve("docs");
        List<String> pages = MarkdownPage.all(CHECKOUT).stream()
                .filter(page -> page.path().startsWith(docs))
                .map(page -> docs.relativize(page.path()).toString())
                .filter(page -> page.contains("/") && !page.matches("adr/\\d.*"))
                .toList();
        assertThat(MarkdownPage.read(docs.resolve("README.md")).links()).containsAll(pages);
    }

    /** The README leads to the page, and there the heading to the answer: two clicks. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            Which ports do I open in the firewall?              | machines/NETWORK#ports                                     | firewall-cmd
            How do I reboot a machine without an outage?        | machines/VIPS#maintenance                                  | node drain
            Are two machines enough?                            | machines/CLUSTER#a-machine-that-only-votes                 | --witness
            How does it follow my application?                  | machines/HEALTH-CHECKS#health-checks                       | --check
            How do I run a script when the address comes?       | machines/CONFIGURE#run-programs-when-a-vip-comes-or-goes   | hooks:
            Why is the address nowhere?                         | machines/TROUBLESHOOTING#it-is-nowhere                     | quorumvip status
            Why did it move last night?                         | machines/TROUBLESHOOTING#it-moved-last-night               | quorumvip events
            A machine is gone for good: what now?               | machines/TROUBLESHOOTING#a-machine-is-dead                 | members remove
            How do I upgrade, and go back?                      | machines/UPGRADE#upgrade-and-uninstall                     | apt install
            What do I alert on?                                 | machines/MONITORING#alerts                                 | quorumvip_quorum
            """)
    void anAdministratorsQuestionIsAnsweredTwoClicksAway(String question, String place, String answer)
            throws IOException {
        String[] parts = place.split("#", 2);
        Path page = CHECKOUT.resolve("docs").resolve(parts[0] + ".md");
        assertThat(MarkdownPage.read(CHECKOUT.resolve("README.md")).links()).contains("docs/" + parts[0] + ".md");
        assertThat(MarkdownPage.read(page).section(parts[1])).as(question).contains(answer);
    }

    @Test
    void everyReleaseIsInTheUpgradeGuide() throws IOException {
        List<String> rows = Files.readAllLines(CHECKOUT.resolve("packaging/releases.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> "| %s | `%s` | %s |".formatted((Object[]) line.split(" ", -1)))
                .toList();
        assertThat(Files.readAllLines(CHECKOUT.resolve("docs/machines/UPGRADE.md")))
                .containsSequence(rows);
    }

    @Test
    void everyCommandAndItsOptionsExist() throws IOException {
        List<String> unknown = new ArrayList<>();
        int commands = 0;
        for (MarkdownPage page : MarkdownPage.all(CHECKOUT)) {
            for (String line : page.commands()) {
                commands++;
                unknown(line)
                        .forEach(what -> unknown.add(CHECKOUT.relativize(page.path()) + ": " + what + " in " + line));
            }
        }
        assertThat(commands).isGreaterThan(50);
        assertThat(unknown).isEmpty();
    }

    @Test
    void theIndexOfDecisionsHasTheTitleAndStatusOfEach() throws IOException {
        List<String> rows = new ArrayList<>();
        for (MarkdownPage page : MarkdownPage.all(CHECKOUT)) {
            if (CHECKOUT.relativize(page.path()).toString().matches("docs/adr/\\d.*")) {
                Matcher head = DECISION.matcher(page.text());
                assertThat(head.lookingAt())
                        .as("%s begins with title and status", page.path())
                        .isTrue();
                rows.add(
                        "| [%s](%s) | %s |".formatted(head.group(1), page.path().getFileName(), head.group(2)));
            }
        }
        assertThat(Files.readAllLines(CHECKOUT.resolve("docs/adr/README.md")))
                .filteredOn(line -> line.startsWith("| ["))
                .isNotEmpty()
                .containsExactlyElementsOf(rows);
    }

    @ParameterizedTest
    @ValueSource(strings = {"machines/VIPS.md", "machines/HEALTH-CHECKS.md"})
    void everyDefinitionIsAccepted(String page) throws IOException {
        List<String> definitions = MarkdownPage.read(CHECKOUT.resolve("docs").resolve(page)).blocks().stream()
                .filter(block -> block.lines().anyMatch(line -> line.matches("address(es)?: .*")))
                .toList();
        assertThat(definitions).isNotEmpty();
        for (String definition : definitions) {
            assertThat(DefinitionReader.read(new YAMLMapper().readTree(definition)))
                    .as(definition)
                    .isInstanceOf(DefinitionReader.Reading.Read.class);
        }
    }

    /** They are written with "…" where something else stands in the log. */
    @Test
    void everyExplainedLogLineIsLogged() throws IOException {
        String page = Files.readString(CHECKOUT.resolve("docs/machines/TROUBLESHOOTING.md"));
        String sources = JavaSources.under(CHECKOUT.resolve("agent/src/main/java"))
                + JavaSources.under(CHECKOUT.resolve("elect/src/main/java"))
                + JavaSources.under(CHECKOUT.resolve("cli/src/main/java"));
        List<String> gone = page.substring(page.indexOf("## Log lines"))
                .lines()
                .filter(line -> line.startsWith("| `"))
                .flatMap(line -> Pattern.compile("`([^`]+)`")
                        .matcher(line.substring(0, line.indexOf(" | ")))
                        .results()
                        .flatMap(quoted -> Stream.of(quoted.group(1).split("…"))))
                .map(part -> part.replaceAll("^[ ,:;]+|[ ,:;]+$", ""))
                .filter(part -> !sources.contains(part))
                .toList();
        assertThat(gone).isEmpty();
    }

    /** With its package where that is said, as in {@code lease.VoterTable}. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "internals/ARCHITECTURE.md",
                "internals/SIMULATION.md",
                "../model/README.md",
                "internals/TESTS.md"
            })
    void everyClassIsWhereThePageSays(String page) throws IOException {
        List<String> classes = new ArrayList<>();
        for (String module :
                List.of("agent", "agent-api", "elect", "cli", "crds", "operator", "kube-testing", "e2e", "bench")) {
            try (Stream<Path> files = Files.walk(CHECKOUT.resolve(module).resolve("src"))) {
                files.map(Path::toString)
                        .filter(file -> file.endsWith(".java"))
                        .map(file -> file.replace(".java", "").replace('/', '.'))
                        .forEach(classes::add);
            }
        }
        List<String> gone = Pattern.compile("`((?:[a-z]+\\.)*[A-Z][a-z]+[A-Z][A-Za-z]+)")
                .matcher(Files.readString(CHECKOUT.resolve("docs").resolve(page)))
                .results()
                .map(name -> name.group(1))
                .filter(name -> classes.stream().noneMatch(each -> each.endsWith("." + name)))
                .toList();
        assertThat(gone).isEmpty();
    }

    private static boolean leads(Path from, String link) throws IOException {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? from : from.resolveSibling(parts[0]).normalize();
        return Files.exists(target)
                && (parts.length == 1 || MarkdownPage.read(target).anchors().contains(parts[1]));
    }

    /** What in this command line the program does not know; of several subcommands one has to know an option. */
    private static List<String> unknown(String line) {
        List<CommandLine> commands = List.of(QUORUMVIP);
        for (String word : line.split(" ", -1)) {
            if (commands.getFirst().getSubcommands().isEmpty() || !word.matches("[a-z][a-z|-]*")) {
                break;
            }
            List<CommandLine> next = new ArrayList<>();
            for (String name : word.split("\\|", -1)) {
                CommandLine sub = commands.getFirst().getSubcommands().get(name);
                if (sub == null) {
                    return List.of("no command " + name);
                }
                next.add(sub);
            }
            commands = next;
        }
        List<CommandLine> found = commands;
        return OPTION.matcher(line.replaceAll("'[^']*'|\"[^\"]*\"", ""))
                .results()
                .map(option -> option.group())
                .filter(option -> found.stream()
                        .noneMatch(
                                command -> command.getCommandSpec().optionsMap().containsKey(option)))
                .toList();
    }
}
