package dev.quorumvip.cli.text;

import dev.quorumvip.api.Finding;
import dev.quorumvip.api.Verdict;
import java.util.List;
import java.util.Optional;

/** The verdict and the findings as text. */
final class FindingText {
    private FindingText() {}

    static String of(Verdict verdict) {
        return verdict.severity() + ": " + TextTable.clean(verdict.headline()) + "\n"
                + TextTable.clean(verdict.summary());
    }

    /** A line for each finding, and one below it with the next step; empty if there are none. */
    static Optional<String> of(List<Finding> findings) {
        TextTable table = new TextTable();
        for (Finding finding : findings) {
            table.row(finding.severity().name(), finding.subject(), finding.cause());
            if (!finding.nextStep().isEmpty()) {
                table.row(" ", " ", "→ " + finding.nextStep());
            }
        }
        return findings.isEmpty() ? Optional.empty() : Optional.of(table.toString());
    }
}
