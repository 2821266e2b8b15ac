package dev.quorumvip.agent.app.member;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Proof;
import dev.quorumvip.agent.quorum.proof.DiskRehearsal;
import dev.quorumvip.agent.quorum.proof.RoundTrips;
import dev.quorumvip.agent.serving.fence.FencePlan;
import dev.quorumvip.agent.serving.local.LocalHolder;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Combines the results of this node's rehearsals. Use it on the loop. */
final class OwnProof {
    private final AgentParts parts;
    private final DiskRehearsal disk;
    private final RoundTrips roundTrips;

    OwnProof(AgentParts parts, DiskRehearsal disk, RoundTrips roundTrips) {
        this.parts = parts;
        this.disk = disk;
        this.roundTrips = roundTrips;
    }

    /** Empty until each rehearsal has a result. */
    Optional<Proof> of(VoterSet voters, LocalHolder holder) {
        Duration limit = parts.fence().plan().bindWindow();
        long now = parts.loop().now();
        // A witness binds no address, so its round trips do not matter. The other members measure theirs to it.
        Set<NodeId> needed =
                parts.nodeDefault().isNone() ? Set.of() : voters.members().keySet();
        return disk.state()
                .flatMap(state -> roundTrips
                        .to(needed, limit)
                        .map(trips -> new Proof(
                                state,
                                disk.sync(),
                                !holder.rehearsalFails(),
                                age(holder, now),
                                limit,
                                trips.stream()
                                        .map(Proof.RoundTrip::duration)
                                        .max(Comparator.naturalOrder())
                                        .filter(longest -> longest.compareTo(limit) >= 0)
                                        .map(longest -> FencePlan.leaseFor(
                                                longest, parts.fence().gap().isEmpty()))
                                        .orElse(Duration.ZERO),
                                trips)));
    }

    /** The age of the older proof; empty unless both have passed. A witness rehearses no takeover. */
    private Optional<Duration> age(LocalHolder holder, long now) {
        OptionalLong takeover = parts.nodeDefault().isNone() ? OptionalLong.of(now) : holder.lastRehearsal();
        return disk.provenAt()
                .filter(any -> takeover.isPresent())
                .map(at -> Duration.ofNanos(Math.max(now - at, now - takeover.getAsLong())));
    }
}
