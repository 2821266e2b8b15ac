package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.AgentConfigException;
import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.LiveConfig;
import dev.quorumvip.agent.app.member.Assembly;
import dev.quorumvip.agent.linux.probe.HealthMonitor;
import dev.quorumvip.agent.net.rest.ControlPlane;
import dev.quorumvip.agent.serving.hook.HookRunner;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.slf4j.event.Level;

/** Gives a simulated agent a configuration file, which the real {@link ConfigReloader} reloads. */
public final class Reloads implements ConfigReloader.Source {
    private final Path file;
    private final ConfigReloader reloader;

    public Reloads(Path file, Assembly assembly, HookRunner hooks, ControlPlane plane) throws AgentConfigException {
        this.file = file;
        LiveConfig live = new LiveConfig(load());
        HealthMonitor neverStarted = new HealthMonitor(
                live.checkPolicy(),
                check -> {
                    throw new AssertionError(check);
                },
                change -> {},
                (kind, outcome, took) -> {},
                System::nanoTime,
                InstantSource.system(),
                new Random(1),
                fault -> {});
        this.reloader = new ConfigReloader(live, assembly.parts(), hooks, neverStarted, plane, assembly::member);
    }

    /** As on SIGHUP. Returns whether the file was accepted. */
    public boolean reload() {
        return reloader.reload(this).isEmpty();
    }

    @Override
    public AgentConfig load() throws AgentConfigException {
        return new AgentConfigLoader(Map.of(), () -> "n0")
                .load(new ConfigFlags(Map.of(), Optional.of(file.toString())))
                .config();
    }

    @Override
    public void setLogLevel(Level level) {}
}
