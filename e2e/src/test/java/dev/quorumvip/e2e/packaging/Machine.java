package dev.quorumvip.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A machine on the test network with files of its own, a copy of others (overlayfs), and systemd as its first process (systemd-nspawn).
 * Closing it is a power cut; its files are there for the next start.
 */
final class Machine implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /**
     * {@code $1} is a directory to work in, {@code $2} the files to begin with, {@code $3} its name, {@code $4} its network, {@code $5}
     * what it finds under /dist. Services that others have enabled do not start there.
     */
    private static final String BOOT = """
            set -e
            root="$1/root"
            mkdir -p "$1/changes" "$1/work" "$root"
            mount -t overlay overlay -o "lowerdir=$2,upperdir=$1/changes,workdir=$1/work" "$root"
            if [ ! -e "$1/begun" ]; then
                rm -rf "$root"/etc/systemd/system/*.wants
                ln -sf /lib/systemd/system/multi-user.target "$root/etc/systemd/system/default.target"
                tr -d - < /proc/sys/kernel/random/uuid > "$root/etc/machine-id"
                echo "$3" > "$root/etc/hostname"
                : > "$1/begun"
            fi
            # Machines in one control group would count, and kill, the processes of each other's services.
            group="$(findmnt --noheadings --first-only --types cgroup2 --output TARGET)$(sed -n 's/^0:://p' /proc/self/cgroup)/$4"
            mkdir -p "$group"
            echo "$group" > "$1/cgroup"
            echo $$ > "$group/cgroup.procs"
            # Newer systemds take no other hierarchy of control groups.
            SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1 exec systemd-nspawn --quiet --boot --register=no --keep-unit --capability=CAP_NET_ADMIN --directory="$root" --machine="$3" --hostname="$3" \\
                --network-namespace-path="/run/netns/$4" --bind-ro="$5:/dist" --resolv-conf=off --timezone=off
            """;

    private final Node node;
    private final Path files;
    private final Path dist;
    private final Path directory;
    private final PackageFormat format;
    private volatile Optional<Process> running = Optional.empty();

    /**
     * @param files to begin with, which stay as they are
     * @param dist what it finds under /dist
     * @param directory for its own
     * @param format of its packages
     */
    Machine(Node node, Path files, Path dist, Path directory, PackageFormat format) {
        this.node = node;
        this.files = files;
        this.dist = dist;
        this.directory = directory;
        this.format = format;
    }

    Node node() {
        return node;
    }

    /** Returns when its services have started. */
    void start() throws IOException, InterruptedException {
        Process nspawn = new ProcessBuilder(
                        "unshare",
                        "--mount",
                        "sh",
                        "-c",
                        BOOT,
                        "-",
                        directory.toString(),
                        files.toString(),
                        node.name(),
                        node.namespace().name(),
                        dist.toString())
                .redirectErrorStream(true)
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(directory.resolve("console.log").toFile())
                .start();
        running = Optional.of(nspawn);
        long begun = System.nanoTime();
        while (!attempt("systemctl is-system-running | grep -E 'running|degraded'")
                .succeeded()) {
            assertThat(nspawn.isAlive() && System.nanoTime() - begun < LIMIT.toNanos())
                    .as("%s starts; see %s", node, directory.resolve("console.log"))
                    .isTrue();
            Thread.sleep(200);
        }
    }

    void install() {
        run("cd /dist && " + format.install());
    }

    void upgrade() {
        run("cd /dist && " + format.upgrade());
    }

    void remove() {
        run("cd /dist && " + format.remove());
    }

    void purge() {
        run(format.purge());
    }

    PackageFormat format() {
        return format;
    }

    /** Copies the files of a directory here into /root there. */
    void receive(Path source) {
        Programs.run("cp", "--recursive", source + "/.", "/proc/" + firstProcess() + "/root/root/");
    }

    /** The id that its systemd has here. */
    long firstProcess() {
        return running.orElseThrow().children().findFirst().orElseThrow().pid();
    }

    /** Its processes that run one of these programs, as seen from outside. */
    List<ProcessHandle> processes(Set<String> programs) {
        return running.stream()
                .flatMap(Process::descendants)
                .filter(each -> each.info()
                        .command()
                        .filter(path -> programs.contains(path.substring(path.lastIndexOf('/') + 1)))
                        .isPresent())
                .toList();
    }

    /** What a command line prints there, which has to succeed. */
    String run(String commandLine) {
        Programs.Outcome outcome = attempt(commandLine);
        assertThat(outcome.exitCode())
                .as("%s: %s: %s", node, commandLine, outcome.output())
                .isZero();
        return outcome.output();
    }

    Programs.Outcome attempt(String commandLine) {
        Optional<ProcessHandle> first =
                running.flatMap(process -> process.toHandle().children().findFirst());
        return first.isEmpty()
                ? new Programs.Outcome(List.of(commandLine), 1, "it does not run")
                : Programs.attempt(
                        List.of(
                                "nsenter",
                                "--target",
                                String.valueOf(first.get().pid()),
                                "--all",
                                "env",
                                "--ignore-environment",
                                "PATH=/usr/sbin:/usr/bin:/sbin:/bin",
                                "HOME=/root",
                                "DEBIAN_FRONTEND=noninteractive",
                                "sh",
                                "-c",
                                commandLine),
                        LIMIT);
    }

    @Override
    public void close() {
        running.ifPresent(process -> {
            List<ProcessHandle> inside = process.descendants().toList();
            process.toHandle().children().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            Programs.awaitEnd(process, LIMIT);
            // They use the machine's files and ports until they have ended. One that nobody reaps has no command.
            Cluster.await(
                    Cluster.PATIENCE,
                    () -> inside.stream().allMatch(each -> each.info().command().isEmpty()));
            Cluster.await(Cluster.PATIENCE, this::removeControlGroup);
        });
        running = Optional.empty();
    }

    /** False while a process is still exiting. */
    private boolean removeControlGroup() {
        String remove = "! read -r group < \"$0\" || [ ! -e \"$group\" ] || find \"$group\" -depth -type d -delete";
        return Programs.attempt(
                        List.of("sh", "-c", remove, directory.resolve("cgroup").toString()), LIMIT)
                .succeeded();
    }
}
