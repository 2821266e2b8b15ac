package dev.quorumvip.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files that {@code bin/package} and {@code bin/image} write for the jars under test; see {@code bin/lib/shipped}. */
public final class Shipped {
    /** The build may have to fetch Debian's JDK first. */
    public static final int LIMIT_MINUTES = 20;

    private static @Nullable Path directory;

    private Shipped() {}

    /** The directory with the .deb, the .rpm and the .tar.gz file. {@code -Dpackages.directory} names one that is already built. */
    static synchronized Path packages() {
        if (directory == null) {
            String given = System.getProperty("packages.directory");
            directory = Path.of(given != null ? given : build().lines().toList().getLast());
        }
        return directory;
    }

    public static Path image() {
        return packages().resolve("image.tar");
    }

    /** Builds the image a second time, in another directory. {@code bin/test --all} also compiles its jars again. */
    public static void buildImageAgain(Path file) {
        if (Boolean.getBoolean("image.fromSource")) {
            build("--image", file.toString(), "--from-source");
        } else {
            build("--image", file.toString());
        }
    }

    /** Builds the .deb for an architecture that need not be this machine's. */
    public static void buildDeb(String arch, Path file) {
        build("--deb", arch, file.toString());
    }

    /** What {@code --version} prints after the program's name: the version, and the commit if git knows it. */
    public static String buildId() {
        return Programs.run("bash", "-c", "source \"$0\" && build_id", script("toolchain.sh"))
                .strip();
    }

    /** The N of the glibc 2.N that the .deb depends on. */
    static int glibcMinor() {
        String depends = Programs.run(
                "sh", "-c", "dpkg-deb --field \"$0\"/*.deb Depends", packages().toString());
        Matcher glibc = Pattern.compile("libc6 \\(>= 2\\.([0-9]+)").matcher(depends);
        assertThat(glibc.find()).as(depends).isTrue();
        return Integer.parseInt(glibc.group(1));
    }

    /** The path of a script in {@code bin/lib}. */
    public static String script(String name) {
        return Launcher.path().resolveSibling("lib").resolve(name).toString();
    }

    private static String build(String... options) {
        List<String> command =
                Stream.concat(Stream.of(script("shipped")), Stream.of(options)).toList();
        Programs.Outcome outcome = Programs.attempt(command, Duration.ofMinutes(LIMIT_MINUTES));
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        return outcome.output();
    }
}
