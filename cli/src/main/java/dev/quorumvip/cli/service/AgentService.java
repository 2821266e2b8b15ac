package dev.quorumvip.cli.service;

import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.agent.app.config.ConfigEdit;
import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.app.config.EnvironmentFile;
import dev.quorumvip.agent.app.config.HostPort;
import dev.quorumvip.agent.app.node.Keyring;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.quorum.membership.VoterRules;
import dev.quorumvip.agent.raft.NewestDefinitions;
import dev.quorumvip.agent.runtime.files.UnreadableTextException;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.api.MemberLabels;
import dev.quorumvip.api.SavedVips;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.client.Endpoint;
import dev.quorumvip.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** This machine's agent as a service: its files, and the service manager that runs it. */
public final class AgentService {
    /** The settings that say how an agent finds its cluster. They exclude each other. */
    private static final List<String> BOOTSTRAP = List.of("initial-peers", "join", "await-founding");

    /** They exclude the secret file, which a new member gets. */
    private static final List<String> TOKENS = List.of(ConfigKey.TOKEN.yaml(), ConfigKey.TOKEN_FILE.yaml());

    private final ServiceFiles files;
    private final Path defaultData;
    private final Manager manager;

    /** What runs services. */
    @FunctionalInterface
    public interface Manager {
        /**
         * Starts or restarts the service, and enables it for each boot.
         *
         * @throws IOException with what it says, if the service does not start
         */
        void start() throws IOException;

        /** False on a machine without this service manager. */
        default boolean isRunning() {
            return true;
        }

        /**
         * @param agentRuns whether an agent has the data directory open
         * @throws IOException if the service cannot be started, or does not run that agent
         */
        default void requireControl(boolean agentRuns) throws IOException {}

        default void stop() throws IOException {}

        /** Keeps the service from starting at boot. */
        default void disable() throws IOException {}
    }

    /** Takes back a {@link #start}. */
    @FunctionalInterface
    public interface Undo {
        /** Stops the service and restores the files. Returns false, and leaves it running, if the agent has joined meanwhile. */
        boolean run() throws IOException;
    }

    /**
     * @param directory where its files are
     * @param data its data directory, unless its configuration names another
     * @param user who runs it
     */
    public AgentService(Path directory, Path data, String user, Manager manager) {
        this.files = new ServiceFiles(directory, user);
        this.defaultData = data;
        this.manager = manager;
    }

    /** As packages have it. */
    public static AgentService ofThisMachine() {
        return new AgentService(
                Path.of("/etc/quorumvip"), Path.of("/var/lib/quorumvip"), "quorumvip", new Systemd("quorumvip"));
    }

    /** The same with its files in another directory. */
    public AgentService at(Path other) {
        return new AgentService(other, defaultData, files.user(), manager);
    }

    public boolean isMember() {
        Path data = data();
        if (Files.isDirectory(data) && !Files.isReadable(data)) {
            throw failure(data, new AccessDeniedException(data.toString()));
        }
        return DataDirectory.hasMember(data);
    }

    /** Whether an agent has the data directory open. */
    public boolean runs() {
        return DataDirectory.holder(data()).isPresent();
    }

    /** Whether a user has deliberately taken this machine out of a cluster. */
    public boolean wasReset() {
        return DataDirectory.hasPredecessor(data());
    }

    /** The address at which the agent last ran. */
    public Optional<ClusterAddress> clusterAddress() {
        return DataDirectory.lastAddress(data());
    }

    public Path configFile() {
        return files.config();
    }

    /** The service's sources of settings, with this configuration file. */
    public ConfigFlags files(Path config) {
        return new ConfigFlags(
                Map.of(),
                Optional.of(config.toString()),
                Optional.of(files.environment()).filter(Files::exists).map(Path::toString));
    }

    /** A setting as the service sees it: its environment file overrides the configuration file. */
    public Optional<String> setting(ConfigKey key) {
        return variable(key).or(() -> config().get(key));
    }

    private Optional<String> variable(ConfigKey key) {
        return Optional.ofNullable(
                EnvironmentFile.under(Map.of(), files(files.config()).environmentFile(), problem -> {
                            throw CommandFailedException.usage(problem.toString());
                        })
                        .get(key.environment()));
    }

    /** The agent's REST address: {@code usual}, unless the configuration file names another. */
    public Endpoint agent(Endpoint usual) {
        try {
            return setting(ConfigKey.BIND_HTTP)
                    .map(HostPort::parse)
                    .map(http -> http.host().matches("[0.:]+") ? new HostPort("127.0.0.1", http.port()) : http)
                    .map(http -> Endpoint.http(http.toString()))
                    .orElse(usual);
        } catch (IllegalArgumentException e) {
            throw CommandFailedException.usage(files.config() + ": bind-http: " + e.getMessage());
        }
    }

    /** Refuses a configuration file with which 'init' and 'join' could not finish. */
    public void requireUsableConfig() {
        requireValidConfig();
        Path file = files.config();
        if (setting(ConfigKey.TLS_CERT_FILE).isPresent()) {
            throw CommandFailedException.usage(
                    file + " sets tls-cert-file, but the commands 'init' and 'join' do not support certificates. "
                            + "Add the setting 'initial-peers:' or 'join:' to that file, "
                            + "then run 'systemctl enable --now quorumvip'");
        }
    }

    private void requireValidConfig() {
        List<String> problems = config().problems(files.config());
        if (!problems.isEmpty()) {
            throw CommandFailedException.usage(String.join("\n  ", problems));
        }
    }

    /** The agent's certificate, if it is the witness of a control plane and this user may read the key. */
    public Optional<TlsFiles> witnessTls() {
        return Optional.of(files.witnessTls())
                .filter(tls -> Files.isReadable(tls.key())
                        && config().get(ConfigKey.TLS_KEY_FILE)
                                .equals(Optional.of(tls.key().toString())));
    }

    public Path data() {
        return setting(ConfigKey.DATA_DIR).map(Path::of).orElse(defaultData);
    }

    private ConfigEdit config() {
        Path file = files.config();
        try {
            return ConfigEdit.of(file);
        } catch (UnreadableTextException e) {
            throw CommandFailedException.usage(file + ", line " + e.line() + ": " + e.reason());
        } catch (IOException e) {
            throw failure(file, e);
        }
    }

    private Path secretFile() {
        return setting(ConfigKey.CLUSTER_SECRET_FILE).map(Path::of).orElse(files.secret());
    }

    /** The cluster secret, if this machine has one. */
    public Optional<ClusterSecret> secret() {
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

    /** The secret that the agent of this data directory uses. */
    public static Optional<ClusterSecret> secretIn(Path data) {
        if (!Files.notExists(data) && !Files.isReadable(data)) {
            throw failure(data, new AccessDeniedException(data.toString()));
        }
        return Keyring.storedIn(data);
    }

    /** False also if the file holds no usable secret. */
    public boolean hasSecret(ClusterSecret secret) {
        try {
            return ClusterSecret.read(secretFile()).equals(secret);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** The cluster that this machine belongs to. */
    public DataDirectory.Whereabouts cluster() {
        return DataDirectory.whereabouts(data())
                .orElseThrow(() -> new CommandFailedException(
                        "this machine belongs to no cluster, according to " + data() + ": run 'quorumvip join'"));
    }

    /** The words of an interrupted run of this command, after its name; empty if there was none. */
    public Optional<List<String>> unfinished(String command) throws IOException {
        List<String> words = files.unfinished();
        return words.isEmpty() || !words.getFirst().equals(command)
                ? Optional.empty()
                : Optional.of(words.subList(1, words.size()));
    }

    /** Records that the command has nothing left to do. */
    public void finish() throws IOException {
        files.finish();
    }

    /** Refuses a machine on which the service could not be restarted. */
    public void requireControl() throws IOException {
        if (manager.isRunning()) {
            manager.requireControl(runs());
        }
    }

    public void requireManager(String otherwise) {
        if (!manager.isRunning()) {
            throw new CommandFailedException("nothing was changed, because systemd is not running. " + otherwise);
        }
    }

    /**
     * Plans the files of a new member.
     *
     * @param witness whether it gets no interface
     */
    public ServiceChange plan(
            List<String> command, ClusterSecret secret, boolean witness, Map<String, Object> settings) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("data-dir", data().toString());
        all.put("http-access", setting(ConfigKey.HTTP_ACCESS).orElse("admins"));
        Optional<String> iface = setting(ConfigKey.IFACE).filter(name -> !name.equalsIgnoreCase("none"));
        all.put("iface", witness ? "none" : iface.orElse("auto"));
        all.putAll(settings);
        Path file = hasSecret(secret) ? secretFile() : files.secret();
        all.put("cluster-secret-file", file.toString());
        // An existing file of that name is written too, which gives it to the agent's user.
        return plan(command, all, Optional.of(secret).filter(any -> file.equals(files.secret())));
    }

    /** Plans the files of a control plane's witness, with the label that allows its vote. */
    public ServiceChange planWitness(
            List<String> command, ClusterSecret secret, WitnessCertificate certificate, Map<String, Object> settings) {
        requireValidConfig();
        List<String> labels = new ArrayList<>(config().labels());
        labels.removeIf(label -> label.startsWith(MemberLabels.WITNESS + "="));
        labels.add(MemberLabels.WITNESS + "=true");
        TlsFiles tls = files.witnessTls();
        Map<String, Object> all = new LinkedHashMap<>(settings);
        all.put(ConfigKey.LABELS.yaml(), labels);
        // As in the static Pods, because the leader's value counts.
        all.put(ConfigKey.MAX_VOTERS.yaml(), VoterRules.MOST_VOTERS);
        all.put(ConfigKey.TLS_CERT_FILE.yaml(), tls.certificate().toString());
        all.put(ConfigKey.TLS_KEY_FILE.yaml(), tls.key().toString());
        all.put(ConfigKey.TLS_CA_FILE.yaml(), tls.authorities().toString());
        return plan(command, secret, true, all).with(certificate);
    }

    /** Plans a change of these settings. The file's other settings stay. */
    public ServiceChange plan(List<String> command, Map<String, Object> settings, Optional<ClusterSecret> secret) {
        List<String> replaced = new ArrayList<>(BOOTSTRAP);
        if (settings.containsKey(ConfigKey.CLUSTER_SECRET_FILE.yaml())) {
            replaced.addAll(TOKENS);
        }
        for (ConfigKey key : ConfigKey.values()) {
            Object wanted = settings.get(key.yaml());
            if ((wanted != null || replaced.contains(key.yaml()))
                    && variable(key)
                            .filter(value -> !value.equals(String.valueOf(wanted)))
                            .isPresent()) {
                throw CommandFailedException.usage(files.environment() + " sets " + key.environment()
                        + ", which would override this command's setting. Remove that line. Nothing was changed.");
            }
        }
        ServiceChange change = new ServiceChange(command, config().with(settings, replaced), secret, Optional.empty());
        onFiles(() -> files.requireWritable(change));
        return change;
    }

    /**
     * Restarts the agent as a new member. If this is interrupted before the reset, the agent refuses to start at the new address,
     * and keeps its data.
     *
     * @param saved is given the former member's VIP definitions, if it has any
     */
    public void startAsNewMember(ServiceChange change, Consumer<SavedVips> saved) throws IOException {
        Path data = data();
        onFiles(() -> files.begin(change));
        manager.stop();
        onFiles(() -> files.write(change));
        DataDirectory.reset(data, NewestDefinitions::saveAsFormer).ifPresent(saved);
        manager.start();
    }

    /** Writes the files and starts the service. If it does not start, the files are restored. */
    public Undo start(ServiceChange change) throws IOException {
        List<Path> existed =
                files.replacedBy(change).stream().filter(Files::exists).toList();
        onFiles(() -> files.begin(change));
        onFiles(() -> files.write(change));
        if (!manager.isRunning()) {
            finish();
            throw new CommandFailedException(
                    "systemd is not running. The configuration files were written. Run the agent with 'quorumvip start'");
        }
        Undo undo = () -> {
            manager.stop();
            if (isMember()) {
                manager.start();
                return false;
            }
            manager.disable();
            files.restore(change, existed);
            return true;
        };
        try {
            manager.start();
        } catch (IOException e) {
            if (undo.run()) {
                throw new IOException(e.getMessage() + "\nThe previous files were restored.", e);
            }
        }
        return undo;
    }

    /** Continues an interrupted command whose agent is a member already. */
    public void startIfStopped() throws IOException {
        if (!runs()) {
            manager.start();
        }
    }

    @FunctionalInterface
    private interface Write {
        void run() throws IOException;
    }

    private void onFiles(Write write) {
        try {
            write.run();
        } catch (UserPrincipalNotFoundException e) {
            throw new CommandFailedException("the user or the group '" + files.user()
                    + "' does not exist. Check that the quorumvip package is installed");
        } catch (IOException e) {
            throw failure(files.directory(), e);
        }
    }

    private static CommandFailedException failure(Path file, IOException e) {
        return new CommandFailedException(
                e instanceof AccessDeniedException denied
                        ? denied.getFile() + ": access denied. Run the command as root"
                        : file + ": " + e);
    }
}
