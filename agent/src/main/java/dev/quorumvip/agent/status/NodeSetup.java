package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.api.HealthReport;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * The configuration and machine state that a node's status needs.
 *
 * @param name the node's name in its configuration
 * @param restIsOpen whether every client of the REST port may make changes
 * @param expedite expedites a check, given the names of its VIP and of the check; false if this node does not run it
 * @param portProblems the current problems with the cluster port
 * @param background runs work that reads files, off the agent's loop
 */
public record NodeSetup(
        String name,
        Instant startedAt,
        FailoverProfile profile,
        boolean restIsOpen,
        Supplier<CheckPolicy> checkPolicy,
        Supplier<HealthReport> health,
        BiPredicate<String, String> expedite,
        Supplier<List<Diagnostic>> portProblems,
        KernelSettings kernel,
        Executor background) {}
