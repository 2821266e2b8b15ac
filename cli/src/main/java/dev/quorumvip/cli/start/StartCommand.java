package dev.quorumvip.cli.start;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.AgentConfigException;
import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.AgentConfigLoader.LoadedConfig;
import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigInspection;
import dev.quorumvip.agent.app.node.ConfigReloader;
import dev.quorumvip.agent.storage.StorageException;
import dev.quorumvip.cli.logging.LogSetup;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.function.ToIntBiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code quorumvip start}: reads the configuration, sets up logging, and runs an agent in the foreground. */
@Command(
        name = "start",
        description = "Run the agent in the foreground. The agent creates or joins a cluster, and holds "
                + "the virtual IPs that the cluster assigns to it. On SIGHUP, the agent reloads four "
                + "settings: hooks, labels, log-level and allowed-check-commands.",
        mixinStandardHelpOptions = true,
        modelTransformer = AgentOptions.class,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The agent stopped cleanly, after releasing its VIPs.",
            "1:The agent could not start, or failed later.",
            "2:The configuration is invalid. The output lists every problem.",
            "78:The agent cannot run, and a restart will not help. If the machine is not set up, run 'quorumvip "
                    + "init' or 'quorumvip join'. If the machine was cloned, restored from a backup, removed "
                    + "from the cluster or given a new address, run 'quorumvip reset'."
        })
public final class StartCommand implements Callable<Integer> {
    private static final Logger log = LoggerFactory.getLogger(StartCommand.class);

    /** sysexits(3). The systemd unit does not restart an agent that exits with it. */
    private static final int EX_CONFIG = 78;

    private final ToIntBiFunction<AgentConfig, ConfigReloader.Source> runner;
    private final AgentConfigLoader loader;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--validate", description = "Only check the configuration, and start no agent.")
    private boolean validate;

    /** The command of this process, with {@code runner} to run the agent. */
    public StartCommand(ToIntBiFunction<AgentConfig, ConfigReloader.Source> runner) {
        this(runner, AgentConfigLoader.ofThisProcess());
    }

    public StartCommand(ToIntBiFunction<AgentConfig, ConfigReloader.Source> runner, AgentConfigLoader loader) {
        this.runner = runner;
        this.loader = loader;
    }

    @Override
    public Integer call() {
        ConfigFlags flags = AgentOptions.flags(spec);
        LoadedConfig loaded;
        try {
            loaded = loader.load(flags);
        } catch (AgentConfigException e) {
            if (flags.values().isEmpty() && loader.inspect(flags).isNotSetUp()) {
                spec.commandLine().getErr().println("error: " + ConfigInspection.NOT_SET_UP);
                spec.commandLine().getErr().flush();
                return EX_CONFIG;
            }
            ConfigReport.print(spec, e);
            return ExitCode.USAGE;
        }
        if (validate) {
            PrintWriter out = spec.commandLine().getOut();
            loaded.warnings().forEach(warning -> out.println("WARNING: " + warning));
            out.println("the configuration is valid");
            out.flush();
            return ExitCode.OK;
        }
        LogSetup.apply(loaded.config().logFormat(), loaded.config().logLevel());
        ConfigReport.log(log, loaded.warnings());
        try {
            return runner.applyAsInt(loaded.config(), source(flags));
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

    private ConfigReloader.Source source(ConfigFlags flags) {
        return new ConfigReloader.Source() {
            @Override
            public AgentConfig load() throws AgentConfigException {
                LoadedConfig loaded = loader.load(flags);
                ConfigReport.log(log, loaded.warnings());
                return loaded.config();
            }

            @Override
            public void setLogLevel(Level level) {
                LogSetup.setLevel(level);
            }
        };
    }
}
