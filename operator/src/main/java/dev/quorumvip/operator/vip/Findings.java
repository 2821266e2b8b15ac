package dev.quorumvip.operator.vip;

import dev.quorumvip.api.Finding;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.vip.Conditions.Word;
import java.util.List;
import java.util.stream.Collectors;

/** The condition {@code Healthy}: the agents' findings about a VIP, its nodes and the cluster. */
final class Findings {
    /** Limits the size of a status. */
    private static final int SHOWN = 5;

    private Findings() {}

    static Word of(String vip, QuorumView view) {
        if (view.findings().isEmpty()) {
            return Word.unknown("OlderAgents", "agents before 0.3.0 report no findings");
        }
        List<Finding> findings = view.findingsOf(vip);
        if (findings.isEmpty()) {
            return Word.yes("NoFindings", "");
        }
        String shown = findings.stream()
                .limit(SHOWN)
                .map(finding -> finding.severity() + " [" + finding.subject() + "] " + finding.cause()
                        + (finding.nextStep().isEmpty() ? "" : ". Next step: " + finding.nextStep()))
                .collect(Collectors.joining("\n"));
        return Word.no(
                Eligibility.camelCase(findings.getFirst().code()),
                shown + (findings.size() > SHOWN ? "\n'quorumvip status' in an agent's Pod shows more" : ""));
    }
}
