package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.api.CheckStatus;
import dev.quorumvip.api.HealthReport;
import dev.quorumvip.api.VipHealthStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The health checks that fail on this node. Only a check that is not allowed fails without a result. */
public final class FailingChecks {
    private static final String FAILING = "FAILING";

    private FailingChecks() {}

    /** The latest result of a check, or empty if it has not run yet. */
    public static String result(CheckStatus check) {
        return Objects.requireNonNullElse(
                check.lastResult(), check.state().equals(FAILING) ? CheckPolicy.NOT_ALLOWED : "");
    }

    /** One finding for each way in which a check fails. */
    static List<Diagnostic> of(HealthReport report) {
        record Failure(String check, Optional<String> result, boolean decisive) {}
        Map<Failure, List<String>> failures = new LinkedHashMap<>();
        for (VipHealthStatus vip : report.vips()) {
            // A check with a weight or a role is reported by itself, as VIP/CHECK.
            String name = vip.vip().replaceFirst("/.*", "");
            boolean weighted = !name.equals(vip.vip());
            for (CheckStatus check : vip.checks()) {
                boolean role = Boolean.TRUE.equals(check.role());
                // A role check that runs is expected to fail on all nodes but one.
                if (check.state().equals(FAILING) && !(role && check.lastResult() != null)) {
                    Failure failure = new Failure(
                            check.name(),
                            Optional.ofNullable(check.lastResult()),
                            (role || !weighted) && vip.health().equals(FAILING));
                    failures.computeIfAbsent(failure, any -> new ArrayList<>()).add(name);
                }
            }
        }
        List<Diagnostic> found = new ArrayList<>();
        failures.forEach((failure, vips) ->
                found.add(new MachineDiagnostic.CheckFails(failure.check, vips, failure.result, failure.decisive)));
        return found;
    }
}
