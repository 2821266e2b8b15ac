package dev.quorumvip.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What {@code bin/demo} and {@code bin/build} say while Maven runs. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BuildProgressTest {
    @Test
    void eachStepIsShownBeforeTheNextBegins() throws IOException {
        Process progress = new ProcessBuilder("bash", "-c", "source ../bin/lib/toolchain.sh && show_progress")
                .redirectErrorStream(true)
                .start();
        try (BufferedReader shown = progress.inputReader();
                Writer maven = progress.outputWriter()) {
            maven.append("[INFO] Building quorum-vip 0.1.0-SNAPSHOT      [1/6]\n")
                    .flush();
            assertThat(shown.readLine()).isEqualTo("   [1/6] parent");

            maven.append("[INFO] Downloaded from central: a.pom\n".repeat(50)).flush();
            assertThat(shown.readLine()).isEqualTo("   50 files fetched");

            maven.append("[INFO] Building quorum-vip agent API 0.1.0-SNAPSHOT [3/6]\n")
                    .flush();
            assertThat(shown.readLine()).isEqualTo("   [3/6] agent API");
        } finally {
            progress.destroy();
        }
    }
}
