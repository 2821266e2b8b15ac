package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.app.config.ConfigDraft;
import dev.quorumvip.agent.app.config.YamlFile;
import dev.quorumvip.agent.app.config.YamlValue;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.storage.DataDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** This machine's agent as a service: the files that it is told by, and the service manager that runs it. */
final class AgentService {
    /** More than the 128 bits that a secret needs, and text without a rest. */
    private static final int SECRET_BYTES = 24;

    private static final String CONFIG = "quorumvip.yaml";
    private static final String SECRET = "cluster.secret";

    private final Path directory;
    private final Path data;
    private final String user;
    private final Manager manager;

    /** What runs services. */
    @FunctionalInterface
    interface Manager {
        /**
         * Has the service run from now on, with its present files, and after each boot.
         *
         * @throws IOException with what it says, if the service does not start
         */
        void start() throws IOException;

        /** Has the service stand still until it is started. */
        default void stop() throws IOException {}
    }

    /**
     * @param directory where its files are
     * @param data its data directory
     * @param user who runs it
     */
    AgentService(Path directory, Path data, String user, Manager manager) {
        this.directory = directory;
        this.data = data;
        this.user = user;
        this.manager = manager;
    }

    /** As packages have it. */
    static AgentService ofThisMachine() {
        return new AgentService(
                Path.of("/etc/quorumvip"), Path.of("/var/lib/quorumvip"), "quorumvip", new Systemd("quorumvip"));
    }

    /** Refuses a machine that is in a cluster: it would be cut off from that by another secret. */
    void requireNew() {
        if (DataDirectory.hasMember(data)) {
            throw new CommandFailedException(
                    "this machine belongs to a cluster already, as 'quorumvip status' shows. To move it to another cluster: 'quorumvip members remove' it there, 'systemctl stop quorumvip', 'quorumvip"
                            + " reset --data-dir " + data + "', and try again");
        }
    }

    /** What all agents of the cluster share, if this machine has it. */
    Optional<String> secret() {
        Path file = directory.resolve(SECRET);
        try {
            return Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
        } catch (IOException e) {
            throw failure(file, e);
        }
    }

    /** Text that can stand on a command line as it is, and is not taken for an option there. */
    static String newSecret() {
        byte[] bytes = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes).replaceFirst("^-", "_");
    }

    /** The cluster that this machine belongs to. */
    DataDirectory.Whereabouts cluster() {
        return DataDirectory.whereabouts(data)
                .orElseThrow(() -> new CommandFailedException(
                        "this machine belongs to no cluster, according to " + data + ": run 'quorumvip join'"));
    }

    /**
     * Has this machine's agent go on at another address, with all its other settings: as a new member in the place of the former
     * one, let in by {@code members}.
     */
    void startAt(ClusterAddress own, List<ClusterAddress> members) throws IOException {
        Map<String, Object> settings = new LinkedHashMap<>();
        Path config = directory.resolve(CONFIG);
        try {
            if (YamlFile.read(config).orElse(null) instanceof YamlValue.Mapping written) {
                written.fields().forEach((name, value) -> settings.put(name, value.json()));
            }
            manager.stop();
            DataDirectory.reset(data);
        } catch (IOException e) {
            throw failure(config, e);
        }
        settings.keySet().removeAll(List.of("initial-peers", "await-founding"));
        settings.put("bind-cluster", own.toString());
        settings.put("join", members.stream().map(ClusterAddress::toString).toList());
        start(settings);
    }

    /** Writes the files and starts the service with them. A configuration that somebody has written is kept beside it. */
    void start(String secret, Map<String, Object> settings) throws IOException {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("data-dir", data.toString());
        all.put("http-access", "admins");
        all.putAll(settings);
        all.put("cluster-secret-file", directory.resolve(SECRET).toString());
        Path file = directory.resolve(SECRET);
        try {
            Files.createDirectories(directory);
            write(file, secret + "\n", "rw-------", user);
        } catch (IOException e) {
            throw failure(file, e);
        }
        start(all);
    }

    private void start(Map<String, Object> settings) throws IOException {
        Path config = directory.resolve(CONFIG);
        try {
            if (Files.exists(config)) {
                Files.copy(config, directory.resolve(CONFIG + ".old"), StandardCopyOption.REPLACE_EXISTING);
            }
            write(
                    config,
                    "# Written by 'quorumvip init' or 'join'. 'quorumvip start --help' lists all settings; restart the service for a"
                            + " change.\n" + ConfigDraft.text(settings),
                    "rw-r--r--",
                    "");
        } catch (IOException e) {
            throw failure(config, e);
        }
        manager.start();
    }

    /** Whole or not at all, and never readable by others before it is complete. */
    private static void write(Path file, String text, String permissions, String owner) throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(draft);
        Files.createFile(draft, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.write(draft, text.getBytes(StandardCharsets.UTF_8));
        Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString(permissions));
        if (!owner.isEmpty()) {
            Files.setOwner(
                    draft, file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(owner));
        }
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private static CommandFailedException failure(Path file, IOException e) {
        return new CommandFailedException(
                switch (e) {
                    case AccessDeniedException denied -> denied.getFile() + ": access denied; run this as root";
                    case UserPrincipalNotFoundException missing ->
                        "there is no user '" + missing.getName() + "': is the package installed?";
                    default -> file + ": " + e;
                });
    }
}
