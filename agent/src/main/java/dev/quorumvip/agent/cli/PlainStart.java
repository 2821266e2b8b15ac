package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.AgentConfigException;
import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.AgentConfigLoader.LoadedConfig;
import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.app.config.EnvironmentFile;
import dev.quorumvip.agent.storage.StorageException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code quorumvip start} with options as services give them. They are read without the library that reads command
 * lines: it takes part of the agent's start, and its classes take memory for as long as the agent runs.
 */
final class PlainStart {
    private static final Logger log = LoggerFactory.getLogger(PlainStart.class);

    /** Options that name a file with settings. */
    private static final Set<String> FILES = Set.of(ConfigFlags.CONFIG_FLAG, EnvironmentFile.FLAG);

    private PlainStart() {}

    /**
     * Runs the agent until it is told to stop.
     *
     * @return the exit code; empty if nothing was started, because the whole command line has to read these options or to
     *     explain what is wrong with them
     */
    static OptionalInt run(List<String> options, AgentConfigLoader loader, ToIntFunction<AgentConfig> runner) {
        Optional<ConfigFlags> flags = read(options);
        if (flags.isEmpty()) {
            return OptionalInt.empty();
        }
        LoadedConfig loaded;
        try {
            loaded = loader.load(flags.get());
        } catch (AgentConfigException e) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(run(loaded, runner));
    }

    /** Sets up logging, and runs the agent until it is told to stop. Returns the exit code. */
    static int run(LoadedConfig loaded, ToIntFunction<AgentConfig> runner) {
        LogSetup.apply(loaded.config().logFormat(), loaded.config().logLevel());
        ConfigReport.log(log, loaded.warnings());
        try {
            return runner.applyAsInt(loaded.config());
        } catch (StorageException e) {
            log.atError()
                    .addKeyValue("path", e.path())
                    .addKeyValue("reason", e.what())
                    .log(String.valueOf(e.getMessage()));
            return 1;
        } catch (RuntimeException e) {
            log.atError().setCause(e).log("the agent failed");
            return 1;
        } finally {
            LogSetup.drain();
        }
    }

    /** Reads options of the forms {@code --name=value} and {@code --name value}. Empty if there is any other. */
    static Optional<ConfigFlags> read(List<String> options) {
        Map<ConfigKey, String> values = new EnumMap<>(ConfigKey.class);
        Map<String, String> files = new HashMap<>();
        Iterator<String> rest = options.iterator();
        while (rest.hasNext()) {
            String[] option = rest.next().split("=", 2);
            Optional<ConfigKey> key = ConfigKey.ofFlag(option[0]);
            if (key.isEmpty() && !FILES.contains(option[0])) {
                return Optional.empty();
            }
            String value;
            if (option.length == 2) {
                value = option[1];
            } else if (rest.hasNext() && key.filter(ConfigKey::isSwitch).isEmpty()) {
                value = rest.next();
            } else {
                return Optional.empty();
            }
            boolean special = option.length == 1 && (value.startsWith("-") || value.startsWith("@"));
            String before = key.isPresent() ? values.put(key.get(), value) : files.put(option[0], value);
            if (special || before != null) {
                return Optional.empty();
            }
        }
        return Optional.of(new ConfigFlags(
                values,
                Optional.ofNullable(files.get(ConfigFlags.CONFIG_FLAG)),
                Optional.ofNullable(files.get(EnvironmentFile.FLAG))));
    }
}
