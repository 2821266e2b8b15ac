package dev.quorumvip.agent.net.control;

import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.ConflictPolicy;
import dev.quorumvip.agent.quorum.recovery.MemberSurvey;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.api.RecoveryPlan;
import dev.quorumvip.api.RecoveryPlan.Peer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Describes what a recovery would do and risk. */
final class RecoveryPlans {
    private RecoveryPlans() {}

    /** @param witness whether this node can hold no VIP */
    static RecoveryPlan of(
            MemberSurvey survey,
            SavedDefinitions own,
            Optional<UUID> recoveredFrom,
            Optional<String> refusal,
            boolean witness) {
        List<Peer> members = survey.members().stream()
                .map(member -> new Peer(
                        own.nameOf(member),
                        member.toString(),
                        survey.voters().contains(member),
                        survey.answers(member),
                        survey.hasNewer(member, own)))
                .toList();
        return new RecoveryPlan(
                survey.clusterId().toString(),
                recoveredFrom.map(UUID::toString).orElse(null),
                refusal.orElse(null),
                own.logIndex(),
                own.vips().stream().map(SavedDefinitions.Vip::name).toList(),
                members,
                refusal.isPresent() ? List.of() : warnings(members, own, witness));
    }

    private static List<String> warnings(List<Peer> members, SavedDefinitions own, boolean witness) {
        List<String> warnings = new ArrayList<>();
        peers(members, peer -> !peer.answers())
                .ifPresent(silent -> warnings.add("make sure that these machines are switched off: " + silent
                        + ". A machine that is running but unreachable can keep its virtual IPs until "
                        + "it is notified of the recovery. A virtual IP can then be on two machines. The new "
                        + "cluster probes each address before using it, but a probe cannot cross a "
                        + "network partition"));
        warnings.add(
                own.members().isEmpty()
                        ? "this node has no definitions, so the new cluster starts without virtual IPs: run the recovery on another surviving member, or apply a backup afterwards"
                        : "changes that were not replicated to this node are lost. A machine that has them saves them to a file when it rejoins. To see the definitions that the "
                                + "recovery keeps, run 'quorumvip vip list -o yaml' on this node");
        peers(members, Peer::newer)
                .ifPresent(newer ->
                        warnings.add("newer definitions are on " + newer + ": run the recovery there instead"));
        vips(own, definition -> definition.conflictPolicy() == ConflictPolicy.REPORT)
                .ifPresent(vips -> warnings.add(
                        "these virtual IPs have 'conflictPolicy: report', so the new cluster binds them even if "
                                + "another machine already uses their addresses: "
                                + vips));
        vips(own, VipDefinition::paused)
                .ifPresent(vips -> warnings.add(
                        "these virtual IPs are paused and stay unassigned until you resume them: " + vips));
        if (witness) {
            warnings.add("this node is a witness: no virtual IP is served until another machine has joined");
        }
        return warnings;
    }

    private static Optional<String> peers(List<Peer> members, Predicate<Peer> which) {
        return Optional.of(members.stream().filter(which).map(Peer::name).collect(Collectors.joining(", ")))
                .filter(names -> !names.isEmpty());
    }

    private static Optional<String> vips(SavedDefinitions own, Predicate<VipDefinition> which) {
        return Optional.of(own.vips().stream()
                        .filter(vip -> which.test(vip.definition()))
                        .map(SavedDefinitions.Vip::name)
                        .collect(Collectors.joining(", ")))
                .filter(names -> !names.isEmpty());
    }
}
