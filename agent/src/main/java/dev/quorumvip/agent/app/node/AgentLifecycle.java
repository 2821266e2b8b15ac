package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.LiveConfig;
import dev.quorumvip.agent.linux.process.ReloadSignal;
import dev.quorumvip.agent.linux.process.ServiceManager;
import dev.quorumvip.agent.runtime.AgentStartException;
import dev.quorumvip.agent.runtime.FaultHandler;
import dev.quorumvip.agent.runtime.StopHook;
import dev.quorumvip.agent.storage.StorageException;
import java.io.IOException;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs an agent as a process of its own, until SIGTERM, SIGINT or an internal error. SIGHUP reloads its configuration. */
public final class AgentLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(AgentLifecycle.class);

    private volatile Agent agent;

    private AgentLifecycle(Agent first) {
        this.agent = first;
    }

    /**
     * Runs the agent in the foreground. A signal to stop ends the process with status 0, and an internal error with
     * {@link FaultHandler#EXIT_STATUS} or {@link AgentStartException#NOT_THIS_NODE}. After a recovery the agent starts
     * again in the same process, so that it needs no service manager.
     *
     * @param halt ends the process, without shutdown hooks
     * @return the exit status of an agent that could not start; the reason was logged
     */
    public static int run(AgentConfig first, ConfigReloader.Source source, IntConsumer halt) {
        LiveConfig config = new LiveConfig(first);
        AgentLifecycle process = new AgentLifecycle(new Agent(config, halt));
        ReloadSignal.handle(() -> process.reload(source));
        return new StopHook(process::stop, halt).run(() -> process.serve(config, halt), () -> process.agent.close());
    }

    private int serve(LiveConfig config, IntConsumer halt) {
        try {
            while (true) {
                agent.start();
                ready();
                agent.awaitRestart();
                LOG.info("restarting as a new node");
                agent.close();
                agent = new Agent(config, halt);
            }
        } catch (AgentStartException | StorageException e) {
            LOG.atError().addKeyValue("reason", e.getMessage()).log("the agent cannot start");
            return e instanceof AgentStartException known ? known.exitStatus() : FaultHandler.EXIT_STATUS;
        }
    }

    private synchronized void reload(ConfigReloader.Source source) {
        Optional<String> refusal = agent.awaitReloader().reload(source);
        ReloadResult.of(System.getenv()).ifPresent(result -> {
            try {
                result.write(refusal);
            } catch (IOException e) {
                LOG.atWarn()
                        .addKeyValue("reason", e.getMessage())
                        .setCause(e)
                        .log("cannot report the result of the reload to the service manager");
            }
        });
    }

    /** Tells the service manager that the agent is ready. If that fails, the agent continues. */
    private static void ready() {
        try {
            ServiceManager.ready(System.getenv());
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .log("cannot notify the service manager that the agent is ready");
        }
    }

    private void stop() {
        LOG.info("stopping: releasing this node's VIPs");
        agent.close();
    }
}
