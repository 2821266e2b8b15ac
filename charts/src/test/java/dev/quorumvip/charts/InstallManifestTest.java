package dev.quorumvip.charts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class InstallManifestTest {
    static final Path DIRECTORY = Path.of("../deploy").toAbsolutePath();

    private static final String HEAD = """
            # Generated from charts/quorum-vip with its default values by InstallManifestTest. Change the chart instead.
            apiVersion: v1
            kind: Namespace
            metadata:
              name: quorum-vip
              labels:
                app.kubernetes.io/name: quorum-vip
                pod-security.kubernetes.io/enforce: privileged
            """;

    @Test
    void installYamlIsTheChartWithItsNamespace() throws IOException {
        // Helm does not manage these objects.
        String chart =
                Chart.template().replaceAll("(?m)^ *(helm.sh/chart: .*|app.kubernetes.io/managed-by: Helm)\n", "");
        String wanted = HEAD + chart.strip() + "\n";
        Files.writeString(Path.of("target/install.yaml"), wanted);

        assertThat(DIRECTORY.resolve("install.yaml"))
                .as("if the chart is right, run in the project's directory:  cp charts/target/install.yaml deploy/")
                .hasContent(wanted);
    }
}
