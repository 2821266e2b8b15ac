package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.agent.app.config.ConfigEdit;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.app.config.HostPort;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.raft.NewestDefinitions;
import dev.quorumvip.agent.runtime.files.UnreadableTextException;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.api.SavedVips;
import dev.quorumvip.client.Endpoint;
import dev.quorumvip.files.WholeFile;
import dev.quorumvip.files.WholeFile.Access;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** This machine's agent as a service: its files, and the service manager that runs it. */
final class AgentService {
    private static final String CONFIG = "quorumvip.yaml";
    private static final String SECRET = "cluster.secret";

    /** The settings that say how an agent finds its cluster. They exclude each other. */
    private static final List<String> BOOTSTRAP = List.of("initial-peers", "join", "await-founding");

    private final Path directory;
    private final Path defaultData;
    private final String user;
    private final Manager manager;

    /** What runs services. */
    @FunctionalInterface
    interface Manager {
        /**
         * Starts or restarts the service, and enables it for each boot.
         *
         * @throws IOException with what it says, if the service does not start
         */
        void start() throws IOException;

        default void stop() throws IOException {}

        /** Keeps the service from starting at boot. */
        default void disable() throws IOException {}
    }

    /** Takes back a {@link #start}. */
    @FunctionalInterface
    interface Undo {
        /** Stops the service and restores the files. Returns false, and leaves it running, if the agent has joined meanwhile. */
        boolean run() throws IOException;
    }

    /**
     * @param directory where its files are
     * @param data its data directory, unless its configuration names another
     * @param user who runs it
     */
    AgentService(Path directory, Path data, String user, Manager manager) {
        this.directory = directory;
        this.defaultData = data;
        this.user = user;
        this.manager = manager;
    }

    /** As packages have it. */
    static AgentService ofThisMachine() {
        return new AgentService(
                Path.of("/etc/quorumvip"), Path.of("/var/lib/quorumvip"), "quorumvip", new Systemd("quorumvip"));
    }

    boolean isMember() {
        Path data = data();
        if (Files.isDirectory(data) && !Files.isReadable(data)) {
            throw failure(data, new AccessDeniedException(data.toString()));
        }
        return DataDirectory.hasMember(data);
    }

    /** A setting in the configuration file. */
    Optional<String> setting(ConfigKey key) {
        return config().get(key);
    }

    /** The agent's REST address: {@code usual}, unless the configuration file names another. */
    Endpoint agent(Endpoint usual) {
        try {
            return setting(ConfigKey.BIND_HTTP)
                    .map(HostPort::parse)
                    .map(http -> http.host().matches("[0.:]+") ? new HostPort("127.0.0.1", http.port()) : http)
                    .map(http -> Endpoint.http(http.toString()))
                    .orElse(usual);
        } catch (IllegalArgumentException e) {
            throw CommandFailedException.usage(directory.resolve(CONFIG) + ": bind-http: " + e.getMessage());
        }
    }

    /** Refuses a configuration file with which 'init' and 'join' could not finish. */
    void requireUsableConfig() {
        Path file = directory.resolve(CONFIG);
        List<String> problems = config().problems(file);
        if (!problems.isEmpty()) {
            throw CommandFailedException.usage(String.join("\n  ", problems));
        }
        if (setting(ConfigKey.TLS_CERT_FILE).isPresent()) {
            throw CommandFailedException.usage(
                    file + " sets tls-cert-file, but the commands 'init' and 'join' do not support certificates. "
                            + "Add the setting 'initial-peers:' or 'join:' to that file, "
                            + "then run 'systemctl enable --now quorumvip'");
        }
    }

    Path data() {
        return setting(ConfigKey.DATA_DIR).map(Path::of).orElse(defaultData);
    }

    private ConfigEdit config() {
        Path file = directory.resolve(CONFIG);
        try {
            return ConfigEdit.of(file);
        } catch (UnreadableTextException e) {
            throw CommandFailedException.usage(file + ", line " + e.line() + ": " + e.reason());
        } catch (IOException e) {
            throw failure(file, e);
        }
    }

    private Path secretFile() {
        return setting(ConfigKey.CLUSTER_SECRET_FILE).map(Path::of).orElse(directory.resolve(SECRET));
    }

    /** The cluster secret, if this machine has one. */
    Optional<ClusterSecret> secret() {
        Path file = secretFile();
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        if (!Files.isReadable(file)) {
            throw failure(file, new AccessDeniedException(file.toString()));
        }
        try {
            return Optional.of(ClusterSecret.read(file));
        } catch (IllegalArgumentException e) {
            throw CommandFailedException.usage("cluster-secret-file: " + e.getMessage());
        }
    }

    /** False also if the file holds no usable secret. */
    private boolean hasSecret(ClusterSecret secret) {
        try {
            return ClusterSecret.read(secretFile()).equals(secret);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** The cluster that this machine belongs to. */
    DataDirectory.Whereabouts cluster() {
        return DataDirectory.whereabouts(data())
                .orElseThrow(() -> new CommandFailedException(
                        "this machine belongs to no cluster, according to " + data() + ": run 'quorumvip join'"));
    }

    /**
     * Restarts the agent at another address, as a new member that asks {@code members} to replace the former one.
     *
     * @param saved is given the former member's VIP definitions, if it has any
     */
    void startAt(ClusterAddress own, List<ClusterAddress> members, Consumer<SavedVips> saved) throws IOException {
        Path data = data();
        try {
            manager.stop();
            DataDirectory.reset(data, NewestDefinitions::saveAsFormer).ifPresent(saved);
        } catch (IOException e) {
            throw failure(data, e);
        }
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("bind-cluster", own.toString());
        settings.put("join", members.stream().map(ClusterAddress::toString).toList());
        start(settings);
    }

    /**
     * Writes the secret, adds the settings to the configuration file, and starts the service. The file's other settings stay.
     *
     * @param witness whether it gets no interface
     */
    Undo start(ClusterSecret secret, boolean witness, Map<String, Object> settings) throws IOException {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("data-dir", data().toString());
        all.put("http-access", setting(ConfigKey.HTTP_ACCESS).orElse("admins"));
        Optional<String> iface = setting(ConfigKey.IFACE).filter(name -> !name.equalsIgnoreCase("none"));
        all.put("iface", witness ? "none" : iface.orElse("auto"));
        all.putAll(settings);
        boolean hasSecret = hasSecret(secret);
        Path file = hasSecret ? secretFile() : directory.resolve(SECRET);
        all.put("cluster-secret-file", file.toString());
        Path config = directory.resolve(CONFIG);
        boolean hadConfig = Files.exists(config);
        boolean hadSecretFile = Files.exists(file);
        try {
            Files.createDirectories(directory);
            WholeFile.sync(directory.resolveSibling("."));
            if (file.equals(directory.resolve(SECRET))) {
                if (hadSecretFile && !hasSecret) {
                    keepCopy(file);
                }
                byte[] line = Arrays.copyOf(secret.bytes(), secret.bytes().length + 1);
                line[line.length - 1] = '\n';
                WholeFile.write(
                        file,
                        line,
                        draft -> draft.setOwner(directory
                                .getFileSystem()
                                .getUserPrincipalLookupService()
                                .lookupPrincipalByName(user)));
            }
        } catch (IOException e) {
            throw failure(file, e);
        }
        start(all);
        return () -> {
            manager.stop();
            if (isMember()) {
                manager.start();
                return false;
            }
            manager.disable();
            restore(config, hadConfig);
            if (!hasSecret) {
                restore(file, hadSecretFile);
            }
            return true;
        };
    }

    private void start(Map<String, Object> settings) throws IOException {
        Path config = directory.resolve(CONFIG);
        String text = config().with(settings, BOOTSTRAP);
        try {
            if (Files.exists(config)) {
                keepCopy(config);
                WholeFile.write(config, text.getBytes(StandardCharsets.UTF_8), Access.like(config));
            } else {
                WholeFile.write(config, "# 'quorumvip start --help' lists all settings.\n" + text, "rw-r--r--");
            }
        } catch (IOException e) {
            throw failure(config, e);
        }
        manager.start();
    }

    private static Path copyOf(Path file) {
        return file.resolveSibling(file.getFileName() + ".old");
    }

    private static void keepCopy(Path file) throws IOException {
        WholeFile.write(copyOf(file), Files.readAllBytes(file), Access.like(file));
    }

    private static void restore(Path file, boolean existed) throws IOException {
        if (existed) {
            Files.move(copyOf(file), file, StandardCopyOption.ATOMIC_MOVE);
        } else {
            Files.delete(file);
        }
        WholeFile.sync(file.resolveSibling("."));
    }

    private static CommandFailedException failure(Path file, IOException e) {
        return new CommandFailedException(
                switch (e) {
                    case AccessDeniedException denied -> denied.getFile() + ": access denied. Run the command as root";
                    case UserPrincipalNotFoundException missing ->
                        "there is no user '" + missing.getName() + "'. Check that the quorumvip package is installed";
                    default -> file + ": " + e;
                });
    }
}
