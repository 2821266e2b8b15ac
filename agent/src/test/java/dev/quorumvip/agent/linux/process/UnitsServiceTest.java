package dev.quorumvip.agent.linux.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.serving.unit.UnitGroup;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** bin/quorumvip-units with its paths moved below a directory, and a pretended systemctl. UnitsIT has the real one. */
class UnitsServiceTest {
    private static final String MOUNT = "srv-my\\x2ddata.mount";
    private static final String INSTANCE = "postgresql@15-main.service";
    private static final String LIST = "db 3000 " + MOUNT + " " + INSTANCE;

    /** The files in 'answers' replace what it says of healthy, stopped units. */
    private static final String SYSTEMCTL = """
            #!/bin/sh
            printf '%s\\n' "$*" >> calls
            case "$*" in
                *RequiredBy*) cat answers/RequiredBy ;;
                *LoadState*) cat answers/LoadState || echo loaded ;;
                *DropInPaths*) for unit; do :; done; ls "$PWD/units/$unit.d/"* ;;
                is-active*) cat answers/is-active || echo inactive ;;
            esac 2> /dev/null
            exit 0
            """;

    private final Path root;

    UnitsServiceTest(@TempDir Path root) {
        this.root = root;
    }

    @BeforeEach
    void install() throws IOException {
        write(
                "bin/quorumvip-units",
                Files.readString(Path.of("../bin/quorumvip-units"))
                        .replace("/etc/systemd/system", root + "/units")
                        .replace("RUN=/run/quorumvip-units", "RUN=" + root + "/run")
                        .replace("-user root", "-user " + Files.getOwner(root).getName()));
        write("bin/quorumvip", "#!/bin/sh\ncat \"$2\"\n");
        write("bin/systemctl", SYSTEMCTL);
        write("bin/systemd-notify", "#!/bin/sh\n");
        write("etc/config", LIST + "\n");
        permit("etc", "rwxr-xr-x");
        Files.createDirectories(root.resolve("run/instance"));
    }

    @Test
    void guardsAndStopsMountsAndInstancesOfTemplates() throws Exception {
        assertThat(ask("prepare " + LIST)).isEqualTo("ok");

        assertThat(ask("check db")).isEqualTo("ok");
        for (String unit : List.of(MOUNT, INSTANCE)) {
            assertThat(root.resolve("units/" + unit + ".d/zz-quorumvip.conf"))
                    .content()
                    .contains("AssertPathExists=" + root + "/run/db.vip/held");
        }
        assertThat(Files.readAllLines(root.resolve("calls")))
                .containsSubsequence("--quiet stop -- " + INSTANCE, "--quiet stop -- " + MOUNT);
    }

    @ParameterizedTest
    @CsvSource({"etc/config, rw-rw-r--", "etc/config, rw-r--rw-", "etc, rwxrwxr-x"})
    void refusesAFileThatOthersCanChange(String file, String permissions) throws Exception {
        permit(file, permissions);

        assertRefused("prepare " + LIST, "writable by nobody else");
    }

    @Test
    void takesNoUnitFromTheAgent() throws Exception {
        assertRefused("prepare " + LIST + " ssh.service", "other 'services'");
    }

    @Test
    void refusesAMountThatTheBootNeeds() throws Exception {
        write("answers/RequiredBy", "local-fs.target\n");

        assertRefused("prepare " + LIST, "noauto");
    }

    @Test
    void namesAMissingUnitAndAnUnlistedVip() throws Exception {
        write("answers/LoadState", "not-found\n");
        assertThat(ask("prepare " + LIST)).isEqualTo("ok");

        assertThat(ask("check db")).isEqualTo("failed " + MOUNT + " is missing, masked or invalid");
        assertThat(ask("run web")).startsWith("failed ").endsWith("lists no units for this virtual IP");
    }

    /** The lease ended long ago, so there is only one attempt. */
    @ParameterizedTest
    @CsvSource({"inactive, stopped", "failed, stopped", "deactivating, ''", "'', ''"})
    void confirmsAStopOnlyIfSystemdDoes(String state, String answer) throws Exception {
        write("answers/is-active", state);
        write("run/instance/held", "0\n");
        write("run/instance/units", "-60000 " + INSTANCE + "\n");

        assertThat(run("finish", "")).isEqualTo(answer);
    }

    /** Without bash, the service ends before it has read the request. */
    @Test
    void theAgentExplainsAServiceThatDoesNotStart() throws Exception {
        Path socket = root.resolve("socket");
        try (ServerSocketChannel systemd = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
                SystemdUnits units = new SystemdUnits(
                        socket, Map.of("db", new UnitGroup(List.of(INSTANCE), UnitGroup.DEFAULT_STOP_TIME)), () -> 0)) {
            systemd.bind(UnixDomainSocketAddress.of(socket));
            var problem = units.check("db");
            try (SocketChannel service = systemd.accept()) {
                service.read(ByteBuffer.allocate(1));
            }

            assertThat(problem.get().orElseThrow()).contains("/bin/bash");
        }
    }

    private void assertRefused(String request, String reason) throws Exception {
        assertThat(ask(request)).startsWith("failed ").contains(reason);
        assertThat(root.resolve("units")).doesNotExist();
    }

    private String ask(String request) throws Exception {
        return run("serve", request + "\n");
    }

    private String run(String mode, String input) throws Exception {
        write("input", input);
        ProcessBuilder service = new ProcessBuilder("bash", root + "/bin/quorumvip-units", mode, root + "/run/instance")
                .directory(root.toFile())
                .redirectInput(root.resolve("input").toFile())
                .redirectErrorStream(true);
        service.environment().put("PATH", root + "/bin:/usr/bin:/bin");
        service.environment().put("QUORUMVIP_CONFIG", root + "/etc/config");
        return new String(service.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
        permit(file, "rwxr-xr-x");
    }

    private void permit(String file, String permissions) throws IOException {
        Files.setPosixFilePermissions(root.resolve(file), PosixFilePermissions.fromString(permissions));
    }
}
