package dev.quorumvip.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/test} compiles again what {@code bin/build} or {@code bin/demo} compiled without the checks, and no more. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class UncheckedClassesTest {
    private static final List<String> MODULES = List.of("agent", "operator");

    /** In Maven's place: compiles the module that is named last, if there is one. The pause lets file times differ. */
    private static final String PRELUDE = """
            set -euo pipefail
            source bin/lib/toolchain.sh
            compile() {
                sleep 0.05
                [[ ! -d ${!#} ]] || touch "${!#}/target/classes/Main.class"
                sleep 0.05
            }
            MAVEN=compile
            """;

    @TempDir
    Path root;

    @BeforeEach
    void checkedBuild() throws IOException {
        Path scripts = Files.createDirectories(root.resolve("bin/lib"));
        Files.copy(Path.of("../bin/lib/toolchain.sh"), scripts.resolve("toolchain.sh"));
        Files.createFile(root.resolve("pom.xml"));
        for (String module : MODULES) {
            Files.createDirectories(mainClass(module).getParent());
            Files.createFile(mainClass(module));
            Files.createFile(root.resolve(module).resolve("pom.xml"));
        }
    }

    @Test
    void aBuildThatCompiledNothingCostsNothing() {
        assertThat(keptAfter("quick_maven nothing")).isEqualTo(MODULES);
    }

    @Test
    void onlyTheModuleThatWasCompiledIsCompiledAgain() {
        assertThat(keptAfter("quick_maven agent")).containsExactly("operator");
    }

    @Test
    void aLaterBuildDoesNotHideWhatAnEarlierOneCompiled() {
        assertThat(keptAfter("quick_maven agent; quick_maven nothing")).containsExactly("operator");
    }

    @Test
    void whatTheTestRunCompiledStays() {
        assertThat(keptAfter("quick_maven nothing; check_what_was_not; maven agent; quick_maven nothing"))
                .isEqualTo(MODULES);
    }

    /** The modules whose classes a test run keeps after these builds. */
    private List<String> keptAfter(String builds) {
        Programs.run("env", "--chdir=" + root, "bash", "-c", PRELUDE + builds + "; check_what_was_not");
        return MODULES.stream().filter(each -> Files.exists(mainClass(each))).toList();
    }

    private Path mainClass(String module) {
        return root.resolve(module).resolve("target/classes/Main.class");
    }
}
