package dev.quorumvip.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The .deb and .rpm files that a plain bin/package writes, through their lives: installed, upgraded, removed
 * and purged. On a copy (overlayfs) of Debian 13, without services and network: a package with Debian's runtime needs that
 * release's C library.
 */
@Tag("thorough")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PackageIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    /**
     * What it mounts goes with its namespace. {@code $1} is a directory to work in, {@code $2} what to run in the copy,
     * {@code $3} the packages, {@code $4} the files to copy.
     */
    private static final String IN_COPY = """
            set -e
            mkdir -p "$1/changes" "$1/work" "$1/root"
            mount -t overlay overlay -o "lowerdir=$4,upperdir=$1/changes,workdir=$1/work" "$1/root"
            mount -t proc proc "$1/root/proc"
            mount -t tmpfs run "$1/root/run"
            mkdir -p "$1/root/dist"
            mount --bind "$3" "$1/root/dist"
            exec chroot "$1/root" env --unset=JAVA_OPTS DEBIAN_FRONTEND=noninteractive sh -c "$2"
            """;

    private final Path directory;
    private final Path dist;
    private final Path debian = DebianRoot.of("trixie");

    PackageIT(@TempDir Path directory) {
        this.directory = directory;
        this.dist = Shipped.packages();
    }

    @Test
    @Order(1)
    void bringsAllThatTheAgentNeeds() {
        assertThat(inCopy("dpkg --install /dist/*.deb && env -i PATH=/usr/bin:/bin quorumvip --version"))
                .contains("quorumvip init ADDRESS/PREFIX", "\nquorumvip " + Shipped.buildId() + "\n");
        assertThat(inCopy("getent passwd quorumvip && ls /etc/quorumvip/*"))
                .contains("/var/lib/quorumvip", "/etc/quorumvip/quorumvip.yaml");
        assertThat(inCopy("bash -c '. /usr/share/bash-completion/completions/quorumvip && complete -p quorumvip'"))
                .contains("_complete_quorumvip");
    }

    /** JNA may not unpack its native library here, as where the temporary directory is full or read-only. */
    @Test
    @Order(2)
    void findsItsNativeLibrary() {
        assertThat(inCopy("JAVA_OPTS='-Djna.nounpack=true -Djna.debug_load.jna=true' quorumvip clear"))
                .containsPattern("Found jnidispatch at /opt/quorumvip/lib/");
    }

    @Test
    @Order(2)
    void keepsAChangedConfigurationWhenItIsUpgraded() {
        assertThat(inCopy("echo log-level: debug >> /etc/quorumvip/quorumvip.yaml && dpkg --install /dist/*.deb"
                        + " && tail -n 1 /etc/quorumvip/quorumvip.yaml"))
                .contains("log-level: debug");
    }

    @Test
    @Order(3)
    void leavesConfigurationAndDataWhenItIsRemovedAndNothingWhenItIsPurged() {
        inCopy(
                "install -d -o quorumvip /var/lib/quorumvip && dpkg --remove quorumvip && test -e /etc/quorumvip/quorumvip.yaml -a -d /var/lib/quorumvip");
        inCopy("dpkg --purge quorumvip");
        assertThat(inCopy("ls -d /opt/quorumvip /etc/quorumvip /var/lib/quorumvip /usr/bin/quorumvip"
                        + " /usr/lib/systemd/system/quorumvip* 2> /dev/null; getent passwd quorumvip; true"))
                .isBlank();
    }

    @Test
    @Order(4)
    void aPurgeKeepsTheFilesOfAPod() {
        assertThat(inCopy("install -d -o 65532 /var/lib/quorumvip && touch /var/lib/quorumvip/identity"
                        + " && dpkg --install /dist/*.deb && dpkg --purge quorumvip && test ! -e /etc/quorumvip"))
                .contains("keeping /var/lib/quorumvip");
        inCopy(
                "dpkg --install /dist/*.deb && echo iface: eth0 > /etc/quorumvip/quorumvip.yaml && dpkg --purge quorumvip"
                        + " && rm /var/lib/quorumvip/identity /etc/quorumvip/quorumvip.yaml && rmdir /var/lib/quorumvip /etc/quorumvip");
    }

    @Test
    @Order(5)
    void doesNotPutItsFilesIntoACheckout() {
        Programs.Outcome refused =
                attempt("mkdir -p /opt/quorumvip && touch /opt/quorumvip/pom.xml && dpkg --install /dist/*.deb");
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output()).contains("/opt/quorumvip is a checkout");
        assertThat(directory.resolve("changes/opt/quorumvip/bin")).doesNotExist();
    }

    /** By rpm itself: there are no other packages here that this one could find what it needs in. */
    @Test
    @Order(6)
    void theOtherFormatHasTheSameLife() {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/rpm")), "there is no rpm here");
        assertThat(inCopy("rm -rf /opt/quorumvip && rpm --query --requires --package /dist/*.rpm"
                        + " && rpm --install --nodeps /dist/*.rpm && env -i PATH=/usr/bin:/bin quorumvip --version"))
                .contains("libpcap.so.1", "quorumvip init ADDRESS/PREFIX", "\nquorumvip " + Shipped.buildId() + "\n");
        assertThat(inCopy("echo log-level: debug >> /etc/quorumvip/quorumvip.yaml"
                        + " && rpm --upgrade --nodeps --force /dist/*.rpm && tail -n 1 /etc/quorumvip/quorumvip.yaml"))
                .contains("log-level: debug");
        inCopy("rpm --erase quorumvip && test -e /etc/quorumvip/quorumvip.yaml && test ! -e /opt/quorumvip/bin");
    }

    @Test
    @Order(7)
    void refusesAJdkThatCannotLinkBeforeItBuilds(@TempDir Path jdk) throws IOException {
        Files.createSymbolicLink(Files.createDirectory(jdk.resolve("bin")).resolve("java"), Path.of("/bin/true"));
        String script = Launcher.path().resolveSibling("package").toString();
        Programs.Outcome refused = Programs.attempt(List.of(script, "--jdk", jdk.toString()), Duration.ofMinutes(1));
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output())
                .contains("--jdk: no runtime can be linked from " + jdk)
                .doesNotContain("building");
    }

    @ParameterizedTest
    @CsvSource({"amd64, x86-64, 62", "arm64, aarch64, 183"})
    void hasTheNativeLibraryOfItsArchitecture(String arch, String jnaArch, int elfMachine, @TempDir Path tree)
            throws IOException {
        String layOut = """
                source "$0/toolchain.sh"
                source "$0/program.sh"
                need_jdk
                lay_out_jars "$1" "$2" cli
                """;
        String scripts = Launcher.path().resolveSibling("lib").toString();
        Programs.Outcome outcome =
                Programs.attempt(List.of("bash", "-ec", layOut, scripts, arch, tree.toString()), LIMIT);
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();

        byte[] library = Files.readAllBytes(tree.resolve("opt/quorumvip/lib/libjnidispatch-" + jnaArch + ".so"));
        assertThat(Byte.toUnsignedInt(library[18])).as("e_machine of elf(5)").isEqualTo(elfMachine);
    }

    private String inCopy(String command) {
        Programs.Outcome outcome = attempt(command);
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        return outcome.output();
    }

    private Programs.Outcome attempt(String command) {
        return Programs.attempt(
                List.of(
                        "unshare",
                        "--mount",
                        "--net",
                        "--pid",
                        "--fork",
                        "sh",
                        "-c",
                        IN_COPY,
                        "-",
                        directory.toString(),
                        command,
                        dist.toString(),
                        debian.toString()),
                LIMIT);
    }
}
