package dev.quorumvip.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code bin/quorumvip} as installed, with a JVM that only says how it was called. */
@SuppressWarnings("NullAway.Init") // the fields are set before each test
class LauncherTest {
    private static final Instant BUILT = Instant.parse("2026-01-01T10:00:00Z");

    @TempDir
    Path installed;

    private Path launcher;
    private Path jar;
    private Path cache;

    @BeforeEach
    void install() throws IOException {
        Path java = write("jvm/bin/java", "#!/bin/sh\necho \"$@\"\n");
        write("jvm/release", "JAVA_VERSION=\"25.0.1\"\n");
        launcher = installed.resolve("bin/quorumvip");
        Files.createDirectories(launcher.getParent());
        Files.copy(Path.of("..", "bin", "quorumvip"), launcher);
        Files.createDirectories(installed.resolve("bin/lib"));
        Files.copy(Path.of("..", "bin", "lib", "find-java.sh"), installed.resolve("bin/lib/find-java.sh"));
        assertThat(java.toFile().setExecutable(true) && launcher.toFile().setExecutable(true))
                .isTrue();
        jar = write("lib/cli-0.9.0.jar", "");
        write("lib/other.jar", "");
        cache = write("lib/quorumvip.aot", "");
    }

    @Test
    void usesTheCacheThatWasMadeOfTheJars() throws IOException {
        Files.setLastModifiedTime(cache, FileTime.from(BUILT.plusSeconds(60)));
        assertThat(call()).contains("-XX:AOTCache=" + cache);
    }

    @Test
    void givesTheElectorAndTheCommandsTheirOwnCaches() throws IOException {
        Path elector = write("lib/elector.aot", "");
        Path commands = write("lib/commands.aot", "");
        for (Path made : List.of(cache, elector, commands)) {
            Files.setLastModifiedTime(made, FileTime.from(BUILT.plusSeconds(60)));
        }
        assertThat(call("elect")).contains("-XX:AOTCache=" + elector);
        assertThat(call("status")).contains("-XX:AOTCache=" + commands);
        assertThat(call("start")).contains("-XX:AOTCache=" + cache);
        Files.delete(elector);
        assertThat(call("elect")).as("with caches of an earlier build").contains("-XX:AOTCache=" + cache);
    }

    @ParameterizedTest
    @CsvSource({"start, agent.jvm", "elect, elector.jvm", "status, short-lived.jvm"})
    void addsOneFileOfJvmOptionsToTheCommonOnes(String command, String file) {
        assertThat(call(command).split(" "))
                .filteredOn(word -> word.startsWith("@"))
                .containsExactly("@" + installed.resolve("etc/command.jvm"), "@" + installed.resolve("etc/" + file));
    }

    @Test
    void doesNotUseACacheThatIsOlderThanAJar() throws IOException {
        Files.setLastModifiedTime(cache, FileTime.from(BUILT.plusSeconds(60)));
        Files.setLastModifiedTime(jar, FileTime.from(BUILT.plusSeconds(61)));
        assertThat(call()).doesNotContain("AOTCache").contains("QuorumVip --version");
    }

    @Test
    void needsNoCache() throws IOException {
        Files.delete(cache);
        assertThat(call()).doesNotContain("AOTCache").contains("QuorumVip --version");
    }

    @Test
    void startsTheNewestBuildAloneWhereAnotherVersionWasBefore() throws IOException {
        write("lib/agent-api-0.9.0.jar", "");
        write("lib/agent-0.9.0.jar", "");
        Path agent = write("lib/agent-0.10.0.jar", "");
        Path newest = write("lib/cli-0.10.0.jar", "");
        Path client = write("lib/agent-api-0.10.0.jar", "");
        Files.setLastModifiedTime(newest, FileTime.from(BUILT.plusSeconds(1)));
        assertThat(call())
                .contains("-cp " + newest + ":" + agent + ":" + client + ":" + installed.resolve("lib/other.jar") + " ")
                .doesNotContain("0.9.0");
    }

    @Test
    void takesTheRuntimeOfAPackageAndOnlyTheJarsThatItLists() throws IOException {
        Path own = write("jre/bin/java", "#!/bin/sh\necho packaged \"$@\"\n");
        assertThat(own.toFile().setExecutable(true)).isTrue();
        write("etc/classpath", "cli-0.9.0.jar\nother.jar\n");
        write("lib/cli-0.1.0-SNAPSHOT.jar", "");
        assertThat(call())
                .startsWith("packaged @" + installed.resolve("etc/command.jvm") + " ")
                .contains("-XX:AOTCache=" + cache, "-cp " + jar + ":" + installed.resolve("lib/other.jar") + " ");
    }

    @ParameterizedTest
    @CsvSource({
        "LANG=,                  C.UTF-8",
        "LC_ALL=POSIX,           C.UTF-8",
        "LANG=xx_XX.UTF-8,       C.UTF-8",
        "LC_ALL=de_DE.ISO-8859-1, de_DE.ISO-8859-1"
    })
    void javaHasUtf8UnlessAnotherCharacterSetIsNamed(String given, String locale) throws IOException {
        assumeTrue(Files.isDirectory(Path.of("/usr/lib/locale/C.utf8")), "this machine lacks the locale C.UTF-8");
        Path java = write("jre/bin/java", "#!/bin/sh\necho \"locale $LC_ALL\"\n");
        write("etc/classpath", "");
        assertThat(java.toFile().setExecutable(true)).isTrue();

        assertThat(Programs.run("env", "-i", given, launcher.toString(), "status"))
                .contains("locale " + locale);
    }

    @Test
    void saysWhatToDoWhenItWasCopiedAlone() {
        Path copy = installed.resolve("usr/local/bin/quorumvip");
        Programs.run("install", "-Dm755", launcher.toString(), copy.toString());
        Programs.Outcome outcome = Programs.attempt(List.of(copy.toString(), "start"), Duration.ofSeconds(10));
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.output())
                .contains("is a copy of the launcher alone")
                .contains("ln -sf /opt/quorumvip/bin/quorumvip " + copy);
    }

    private String call() {
        return call("--version");
    }

    private String call(String word) {
        Programs.Outcome outcome = Programs.attempt(
                List.of("env", "JAVA_HOME=" + installed.resolve("jvm"), launcher.toString(), word),
                Duration.ofSeconds(10));
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        return outcome.output();
    }

    private Path write(String name, String text) throws IOException {
        Path file = installed.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setLastModifiedTime(file, FileTime.from(BUILT));
        return file;
    }
}
