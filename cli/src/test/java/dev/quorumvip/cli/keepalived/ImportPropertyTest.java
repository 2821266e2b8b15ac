package dev.quorumvip.cli.keepalived;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.quorumvip.agent.storage.definition.DefinitionFiles;
import dev.quorumvip.cli.manifest.ManifestFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds for any keepalived.conf. A failure names its seed. */
class ImportPropertyTest {
    private static final int SEEDS = 600;

    private static final List<String> LINES = """
            $PRIORITY=120
            global_defs {
            router_id a
            vrrp_garp_master_refresh 60
            }
            vrrp_script chk {
            script "/bin/chk 'a b'"
            interval 2
            timeout 10
            weight -20 reverse
            fall 2
            }
            track_file down {
            file /run/down
            weight 0
            }
            vrrp_track_process proxy {
            process haproxy
            }
            vrrp_sync_group G {
            group {
            WAN
            }
            track_process {
            proxy weight 5
            }
            notify /bin/tell
            }
            vrrp_instance WAN {
            interface eth1
            @a priority $PRIORITY
            virtual_ipaddress {
            198.51.100.5/24 dev eth1 label eth1:1
            }
            virtual_routes {
            default via 198.51.100.1
            }
            }
            vrrp_instance LAN {
            state BACKUP
            interface eth0
            preempt_delay 5
            virtual_ipaddress {
            ~SEQ(N, 5, 6) 192.0.2.${N}/255.255.255.0
            }
            track_script {
            chk
            }
            track_interface {
            eth2 weight 10
            }
            track_file {
            down
            }
            notify_master "/bin/tell master" root
            }
            """.lines().toList();

    private static final List<String> PIECES = List.of(
            "{",
            "}",
            "\"",
            "'",
            "\\",
            "\n",
            " ",
            ";",
            "#",
            "@",
            "@^a ",
            "$",
            "${",
            "$PRIORITY",
            "-",
            "0",
            "255",
            "99999999999",
            "1e999999999",
            "\\x0a",
            "\\0",
            "\u0085",
            "\u00a0",
            "\u00ff",
            "\0",
            " weight ",
            " reverse",
            " dev ",
            " via ",
            "::",
            "~",
            ": ",
            "\ninclude none*\n",
            "\ninclude a.conf\n",
            "\ninclude [\n");

    private final Path file;

    ImportPropertyTest(@TempDir Path directory) {
        this.file = directory.resolve("a.conf");
    }

    @Test
    void anyInputGivesFilesThatApplyTakesOrARefusal() throws IOException {
        int accepted = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Files.writeString(file, mutated(new Random(seed)), StandardCharsets.ISO_8859_1);
            Import result;
            try {
                result = Import.of(Map.of("a", file));
            } catch (IOException refusal) {
                assertThat(refusal).as("seed %d", seed).hasMessageContaining("a.conf");
                continue;
            } catch (RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
            if (result.problems().isEmpty()) {
                accepted++;
                try {
                    Path vips = Files.writeString(
                            file.resolveSibling("vips.yaml"),
                            result.files().getFirst().text());
                    DefinitionFiles.read(vips).values().forEach(DefinitionFiles::complete);
                } catch (IOException | IllegalArgumentException e) {
                    throw new AssertionError("seed " + seed, e);
                }
            }
        }
        assertThat(accepted).isBetween(SEEDS / 4, SEEDS - 1);
    }

    /** At each place between two words, and on a line of its own. */
    @Test
    void aWordThatIsAddedAnywhereIsTranslatedOrNamed() throws IOException {
        for (int number = 0; number < LINES.size(); number++) {
            List<String> words = List.of(LINES.get(number).split(" ", -1));
            for (int at = -1; at <= words.size(); at++) {
                List<String> changed = new ArrayList<>(words);
                changed.add(Math.max(at, 0), at < 0 ? "marker\n" : "marker");
                List<String> lines = new ArrayList<>(LINES);
                lines.set(number, String.join(" ", changed));
                Files.write(file, lines);
                String output = Import.of(Map.of("a", file)).files().stream()
                        .map(ManifestFile::text)
                        .collect(Collectors.joining());
                assertThat(output).as(lines.get(number)).contains("marker");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$A=${A}${A}\n$A",
                "$A=x$A \n$A",
                "include a.conf\ninclude a.conf",
                "~SEQ(I, 999999999) x",
                "~SEQ(I, 9999) ~SEQ(J, 9999) ~SEQ(K, 9999)",
                "~SEQ(I, 9999) a {"
            })
    void endlessInputIsRefused(String text) throws IOException {
        Files.writeString(file, text);
        assertThatIOException().isThrownBy(() -> Import.of(Map.of("a", file))).withMessageContaining("a.conf line ");
    }

    private static String mutated(Random random) {
        List<String> lines = new ArrayList<>(LINES);
        for (int left = random.nextInt(3); left > 0; left--) {
            String line = LINES.get(random.nextInt(LINES.size()));
            lines.add(random.nextInt(lines.size()), line.endsWith("{") ? line + "\n}" : line);
        }
        StringBuilder text = new StringBuilder(String.join("\n", lines));
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            int at = random.nextInt(text.length());
            text.replace(at, at + random.nextInt(3), PIECES.get(random.nextInt(PIECES.size())));
        }
        return text.toString();
    }
}
