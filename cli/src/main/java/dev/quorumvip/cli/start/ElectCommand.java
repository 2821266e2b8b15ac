package dev.quorumvip.cli.start;

import static java.util.Objects.requireNonNull;

import dev.quorumvip.agent.app.config.AgentConfigException;
import dev.quorumvip.cli.logging.LogSetup;
import dev.quorumvip.elect.config.ElectConfig;
import dev.quorumvip.elect.config.ElectConfigLoader;
import dev.quorumvip.elect.config.ElectConfigLoader.LoadedElectConfig;
import dev.quorumvip.elect.config.ElectFlag;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.ToIntFunction;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code quorumvip elect}: reads vip-manager's configuration, and runs an elector in the foreground. */
@Command(
        name = "elect",
        description = {
            "Use a Consul lock to elect the machine that holds a VIP. By default, the separate program "
                    + "vip-manager adds the VIP to the elected machine. With --bind, this command adds the VIP "
                    + "itself. The command does not need a quorum-vip cluster.",
            "The order of precedence, from highest to lowest, is: command-line options, Consul's environment "
                    + "variables, vip-manager's configuration file. "
                    + "The variables are CONSUL_HTTP_ADDR, CONSUL_HTTP_TOKEN, "
                    + "CONSUL_HTTP_TOKEN_FILE, CONSUL_HTTP_SSL, CONSUL_HTTP_SSL_VERIFY, CONSUL_CACERT, "
                    + "CONSUL_CAPATH, CONSUL_CLIENT_CERT, CONSUL_CLIENT_KEY, CONSUL_TLS_SERVER_NAME, "
                    + "CONSUL_HTTP_AUTH, CONSUL_NAMESPACE and CONSUL_PARTITION. "
                    + "Durations use Go syntax, such as 10s, 1m30s or 500ms."
        },
        modelTransformer = ElectCommand.ElectOptions.class,
        mixinStandardHelpOptions = true,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The command stopped cleanly, after releasing the lock and the session.",
            "1:The command failed, or the Consul key exists but is not a lock.",
            "2:The configuration is invalid. The output lists every problem."
        })
public final class ElectCommand implements Callable<Integer> {

    private final ToIntFunction<ElectConfig> runner;
    private final ElectConfigLoader loader;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    /** The command of this process, with {@code runner} to run the elector. */
    public ElectCommand(ToIntFunction<ElectConfig> runner) {
        this(runner, ElectConfigLoader.ofThisProcess());
    }

    public ElectCommand(ToIntFunction<ElectConfig> runner, ElectConfigLoader loader) {
        this.runner = runner;
        this.loader = loader;
    }

    /** vip-elector takes its options with one dash as well, as all programs do that read them with Go's {@code flag}. */
    public static String[] withTwoDashes(CommandLine program, String... args) {
        if (args.length == 0 || !args[0].equals("elect")) {
            return args;
        }
        Set<String> options = requireNonNull(program.getSubcommands().get("elect"))
                .getCommandSpec()
                .optionsMap()
                .keySet();
        return Arrays.stream(args)
                .map(arg -> options.contains("-" + arg.split("=", 2)[0]) ? "-" + arg : arg)
                .toArray(String[]::new);
    }

    @Override
    public Integer call() {
        LoadedElectConfig loaded;
        try {
            loaded = loader.load(ElectOptions.flags(spec));
        } catch (AgentConfigException e) {
            ConfigReport.print(spec, e);
            return ExitCode.USAGE;
        }
        LogSetup.apply(loaded.config().logFormat(), loaded.config().logLevel());
        // No static logger: every command loads this class, and most never log.
        ConfigReport.log(LoggerFactory.getLogger(ElectCommand.class), loaded.warnings());
        try {
            return runner.applyAsInt(loaded.config());
        } finally {
            LogSetup.drain();
        }
    }

    /** Gives {@code elect} its options. They stay text here: the loader checks them together with environment and file. */
    static final class ElectOptions implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec command) {
            for (ElectFlag flag : ElectFlag.values()) {
                if (command.findOption(flag.option()) == null) {
                    command.addOption(AgentOptions.text(flag.parameter(), flag.description(), flag.option())
                            .type(flag == ElectFlag.BIND ? boolean.class : String.class)
                            .build());
                }
            }
            return command;
        }

        /** What was given on the command line. */
        static Map<ElectFlag, String> flags(CommandSpec command) {
            Map<ElectFlag, String> given = new EnumMap<>(ElectFlag.class);
            for (ElectFlag flag : ElectFlag.values()) {
                Object value = command.findOption(flag.option()).getValue();
                if (value != null) {
                    given.put(flag, value.toString());
                }
            }
            return given;
        }
    }
}
