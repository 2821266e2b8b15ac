package dev.quorumvip.agent.status;
import dev.quorumvip.agent.model.finding.Diagnostic;
import java.util.Optional;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.status.catalogue.Catalogue;
import dev.quorumvip.agent.status.catalogue.Names;

import static dev.quorumvip.api.Severity.CRITICAL;
import static dev.quorumvip.api.Severity.WARNING;

import dev.quorumvip.agent.model.check.AllowedCommands;
import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.model.finding.Outage;
import dev.quorumvip.api.CheckStatus;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.HealthReport;
import dev.quorumvip.api.VipHealthStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Findings that only an agent can make about its own machine. */
public final class MachineFindings {
    /** The code of a finding about a node that is in no cluster. */
    public static final String NO_CLUSTER = "NO_CLUSTER";

    private static final String FAILING = "FAILING";

    private MachineFindings() {}

    /** The latest result of a check, or empty if it has not run yet. Only a refused check fails without one. */
    public static String result(CheckStatus check) {
        return Objects.requireNonNullElse(
                check.lastResult(), check.state().equals(FAILING) ? CheckPolicy.NOT_ALLOWED : "");
    }

    public static Finding noQuorum(String node) {
        return Catalogue.describe(new Diagnostic.NoQuorum(node, Optional.empty()));
    }

    public static Finding noQuorum(String node, Outage outage) {
        return Catalogue.describe(new Diagnostic.NoQuorum(node, Optional.of(outage)));
    }

    public static Finding cpuStarved() {
        return Catalogue.describe(MachineDiagnostic.Plain.CPU_STARVED);
    }

    /** One finding for each way in which a health check fails. */
    public static List<Finding> ofChecks(HealthReport report) {
        record Failure(String check, String result, boolean decisive) {}
        Map<Failure, List<String>> failures = new LinkedHashMap<>();
        for (VipHealthStatus vip : report.vips()) {
            for (CheckStatus check : vip.checks()) {
                if (check.state().equals(FAILING)) {
                    Failure failure = new Failure(
                            check.name(), result(check), vip.health().equals(FAILING));
                    failures.computeIfAbsent(failure, any -> new ArrayList<>()).add(vip.vip());
                }
            }
        }
        List<Finding> findings = new ArrayList<>();
        failures.forEach((failure, vips) -> findings.add(Finding.of(
                        WARNING,
                        "HEALTH_CHECK_FAILS",
                        "health check '" + failure.check + "' of " + Names.vips(vips) + " fails: " + failure.result,
                        remedy(failure.result) + ". Until then, this node "
                                + (failure.decisive ? "is unhealthy and cannot take over" : "has a lower priority"))
                .forVips(vips)));
        return findings;
    }

    /** A result does not tell whether the service, the check or the agent is at fault. */
    private static String remedy(String result) {
        return result.equals(CheckPolicy.NOT_ALLOWED)
                ? "add the command to '" + AllowedCommands.KEY + "' in the configuration file, and reload the agent"
                : "repair the service, or correct the check";
    }

    /** A finding if the agent's file has hooks for VIPs that do not exist. */
    public static List<Finding> ofHooks(Set<String> hooks, Set<String> vips) {
        List<String> unknown =
                hooks.stream().filter(vip -> !vips.contains(vip)).sorted().toList();
        return unknown.isEmpty()
                ? List.of()
                : List.of(Finding.of(
                        WARNING,
                        "UNKNOWN_VIP",
                        "a hook refers to a virtual IP that does not exist: " + Names.listed(unknown),
                        "check the names with 'quorumvip vip list', and correct 'hooks' in the configuration file"));
    }
}
