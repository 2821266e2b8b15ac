package dev.quorumvip.e2e.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.api.EventType;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.cli.QuorumVip;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual's lists agree with the code. {@code AgentMetricsTest} checks that no metric is missing. */
class ReferenceTest {
    private static final Path DOCS = Path.of("../docs");
    private static final Path AGENT = Path.of("../agent/src/main/java/dev/quorumvip/agent");

    @Test
    void eachSettingHasOneRowWithTheDefaultThatTheHelpNames() throws IOException {
        String settings = section("machines/CONFIGURE.md", "settings");
        assertThat(keys(settings))
                .containsExactlyInAnyOrderElementsOf(Stream.concat(
                                Arrays.stream(ConfigKey.values()).map(ConfigKey::yaml),
                                Stream.of("allowed-check-commands"))
                        .toList());
        for (ConfigKey key : ConfigKey.values()) {
            for (String value : find("Default: (\\S+)$", key.description())) {
                assertThat(settings).contains("| `" + key.yaml() + "` | `" + value + "` |");
            }
        }
    }

    @Test
    void everyCommandIsListed() throws IOException {
        List<String> rows = keys(section("reference/COMMANDS.md", "commands").replace("\\|", "/"));
        QuorumVip.commandLine().getHelp().subcommands().forEach((name, command) -> {
            List<String> words = rows.stream()
                    .filter(row -> (row + " ").startsWith("quorumvip " + name + " "))
                    .flatMap(row -> Stream.of(row.split("[ /]", -1)))
                    .toList();
            assertThat(words).contains(name);
            command.subcommands()
                    .values()
                    .forEach(sub -> assertThat(words).contains(sub.commandSpec().name()));
        });
    }

    @Test
    void theEventTypesAreListed() throws IOException {
        assertThat(keys(section("machines/MONITORING.md", "events")))
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(EventType.values())
                        .filter(type -> type != EventType.UNRECOGNISED)
                        .map(EventType::word)
                        .toList());
    }

    @Test
    void theReasonsForAMoveAreListed() throws IOException {
        assertThat(keys(section("machines/TROUBLESHOOTING.md", "it-moved-last-night")))
                .containsExactlyInAnyOrderElementsOf(
                        Arrays.stream(TransitionReason.values()).map(Enum::name).toList());
    }

    @Test
    void everyListedMetricExists() throws IOException {
        String sources = (JavaSources.under(AGENT)
                        + JavaSources.under(Path.of("../elect/src/main"))
                        + JavaSources.under(Path.of("../operator/src/main")))
                .replace('.', '_');
        String pages =
                section("machines/MONITORING.md", "metrics") + section("machines/ELECTION.md", "log-and-metrics");
        assertThat(find("`(quorumvip_[a-z_]+?)(?:_seconds|_total)?[`{]", pages))
                .hasSizeGreaterThan(30)
                .filteredOn(name -> !sources.contains(name))
                .isEmpty();
    }

    /** A reader declares its fields with {@code ordered(…)}. Those at the top of a definition are those of {@link VipSpec}. */
    @ParameterizedTest
    @CsvSource({
        "DefinitionReader, machines/VIPS.md, definition",
        "HealthCheckReader, machines/HEALTH-CHECKS.md, health-checks"
    })
    void everyFieldIsShown(String reader, String page, String heading) throws IOException {
        String source = JavaSources.under(AGENT.resolve("model/definition/" + reader + ".java"));
        List<String> fields =
                new ArrayList<>(find("\"(\\w+)\"", String.join("", find("ordered\\(([^)]*)\\)", source))));
        if (reader.equals("DefinitionReader")) {
            var json = Json.mapper().getSerializationConfig();
            json.introspect(json.constructType(VipSpec.class))
                    .findProperties()
                    .forEach(field -> fields.add(field.getName()));
        }
        assertThat(fields).hasSizeGreaterThan(20);
        assertThat(find("(\\w+)", section(page, heading))).containsAll(fields);
    }

    private static String section(String page, String anchor) throws IOException {
        return MarkdownPage.read(DOCS.resolve(page)).section(anchor);
    }

    /** What is quoted in the first column of the tables. */
    private static List<String> keys(String text) {
        return find("`([^`]+)`", String.join(" ", find("(?m)^\\| ([^|]*)", text)));
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
