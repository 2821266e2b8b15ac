package dev.quorumvip.agent.app.config;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.serving.hook.Hook;
import dev.quorumvip.tls.TlsFiles;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What could be understood of a configuration that need be neither complete nor right. Settings are as in {@link AgentConfig},
 * and empty if they were not given or are wrong.
 *
 * @param bindHttp the default if not given
 * @param iface empty for a witness as well
 * @param witness whether it has no interface, and so holds nothing
 * @param checkCommands the commands that the file allows for health checks
 * @param peers the entries of {@code join} and {@code initial-peers} without this agent itself
 * @param missing required settings that nobody gave
 * @param problems everything wrong with what was given
 * @param warnings everything that works but should be looked at
 * @param complete the whole, if nothing is missing or wrong
 */
public record ConfigInspection(
        Optional<Path> dataDir,
        Optional<ClusterAddress> bindCluster,
        Optional<HostPort> bindHttp,
        Optional<String> iface,
        boolean witness,
        Optional<TlsFiles> tls,
        SortedMap<String, Hook> hooks,
        List<List<String>> checkCommands,
        List<ClusterAddress> peers,
        List<ConfigKey> missing,
        List<ConfigProblem> problems,
        List<ConfigProblem> warnings,
        Optional<AgentConfig> complete) {

    /** What to do if {@link #isNotSetUp}. */
    public static final String NOT_SET_UP =
            "this machine is not set up yet: run 'quorumvip init ADDRESS/PREFIX' to create a cluster. To join a cluster, run the 'quorumvip join' command that init printed on the first machine. Alternatively, set initial-peers in the configuration file";

    public ConfigInspection {
        hooks = Collections.unmodifiableSortedMap(new TreeMap<>(hooks));
        checkCommands = List.copyOf(checkCommands);
        peers = List.copyOf(peers);
        missing = List.copyOf(missing);
        problems = inOrderOfKeys(problems);
        warnings = inOrderOfKeys(warnings);
    }

    /** Whether it names no cluster address and no peers, like the file that the package installs. */
    public boolean isNotSetUp() {
        return missing.equals(List.of(ConfigKey.BIND_CLUSTER))
                && peers.isEmpty()
                && problems.stream().noneMatch(problem -> problem.key().equals(ConfigKey.JOIN.yaml()));
    }

    static List<ConfigProblem> inOrderOfKeys(List<ConfigProblem> problems) {
        List<String> order = ConfigKey.yamlNames();
        return problems.stream()
                .sorted(Comparator.comparingInt(problem -> order.indexOf(problem.key())))
                .toList();
    }
}
