package dev.quorumvip.agent.elect.config;

import dev.quorumvip.agent.app.config.ConfigProblem;
import java.util.List;

/** A valid configuration, and what should be corrected all the same. */
public record LoadedElectConfig(ElectConfig config, List<ConfigProblem> warnings) {
    public LoadedElectConfig {
        warnings = List.copyOf(warnings);
    }
}
