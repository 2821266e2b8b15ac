package dev.quorumvip.cli.service;

import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.files.WholeFile;
import dev.quorumvip.files.WholeFile.Access;
import dev.quorumvip.tls.TlsFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Writes the service's configuration directory. From a command's first change to its end, the file {@code .unfinished} names the
 * command, so that it can be run again after an interruption.
 *
 * @param user who runs the agent, and owns the secret
 */
record ServiceFiles(Path directory, String user) {
    Path config() {
        return directory.resolve("quorumvip.yaml");
    }

    Path environment() {
        return directory.resolve("quorumvip.env");
    }

    Path secret() {
        return directory.resolve("cluster.secret");
    }

    TlsFiles witnessTls() {
        return WitnessCertificate.filesIn(directory);
    }

    private Path marker() {
        return directory.resolve(".unfinished");
    }

    /** The words of the command that was interrupted; empty if none was. */
    List<String> unfinished() throws IOException {
        return Files.exists(marker()) ? Files.readAllLines(marker()) : List.of();
    }

    void finish() throws IOException {
        if (Files.deleteIfExists(marker())) {
            WholeFile.sync(directory);
        }
    }

    /** @throws IOException if {@link #write} is bound to fail */
    void requireWritable(ServiceChange change) throws IOException {
        Path existing = directory;
        while (Files.notExists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!Files.isWritable(existing)) {
            throw new AccessDeniedException(existing.toString());
        }
        if (change.writesSecret() || change.certificate().isPresent()) {
            var unused = owner();
        }
        if (Files.notExists(config())) {
            var unused = group();
        }
    }

    /** The configuration may get credentials. */
    private void shareWithAgent(PosixFileAttributeView file) throws IOException {
        file.setGroup(group());
        Access.mode("rw-r-----").grant(file);
    }

    /** The service's group has the name of its user. */
    private GroupPrincipal group() throws IOException {
        return directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByGroupName(user);
    }

    private UserPrincipal owner() throws IOException {
        return directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(user);
    }

    /** Keeps the files that the change replaces as {@code NAME.old}, and marks the command as unfinished. */
    void begin(ServiceChange change) throws IOException {
        Files.createDirectories(directory);
        WholeFile.sync(directory.resolveSibling("."));
        // An interrupted run may already have replaced the files, so keep the copies that it made.
        boolean again = Files.exists(marker());
        for (Path file : replacedBy(change)) {
            if (Files.exists(file) && !(again && Files.exists(copyOf(file)))) {
                WholeFile.write(copyOf(file), Files.readAllBytes(file), Access.like(file));
            }
        }
        WholeFile.write(marker(), String.join("\n", change.command()) + "\n", "rw-r--r--");
    }

    /** The secret and the certificate come first, because the configuration names them. */
    void write(ServiceChange change) throws IOException {
        if (change.secret().isPresent()) {
            WholeFile.write(secret(), line(change.secret().get()), file -> file.setOwner(owner()));
        }
        if (change.certificate().isPresent()) {
            change.certificate().get().write(witnessTls(), file -> file.setOwner(owner()));
        }
        if (Files.exists(config())) {
            WholeFile.write(config(), change.config().getBytes(StandardCharsets.UTF_8), Access.like(config()));
        } else {
            WholeFile.write(
                    config(),
                    ("# 'quorumvip start --help' lists all settings.\n" + change.config())
                            .getBytes(StandardCharsets.UTF_8),
                    this::shareWithAgent);
        }
    }

    private static byte[] line(ClusterSecret secret) {
        byte[] line = Arrays.copyOf(secret.bytes(), secret.bytes().length + 1);
        line[line.length - 1] = '\n';
        return line;
    }

    /** The files that the change replaces, whether they exist or not. */
    List<Path> replacedBy(ServiceChange change) {
        List<Path> replaced = new ArrayList<>(List.of(config()));
        if (change.writesSecret()) {
            replaced.add(secret());
        }
        if (change.certificate().isPresent()) {
            TlsFiles tls = witnessTls();
            replaced.addAll(List.of(tls.certificate(), tls.key(), tls.authorities()));
        }
        return replaced;
    }

    /** Takes the change back. {@code existed} lists the files that were there before {@link #begin}. */
    void restore(ServiceChange change, List<Path> existed) throws IOException {
        for (Path file : replacedBy(change)) {
            if (existed.contains(file)) {
                Files.move(copyOf(file), file, StandardCopyOption.ATOMIC_MOVE);
            } else {
                Files.delete(file);
            }
        }
        finish();
    }

    private static Path copyOf(Path file) {
        return file.resolveSibling(file.getFileName() + ".old");
    }
}
