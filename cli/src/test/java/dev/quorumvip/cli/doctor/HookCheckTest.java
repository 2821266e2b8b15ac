package dev.quorumvip.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.cli.doctor.CheckOutcome.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HookCheckTest {
    private final Path scripts;
    private final Path program;
    private final Path dataDir;

    HookCheckTest(@TempDir Path temp) throws IOException {
        mode(temp, "rwxr-xr-x");
        scripts = Files.createDirectory(temp.toRealPath().resolve("scripts"));
        program = scripts.resolve("promote");
        dataDir = Files.createDirectory(temp.resolve("data"));
    }

    @BeforeEach
    void everybodyMayRunIt() throws IOException {
        Files.writeString(program, "#!/bin/sh");
        mode(scripts, "rwxr-xr-x");
        mode(program, "rwxr-xr-x");
    }

    @Test
    void aProgramHasToBeThereAndExecutable() throws IOException {
        assertThat(check(Optional.empty()).toString()).contains("INFO", "is executable", "Not checked");
        assertThat(check(Optional.of(dataDir.resolve("not-yet"))).level()).isEqualTo(Level.INFO);
        mode(program, "rw-r--r--");
        assertThat(check(Optional.empty()))
                .isEqualTo(CheckOutcome.fail("hook of web", program + " cannot be executed", "chmod a+rx " + program));
        Files.delete(program);
        assertThat(check(Optional.empty()).detail()).isEqualTo(program + " does not exist");
    }

    @Test
    void theUserThatTheAgentRunsAsHasToReachIt() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can give a directory away");
        Files.setOwner(
                dataDir, dataDir.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        assertThat(check(Optional.of(dataDir)).level()).isEqualTo(Level.OK);
        mode(scripts, "rwx------");
        CheckOutcome kept = check(Optional.of(dataDir));
        assertThat(kept.level()).isEqualTo(Level.FAIL);
        assertThat(kept.detail()).endsWith("cannot be run by the agent's user, nobody: " + scripts + " denies access");
    }

    private CheckOutcome check(Optional<Path> agents) {
        return new HookCheck("web", program, agents).run();
    }

    private static void mode(Path path, String mode) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
    }
}
