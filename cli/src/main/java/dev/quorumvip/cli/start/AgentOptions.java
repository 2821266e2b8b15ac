package dev.quorumvip.cli.start;

import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.app.config.EnvironmentFile;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Gives a command the options that tell an agent what it must know: one for each {@link ConfigKey}. They stay text here: the
 * loader of the configuration checks them together with environment and file.
 */
public final class AgentOptions implements IModelTransformer {
    /** Others, such as --help, have order -1. */
    private static final int BEFORE_OTHERS = -2;

    @Override
    public CommandSpec transform(CommandSpec command) {
        if (command.findOption(ConfigFlags.CONFIG_FLAG) == null) {
            command.addOption(text(
                            "FILE",
                            "YAML file with settings. Each key is an option name without the leading dashes. "
                                    + "Environment variables, such as QUORUMVIP_BIND_CLUSTER for --bind-cluster, "
                                    + "override the file. Command-line options override both the variables and the "
                                    + "file. If you give no settings at all, the agent reads "
                                    + "/etc/quorumvip/quorumvip.yaml.",
                            ConfigFlags.CONFIG_FLAG)
                    .build());
            command.addOption(text(
                            "FILE",
                            "File with QUORUMVIP_* variables, one NAME=VALUE per line. Variables that"
                                    + " are already set in the environment override the file.",
                            EnvironmentFile.FLAG)
                    .build());
            Stream.of(ConfigKey.values()).map(AgentOptions::option).forEach(command::addOption);
        }
        return command;
    }

    /** An option that takes a text, and stands before --help. */
    static OptionSpec.Builder text(String parameter, String description, String... names) {
        return OptionSpec.builder(names)
                .type(String.class)
                .order(BEFORE_OTHERS)
                .paramLabel(parameter)
                .description(description);
    }

    private static OptionSpec option(ConfigKey key) {
        String[] names =
                Stream.concat(key.shortFlag().stream(), Stream.of(key.flag())).toArray(String[]::new);
        OptionSpec.Builder option =
                text(key.parameter(), key.description(), names).arity(key.isSwitch() ? "0..1" : "1");
        if (key.isSwitch()) {
            option.fallbackValue("true");
        }
        return key.isList()
                ? option.type(List.class).auxiliaryTypes(String.class).build()
                : option.build();
    }

    /** What was given on the command line. */
    public static ConfigFlags flags(CommandSpec command) {
        Map<ConfigKey, String> values = new EnumMap<>(ConfigKey.class);
        for (ConfigKey key : ConfigKey.values()) {
            given(command, key.flag()).ifPresent(text -> values.put(key, text));
        }
        return new ConfigFlags(values, given(command, ConfigFlags.CONFIG_FLAG), given(command, EnvironmentFile.FLAG));
    }

    /** Values of a list may be given together or one by one. */
    private static Optional<String> given(CommandSpec command, String option) {
        Object value = command.findOption(option).getValue();
        return value instanceof List<?> parts
                ? Optional.of(parts.stream().map(String::valueOf).collect(Collectors.joining(",")))
                : Optional.ofNullable(value).map(String::valueOf);
    }
}
