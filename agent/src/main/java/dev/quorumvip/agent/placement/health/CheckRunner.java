package dev.quorumvip.agent.placement.health;

import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.model.check.HealthCheck;
import java.util.function.Consumer;

/** Runs a health check once, apart from those of the VIPs. Thread-safe. */
public interface CheckRunner {
    /** Which checks this node runs now. */
    CheckPolicy policy();

    /** Runs a check that the policy allows. {@code then} is called on another thread. */
    void runOnce(HealthCheck check, Consumer<ProbeResult> then);
}
