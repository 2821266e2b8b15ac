package dev.quorumvip.operator.service.plan;

import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.api.VipTransition;
import dev.quorumvip.operator.quorum.QuorumView;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the VIPs that have just come up: new ones, those of agents that were restarted, and all after the quorum has returned.
 * These may be spread once the agents have settled. An address that has failed over stays, and so does one that was moved.
 */
public final class FreshAddresses {
    /** How long after its assignment a VIP may be spread. */
    static final Duration FRESH = Duration.ofMinutes(2);

    /** How long the available members must be the same. A rollout restarts the next agent sooner. */
    static final Duration SETTLED = Duration.ofSeconds(15);

    /** How long after the quorum's return a failover counts as part of the start. */
    static final Duration STARTING = Duration.ofSeconds(30);

    private static final Set<String> PLANNED_STARTS = Set.of("FIRST_ASSIGNMENT", "NODE_STOPPING");
    private static final Set<String> COLD_STARTS = Set.of("SESSION_EXPIRED", "NODE_RESTARTED");

    private Set<String> available = Set.of();
    private Instant changedAt = Instant.EPOCH;
    private Instant confirmedAt = Instant.EPOCH;

    /** The names of the VIPs that may be spread now. Must see every change of the view's members. */
    public Set<String> of(QuorumView view, Instant now) {
        Set<String> members = view.members().values().stream()
                .filter(member -> Boolean.TRUE.equals(member.live()) && !member.drained())
                .map(MemberStatus::name)
                .collect(Collectors.toSet());
        if (!members.equals(available)) {
            confirmedAt = available.isEmpty() ? now : confirmedAt;
            available = members;
            changedAt = now;
        }
        if (now.isBefore(changedAt.plus(SETTLED))) {
            return Set.of();
        }
        return view.vips().values().stream()
                .filter(vip -> vip.lastTransition() != null && isFresh(vip.lastTransition(), now))
                .map(VipStatus::name)
                .collect(Collectors.toSet());
    }

    private boolean isFresh(VipTransition last, Instant now) {
        boolean coldStart = COLD_STARTS.contains(last.reason()) && last.at().isBefore(confirmedAt.plus(STARTING));
        return now.isBefore(last.at().plus(FRESH)) && (coldStart || PLANNED_STARTS.contains(last.reason()));
    }
}
