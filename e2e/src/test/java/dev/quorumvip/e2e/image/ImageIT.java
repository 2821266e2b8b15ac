package dev.quorumvip.e2e.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.packaging.Shipped;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The image that bin/image writes. */
@Tag("thorough")
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ImageIT {
    /** On a busy machine. */
    private static final Duration START = Duration.ofMinutes(3);

    /** What an image may take on a node's disk; see ADR 20. */
    private static final long MOST_BYTES = 165L * 1024 * 1024;

    private static final String NAMESPACE = "qvimage";

    private final Path directory;
    private final UnpackedImage image;

    ImageIT(@TempDir Path directory) throws IOException {
        new NetworkNamespace(NAMESPACE).delete();
        this.directory = directory;
        image = UnpackedImage.of(Shipped.image(), directory);
    }

    @AfterEach
    void removeNamespace() {
        new NetworkNamespace(NAMESPACE).delete();
    }

    @Test
    @Timeout(value = Shipped.LIMIT_MINUTES, unit = TimeUnit.MINUTES)
    void sameInputGivesTheSameImage() throws IOException {
        Path again = directory.resolve("again.tar");
        Shipped.buildImageAgain(again);
        boolean same = Files.mismatch(Shipped.image(), again) < 0;
        assertThat(same).as(same ? "" : keepBoth(again)).isTrue();
    }

    /** Copies both images to where they outlive the test, and says which files differ. */
    private String keepBoth(Path again) throws IOException {
        Path kept = Files.createTempDirectory(Files.createDirectories(Path.of("target", "e2e")), "ImageIT-");
        Path one = UnpackedImage.of(Shipped.image(), kept.resolve("one")).root();
        Path two = UnpackedImage.of(again, kept.resolve("two")).root();
        List<String> diff =
                List.of("diff", "--brief", "--recursive", "--no-dereference", one.toString(), two.toString());
        return "the images in " + kept.toAbsolutePath() + "\n"
                + Programs.attempt(diff, START).output();
    }

    @Test
    void isNoLargerThanItMayBe() throws IOException {
        long bytes = 0;
        for (Path file : image.files()) {
            bytes += Files.size(image.root().resolve(file));
        }
        assertThat(bytes).isLessThan(MOST_BYTES);
    }

    @Test
    void eachProgramHasOnlyItsOwnJars() throws IOException {
        List<Path> ofAgent = classPath("quorumvip");
        List<Path> ofOperator = classPath("quorumvip-operator");
        assertThat(ofAgent).noneMatch(jar -> jar.toString().contains("kubernetes-"));
        assertThat(ofOperator).noneMatch(jar -> jar.toString().contains("ratis-"));
        assertThat(Stream.concat(ofAgent.stream(), ofOperator.stream()))
                .hasSameElementsAs(image.files().stream()
                        .filter(file -> file.startsWith("opt/quorumvip/lib"))
                        .filter(file -> !file.toString().contains("/libjnidispatch-"))
                        .toList());
    }

    private List<Path> classPath(String program) throws IOException {
        Path file = Path.of("opt/quorumvip/bin", program);
        try (JarFile launcher = new JarFile(image.root().resolve(file).toFile())) {
            String jars = launcher.getManifest().getMainAttributes().getValue("Class-Path");
            return Stream.of(jars.strip().split(" +"))
                    .map(jar -> file.resolveSibling(jar).normalize())
                    .toList();
        }
    }

    @Test
    void runsAsAUserThatIsNotRoot() {
        assertThat(image.config().get("config").get("User").asText()).isEqualTo("65532:65532");
    }

    @Test
    void hasNoShellAndNoProgramThatMakesAnybodyRoot() throws IOException {
        assertThat(image.files().stream().map(file -> file.getFileName().toString()))
                .doesNotContain("sh", "bash", "dash", "busybox", "apt", "dpkg", "su", "mount");
        assertThat(Programs.run("find", image.root().toString(), "-perm", "/6000", "-type", "f"))
                .isEmpty();
    }

    @Test
    void oneProgramGivesTheNetworksCapabilitiesAndNoOther() {
        assertThat(Programs.run(
                                "getfattr",
                                "--absolute-names",
                                "-R",
                                "-P",
                                "-e",
                                "hex",
                                "-m",
                                "security",
                                "-d",
                                image.root().toString())
                        .lines()
                        .filter(line -> !line.isBlank())
                        .map(line -> line.replaceFirst("# file: .*/root/", "")))
                // struct vfs_cap_data, revision 2: permitted are 12 and 13, CAP_NET_ADMIN and CAP_NET_RAW.
                .containsExactly(
                        "opt/quorumvip/bin/setpriv", "security.capability=0x0000000200300000000000000000000000000000");
    }

    @Test
    void othersMayReadAllAndWriteNothing() throws IOException {
        for (Path file : image.files()) {
            assertThat(Files.getPosixFilePermissions(image.root().resolve(file)))
                    .as(file.toString())
                    .contains(PosixFilePermission.OTHERS_READ)
                    .doesNotContain(PosixFilePermission.OTHERS_WRITE, PosixFilePermission.GROUP_WRITE);
        }
    }

    @Test
    void tellsItsPartsToScanners() throws IOException {
        assertThat(Files.readString(image.root().resolve("opt/quorumvip/sbom.cdx.json")))
                .contains("pkg:maven/org.apache.ratis/ratis-server@", "pkg:deb/debian/libpcap0.8t64@", "openjdk-25");
        assertThat(image.root().resolve("var/lib/dpkg/status.d/libc6")).exists();
    }

    @Test
    void tellsItsVersion() throws IOException {
        Programs.Outcome outcome = Programs.attempt(
                image.command(UnpackedImage.AGENT_RIGHTS, dataDirectory("version"), "--version"), START);
        assertThat(outcome.output()).isEqualTo("quorumvip " + Shipped.buildId() + "\n");
        assertThat(outcome.exitCode()).isZero();
    }

    @Test
    void keepsTextOutsideAscii() throws IOException {
        Programs.Outcome outcome =
                Programs.attempt(image.command(UnpackedImage.AGENT_RIGHTS, dataDirectory("text"), "--größe"), START);
        assertThat(outcome.output()).contains("--größe");
    }

    @Test
    void withoutTheCapabilitiesItSaysWhatIsMissing() throws IOException {
        Programs.Outcome outcome = Programs.attempt(image.command("-all", dataDirectory("none"), "--version"), START);
        assertThat(outcome.exitCode()).isNotZero();
        assertThat(outcome.output()).contains("setpriv", "cap");
    }

    @Test
    void agentServesAnAddressWithTheRightsOfAContainer() throws IOException {
        serve(dataDirectory("agent"), List.of());
    }

    @Test
    void mostClassesOfAnAgentComeFromTheArchive() throws IOException {
        Path data = dataDirectory("classes");
        serve(data, List.of("env", "_JAVA_OPTIONS=-Xlog:class+load:file=/var/lib/quorumvip/classes.log"));
        assertFewClassesCameFromFiles(Files.readAllLines(data.resolve("classes.log")));
    }

    /** @param prefix of the agent's command line */
    private void serve(Path data, List<String> prefix) throws IOException {
        NetworkNamespace namespace = NetworkNamespace.create(NAMESPACE);
        namespace.ip("link", "add", "eth0", "type", "veth", "peer", "name", "wire");
        namespace.ip("addr", "add", "192.0.2.11/24", "dev", "eth0");
        namespace.ip("link", "set", "eth0", "up");
        namespace.ip("link", "set", "wire", "up");
        List<String> start = new ArrayList<>(prefix);
        start.addAll(List.of(
                "quorumvip",
                "start",
                "--node-name=a",
                "--iface=eth0",
                "--bind-cluster=192.0.2.11:8800",
                "--bind-http=127.0.0.1:9900"));
        Process agent =
                namespace.start(image.command(UnpackedImage.AGENT_RIGHTS, data, start), directory.resolve("agent.log"));
        try {
            await().atMost(START).until(() -> http(namespace, "/readyz").succeeded());
            assertThat(capabilities(agent.pid())).containsOnly("0000000000003000");
            // The first write may time out in an agent that has just started.
            await().atMost(START)
                    .until(() -> http(namespace, "/v1/vips/web", "-X", "PUT", "-d", "{\"address\":\"192.0.2.5/24\"}")
                            .succeeded());
            await().atMost(START)
                    .until(() -> namespace.ip("addr", "show", "dev", "eth0").contains("192.0.2.5/32"));
        } finally {
            agent.destroy();
            Programs.awaitEnd(agent, START);
        }
        assertThat(namespace.ip("addr", "show", "dev", "eth0")).doesNotContain("192.0.2.5/32");
    }

    /** Each class that is not in the CDS archive costs memory, and time at the start. */
    private static void assertFewClassesCameFromFiles(List<String> loaded) {
        long shared = loaded.stream()
                .filter(line -> line.contains("source: shared objects file"))
                .count();
        long fromFiles = loaded.stream()
                .filter(line -> line.matches(".* source: (file|jrt):.*"))
                .count();
        assertThat(fromFiles)
                .as(
                        "classes from files, beside %d from the archive; bin/lib/image/list-classes brings it up to date",
                        shared)
                .isLessThan(shared / 10);
    }

    /** The image lacks some jars that the operator's libraries ask for. It must not need them to ask an API server. */
    @Test
    void operatorStartsWithoutAnyRights() throws IOException {
        NetworkNamespace namespace = NetworkNamespace.create(NAMESPACE);
        Path log = directory.resolve("operator.log");
        List<String> start =
                List.of("env", "KUBERNETES_MASTER=https://127.0.0.1:1", "quorumvip-operator", "--http-port=9900");
        Process operator = namespace.start(image.command("-all", dataDirectory("operator"), start), log);
        try {
            await().atMost(START)
                    .until(() -> !operator.isAlive() || Files.readString(log).contains("Connection refused"));
            await().atMost(START)
                    .until(() ->
                            !operator.isAlive() || http(namespace, "/metrics").succeeded());
            assertThat(operator.isAlive()).as(Files.readString(log)).isTrue();
        } finally {
            operator.destroy();
            Programs.awaitEnd(operator, START);
        }
        assertThat(Files.readString(log)).contains("operator started").doesNotContain("NoClassDefFound", "[warning]");
    }

    private static Programs.Outcome http(NetworkNamespace namespace, String path, String... options) {
        List<String> command = new ArrayList<>(List.of("curl", "-sf", "-m", "5"));
        command.addAll(List.of(options));
        command.add("http://127.0.0.1:9900" + path);
        return namespace.attempt(command, START);
    }

    /** Inheritable, permitted, effective, bounding and ambient ones, as {@code /proc/PID/status} shows them. */
    private static List<String> capabilities(long pid) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                .filter(line -> line.startsWith("Cap"))
                .map(line -> line.substring(line.indexOf('\t') + 1))
                .toList();
    }

    /** Of the image's user, as the node's own is. */
    private Path dataDirectory(String name) throws IOException {
        Path data = Files.createDirectories(directory.resolve("data-" + name));
        Programs.run("chown", "65532:65532", data.toString());
        return data;
    }
}
