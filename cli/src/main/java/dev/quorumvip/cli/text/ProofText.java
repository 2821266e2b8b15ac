package dev.quorumvip.cli.text;

import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.ProofStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The members' latest rehearsals of a failover, as a table. */
final class ProofText {
    private ProofText() {}

    /** Empty if no member has reported any. */
    static Optional<String> of(List<MemberStatus> members) {
        TextTable table = new TextTable().row("MEMBER", "LAST PROOF", "DISK", "SYNC", "ROUND TRIP");
        for (MemberStatus member : members) {
            ProofStatus proof = member.proof();
            if (proof == null) {
                table.row(member.name(), "unknown", "unknown", "-", "-");
            } else {
                table.row(member.name(), lastProof(proof), proof.disk(), proof.syncMillis() + " ms", roundTrip(proof));
            }
        }
        return Optional.of(table.toString()).filter(any -> members.stream().anyMatch(member -> member.proof() != null));
    }

    private static String lastProof(ProofStatus proof) {
        Long age = proof.lastPassedMillisAgo();
        return (age == null ? "never" : RelativeTime.length(Duration.ofMillis(age)) + " ago")
                + (proof.passes() ? "" : ", fails now");
    }

    private static String roundTrip(ProofStatus proof) {
        Long millis = proof.roundTripMillis();
        return millis == null
                ? "-"
                : millis + " ms"
                        + (proof.distantVoters().isEmpty()
                                ? ""
                                : ", too long to " + String.join(", ", proof.distantVoters()));
    }
}
