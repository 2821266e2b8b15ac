package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.protocol.Message.Inability;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.quorum.nodes.AbilityReport;
import dev.quorumvip.agent.quorum.nodes.LastRenewal;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A member's claim to a cluster's {@linkplain OnlyVote only vote}. The greater claim is the better one, and the components count
 * in their order. Health only decides between members that both hold VIPs, or against a member that cannot serve at all.
 *
 * @param dependable whether the member serves or could serve, passes the checks of a control plane's VIP, and is not
 *     {@linkplain Availability#avoided avoided}
 * @param serves whether it holds a VIP
 * @param healthy whether it holds a VIP, and could serve all VIPs that select it
 */
record VoteClaim(boolean dependable, boolean serves, boolean healthy) implements Comparable<VoteClaim> {
    private static final Comparator<VoteClaim> ORDER = Comparator.comparing(VoteClaim::dependable)
            .thenComparing(VoteClaim::serves)
            .thenComparing(VoteClaim::healthy);

    static VoteClaim of(Member member, ClusterState state, boolean avoided, NodeTable peers, long now) {
        Optional<AbilityReport> report = peers.abilities(member.id(), now);
        List<Vip> selecting = state.vips().values().stream()
                .filter(vip -> vip.definition().selects(member.name(), member.labels()))
                .toList();
        boolean serves = state.isHolder(member.id());
        // A missing result does not count against a holder, or each new VIP would be a reason to move.
        Predicate<Vip> passes = vip -> !vip.definition().needsEligibility()
                || report.filter(known -> known.covers(vip.number()))
                        .map(known -> passes(known.inability(vip.number()).map(Inability::reason), serves)
                                && passes(known.lackOfRole(vip.number()), serves))
                        .orElse(serves);
        boolean couldServe = peers.of(member.id()).filter(LastRenewal::eligible).isPresent()
                && (state.vips().isEmpty() || selecting.stream().anyMatch(passes));
        return new VoteClaim(
                !avoided
                        && (serves || couldServe)
                        && selecting.stream().filter(Vip::ofControlPlane).allMatch(passes),
                serves,
                serves && selecting.stream().allMatch(passes));
    }

    private static boolean passes(Optional<InabilityReason> inability, boolean ifUnchecked) {
        return inability
                .map(reason -> switch (reason) {
                    case LOWERED -> true;
                    case UNCHECKED, ROLE_UNCHECKED -> ifUnchecked;
                    default -> false;
                })
                .orElse(true);
    }

    @Override
    public int compareTo(VoteClaim other) {
        return ORDER.compare(this, other);
    }
}
