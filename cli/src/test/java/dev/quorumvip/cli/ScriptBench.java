package dev.quorumvip.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Runs the package's scripts with all their paths moved below a directory. They find only the programs listed here, and each call
 * of one is a step.
 */
public final class ScriptBench implements CommandBench {
    private static final Path SCRIPTS = Path.of("../packaging/scripts");

    /** Every program begins so. It refuses a path that was not moved. */
    private static final String STEP = """
            #!/bin/sh
            echo >> "$WORK/steps"
            [ "$(/usr/bin/wc -l < "$WORK/steps")" != "$LAST_STEP" ] || { kill -9 "$SCRIPT"; exit 1; }
            for word; do case $word in "$ROOT"/*) ;; /*) exit 99 ;; esac; done
            """;

    private static final List<String> REAL = List.of("rm", "rmdir", "mkdir", "install", "cmp", "grep");

    private static final Map<String, String> PRETENDED = Map.of(
            "systemctl", """
                    case "$*" in
                        is-active*) [ -e "$ROOT/active/$2" ] && echo active ;;
                        start*) : > "$ROOT/active/$2" ;;
                        stop*) /bin/rm -f "$ROOT/active/$2" ;;
                        *disable*) /bin/rm -f "$ROOT"/active/* ;;
                    esac""",
            "stat", "for last; do :; done; [ -e \"$last\" ] && /bin/cat \"$WORK/owner\"",
            "getent", "[ -e \"$ROOT/user\" ]",
            "useradd", ": > \"$ROOT/user\"",
            "userdel", "/bin/rm \"$ROOT/user\"",
            "nsenter", "/bin/rm -f \"$ROOT/fence\"");

    private final Path work;
    private final Path root;

    /** The package is installed, and its service runs as a member. */
    public ScriptBench(Path work) {
        this.work = work;
        this.root = work.resolve("root");
        REAL.forEach(name -> program(name, "PATH=/usr/bin:/bin exec " + name + " \"$@\""));
        PRETENDED.forEach(this::program);
        write(work.resolve("owner"), "quorumvip");
        for (String file : List.of(
                "user",
                "fence",
                "active/quorumvip",
                "run/systemd/system/booted",
                "etc/quorumvip/quorumvip.yaml",
                "etc/quorumvip/cluster.secret",
                "var/lib/quorumvip/identity")) {
            write(root.resolve(file), file);
        }
    }

    public ScriptBench with(String file) {
        return with(file, file);
    }

    public ScriptBench with(String file, String text) {
        write(root.resolve(file), text);
        return this;
    }

    public boolean has(String file) {
        return Files.exists(root.resolve(file));
    }

    private void program(String name, String text) {
        Path file = work.resolve("bin").resolve(name);
        write(file, STEP + text + "\n");
        if (!file.toFile().setExecutable(true)) {
            throw new IllegalStateException(file + " cannot be made executable");
        }
    }

    private static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param line scripts with their arguments, joined by {@code &&} as the package manager runs them */
    @Override
    public Result attempt(String line) throws IOException, InterruptedException {
        return run(line, 0);
    }

    private Result run(String line, int lastStep) throws IOException, InterruptedException {
        write(work.resolve("steps"), "");
        Path output = work.resolve("output");
        for (String call : line.split(" && ", -1)) {
            String[] words = call.split(" ", -1);
            write(
                    work.resolve("script"),
                    Files.readString(SCRIPTS.resolve(words[0]))
                            .replaceAll("/(etc|var|run|opt|proc|usr)/", root + "$0"));
            ProcessBuilder shell = new ProcessBuilder(
                            "/bin/sh", "-c", "SCRIPT=$$ exec /bin/sh \"$WORK/script\" \"$0\"", words[1])
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            shell.environment()
                    .putAll(Map.of(
                            "PATH", work.resolve("bin").toString(),
                            "WORK", work.toString(),
                            "ROOT", root.toString(),
                            "LAST_STEP", String.valueOf(lastStep)));
            Process process = shell.start();
            if (!process.waitFor(1, TimeUnit.MINUTES)) {
                process.destroyForcibly();
                throw new AssertionError(call + " does not end");
            } else if (process.exitValue() != 0) {
                return new Result(false, Files.readString(output));
            }
        }
        return new Result(true, Files.readString(output));
    }

    @Override
    public Ending interrupt(String line, int step) throws IOException, InterruptedException {
        var unused = run(line, step);
        return Ending.of(Files.readAllLines(work.resolve("steps")).size() >= step);
    }

    @Override
    public Object state() throws IOException {
        return CommandBench.files(root);
    }

    @Override
    public void close() {}
}
