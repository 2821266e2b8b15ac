package dev.quorumvip.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.cli.QuorumVip;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * All that former releases offered is still there, so that programs, scripts, manifests and values made for them go on working;
 * and what came later is optional. The files in {@code released/} describe the previous release, which has all of those before it.
 * For a new release, {@code -Dquorumvip.released=write} updates them after this check.
 */
class ReleasedInterfacesTest {
    private static final String REQUIRED = "/required/";

    private final Interfaces now = new Interfaces(Path.of(".."));

    @Test
    void theRestContractOnlyGrows() throws IOException {
        expectGrowth("rest", now.rest());
    }

    @Test
    void theResourcesOfKubernetesOnlyGrow() throws IOException {
        expectGrowth("resources", now.resources());
    }

    @Test
    void theChartsValuesOnlyGrow() throws IOException {
        expectGrowth("values", now.values());
    }

    @Test
    void theCommandsOnlyGrow() throws IOException {
        expectGrowth("commands", Interfaces.commands(QuorumVip.commandLine()));
    }

    private static void expectGrowth(String name, SortedSet<String> lines) throws IOException {
        List<String> released = released(name);
        assertThat(released).hasSizeGreaterThan(100);
        SortedSet<String> gone = new TreeSet<>(released);
        gone.removeAll(lines);
        assertThat(gone).as("gone since the previous release").isEmpty();

        SortedSet<String> demanded = new TreeSet<>(lines);
        demanded.removeAll(released);
        demanded.removeIf(line -> !line.contains(REQUIRED)
                || !released.contains(line.substring(0, line.indexOf(REQUIRED)) + "/type object"));
        assertThat(demanded).as("required, and unknown to the previous release").isEmpty();

        if ("write".equals(System.getProperty("quorumvip.released"))) {
            Files.write(Path.of("src/test/resources/released", name + ".txt"), lines);
        }
    }

    private static List<String> released(String name) throws IOException {
        try (InputStream in = ReleasedInterfacesTest.class.getResourceAsStream("/released/" + name + ".txt")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }
}
