package dev.quorumvip.agent.app.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Reads the configuration: flags win over {@code QUORUMVIP_*} environment variables, these over the YAML file named by
 * {@code --config} or {@code QUORUMVIP_CONFIG}, this over the defaults. A value that a stronger source replaces is not
 * looked at, except that an unknown YAML key is always an error.
 */
public final class AgentConfigLoader {
    private final Map<String, String> environment;
    private final Supplier<String> hostName;

    /**
     * Makes a loader.
     *
     * @param environment the process' environment variables
     * @param hostName the machine's host name; asked only if no node name was given
     */
    public AgentConfigLoader(Map<String, String> environment, Supplier<String> hostName) {
        this.environment = Map.copyOf(environment);
        this.hostName = hostName;
    }

    /** The loader for this process: its environment, and the kernel's host name. */
    public static AgentConfigLoader ofThisProcess() {
        return new AgentConfigLoader(System.getenv(), AgentConfigLoader::kernelHostName);
    }

    /**
     * Loads a complete configuration.
     *
     * @throws AgentConfigException with every problem there is
     */
    public LoadedConfig load(ConfigFlags flags) throws AgentConfigException {
        ConfigInspection seen = inspect(flags);
        List<ConfigProblem> problems = new ArrayList<>(seen.problems());
        // A file that cannot be read may well have the required settings.
        boolean unread = problems.stream()
                .anyMatch(problem ->
                        problem.key().equals("config") && problem.fileError().isPresent());
        for (ConfigKey key : unread ? List.<ConfigKey>of() : seen.missing()) {
            problems.add(new ConfigProblem(
                    key.yaml(),
                    new ConfigSource.Default(),
                    "is required: give " + key.flag() + ", " + key.environment() + " or '" + key.yaml()
                            + ":' in the YAML file"));
        }
        if (!problems.isEmpty()) {
            throw new AgentConfigException(ConfigInspection.inOrderOfKeys(problems));
        }
        return new LoadedConfig(seen.complete().orElseThrow(), seen.warnings());
    }

    /** Reads as much as there is; never throws. */
    public ConfigInspection inspect(ConfigFlags flags) {
        return Values.read(SettingReader.of(flags, environment), () -> nodeName(hostName.get()));
    }

    /** The name that this machine's agent has unless it is given another. */
    public static String nameOfThisMachine() {
        return nodeName(kernelHostName());
    }

    /** The host name's first label, in lower case, as host names are compared. */
    private static String nodeName(String hostName) {
        return hostName.strip().split("\\.", 2)[0].toLowerCase(Locale.ROOT);
    }

    /** Empty if it cannot be read, so that the user is asked for a name. */
    public static String kernelHostName() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname"));
        } catch (IOException e) {
            return "";
        }
    }

    /**
     * A valid configuration.
     *
     * @param config what the agent was told
     * @param warnings what works but should be looked at, to be logged at WARN
     */
    public record LoadedConfig(AgentConfig config, List<ConfigProblem> warnings) {

        public LoadedConfig {
            warnings = List.copyOf(warnings);
        }
    }
}
