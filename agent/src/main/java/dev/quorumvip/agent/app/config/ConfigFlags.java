package dev.quorumvip.agent.app.config;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * What the command line said, as text: nothing is checked yet, so that all problems can be reported together.
 *
 * @param values the text of each flag that was given; a list's values separated by commas
 * @param configFile the argument of {@code --config}
 * @param environmentFile the argument of {@code --env-file}
 */
public record ConfigFlags(
        Map<ConfigKey, String> values, Optional<String> configFile, Optional<String> environmentFile) {

    /** The flag that names the YAML file. */
    public static final String CONFIG_FLAG = "--config";

    /** The environment variable that names the YAML file. */
    public static final String CONFIG_ENVIRONMENT = ConfigKey.ENVIRONMENT_PREFIX + "CONFIG";

    /** Read where nothing at all is said, neither by flags nor in the environment. */
    static final Path USUAL_FILE = Path.of("/etc/quorumvip/quorumvip.yaml");

    public ConfigFlags {
        values = Map.copyOf(values);
    }

    /** Without an environment file. */
    public ConfigFlags(Map<ConfigKey, String> values, Optional<String> configFile) {
        this(values, configFile, Optional.empty());
    }
}
