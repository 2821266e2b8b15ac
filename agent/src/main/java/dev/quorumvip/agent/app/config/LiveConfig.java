package dev.quorumvip.agent.app.config;

import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.serving.hook.Hook;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * The configuration of a running agent: the one it started with, and the settings that reloads have replaced since. Safe for use
 * by several threads.
 */
public final class LiveConfig {
    /** Components of {@link AgentConfig}. All others need a restart. */
    private static final Set<String> RELOADABLE = Set.of("hooks", "labels", "logLevel", "allowedCommands");

    /** No restart applies them to an existing cluster. */
    private static final String FOUNDING_VIPS = "foundingVips";

    /** The components that are not named like their YAML keys. */
    private static final Map<String, String> KEYS = Map.of(
            "allowedCommands", "allowed-check-commands",
            "units", UnitSettings.KEY,
            "clusterSecret", "cluster-secret-file",
            "tls", "tls-cert-file, tls-key-file or tls-ca-file",
            "timing", "lease-duration or renew-interval");

    private final AgentConfig started;
    private volatile AgentConfig loaded;

    public LiveConfig(AgentConfig started) {
        this.started = started;
        this.loaded = started;
    }

    /** For the settings that need a restart. */
    public AgentConfig started() {
        return started;
    }

    public SortedMap<String, Hook> hooks() {
        return loaded.hooks();
    }

    public SortedMap<String, String> labels() {
        return loaded.labels();
    }

    public CheckPolicy checkPolicy() {
        return new CheckPolicy(
                started.nodeName(), loaded.allowedCommands(), started.iface().isNone());
    }

    /** Takes the reloadable settings of {@code next}, and returns the keys of those that have changed. */
    public synchronized List<String> reloaded(AgentConfig next) {
        List<String> changed = differences(loaded, next).stream()
                .filter(RELOADABLE::contains)
                .map(LiveConfig::key)
                .toList();
        loaded = next;
        return changed;
    }

    /** The keys of the settings that have changed in the file, and need a restart. */
    public List<String> needRestart() {
        List<String> differences = differences(started, loaded);
        return differences.stream()
                .filter(name -> !RELOADABLE.contains(name) && !name.equals(FOUNDING_VIPS))
                // A member needs neither, and their host names may resolve only at times.
                .filter(name -> !Set.of("join", "initialPeers").contains(name)
                        || PeerRules.memberIn(started.dataDir()).isEmpty())
                .filter(name -> !name.equals("clusterSecret") || !isWatched(loaded.clusterSecret()))
                .filter(name -> !name.equals("timing") || !differences.contains("failoverProfile"))
                .map(LiveConfig::key)
                .toList();
    }

    /** Whether the secret is in the file that the agent watches. */
    private boolean isWatched(Optional<ClusterSecret> secret) {
        return started.clusterSecret().map(ClusterSecret::readAgain).equals(secret);
    }

    /** Whether {@code vips:} has changed in the file, which has no effect on an existing cluster. */
    public boolean foundingVipsChanged() {
        return !started.foundingVips().equals(loaded.foundingVips());
    }

    /** By reflection, so that a new setting is never ignored in silence. */
    private static List<String> differences(AgentConfig one, AgentConfig other) {
        return Arrays.stream(AgentConfig.class.getRecordComponents())
                .filter(setting -> !value(setting, one).equals(value(setting, other)))
                .map(RecordComponent::getName)
                .toList();
    }

    private static Object value(RecordComponent setting, AgentConfig config) {
        try {
            return setting.getAccessor().invoke(config);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot read " + setting, e);
        }
    }

    private static String key(String component) {
        return KEYS.getOrDefault(component, component.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT));
    }
}
