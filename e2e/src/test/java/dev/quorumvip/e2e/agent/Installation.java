package dev.quorumvip.e2e.agent;

import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A copy of the program that any user can read, wherever the checkout is; and what starts it as one without rights. */
public final class Installation implements AutoCloseable {
    /** Nobody's number, as user and as group. */
    private static final String NOBODY = "65534";

    private static final String PROGRAM =
            "bin/quorumvip bin/lib/find-java.sh packaging/*.jvm cli/target/cli-*.jar cli/target/lib";

    private final Path directory;

    private Installation(Path directory) {
        this.directory = directory;
    }

    public static Installation create() {
        try {
            Path directory = Files.createTempDirectory("quorumvip-installed-");
            Path home = Launcher.path().resolve("../..").normalize();
            // The JVM uses the ahead-of-time caches only if the jars keep their relative paths and modification times.
            Programs.run(
                    "sh",
                    "-c",
                    "cd \"$0\" && cp -a --parents " + PROGRAM + " \"$1\"",
                    home.toString(),
                    directory.toString());
            Programs.run("chmod", "-R", "go+rX", directory.toString());
            return new Installation(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Where there is room for more. */
    public Path directory() {
        return directory;
    }

    public Path launcher() {
        return directory.resolve("bin/quorumvip");
    }

    /** Gives a file or directory, with all that is in it, to the user without rights alone. */
    public static void giveAway(Path path) {
        Programs.run("chown", "-R", NOBODY + ":" + NOBODY, path.toString());
        Programs.run("chmod", "-R", "go-rwx", path.toString());
    }

    /**
     * What a command begins with that is to run without rights, as systemd would have it.
     *
     * @param capabilities that it has all the same, such as {@code net_raw}
     */
    public static List<String> withoutRights(List<String> capabilities) {
        StringBuilder all = new StringBuilder("-all");
        capabilities.forEach(name -> all.append(",+").append(name));
        return List.of(
                "setpriv",
                "--reuid=" + NOBODY,
                "--regid=" + NOBODY,
                "--clear-groups",
                "--no-new-privs",
                "--bounding-set=" + all,
                "--inh-caps=" + all,
                "--ambient-caps=" + all);
    }

    @Override
    public void close() {
        Programs.run("rm", "-rf", directory.toString());
    }
}
