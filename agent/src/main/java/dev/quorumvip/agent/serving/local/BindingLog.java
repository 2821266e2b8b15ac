package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.holder.HolderLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Logs "VIP bound" with the reason and the former holder. A node binds a VIP on the leader's notice, which has neither. So the
 * line waits until the state that this node knows has the assignment, and says how long it has waited.
 */
public final class BindingLog {
    /** A spare asks the leader once a second, and its first answer may take several. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private record Origin(String reason, Optional<String> from) {
        /** It was removed, for example when the lease expired, and no other node had it meanwhile. */
        static final Origin REBOUND = new Origin("REBOUND", Optional.empty());

        static final Origin UNKNOWN = new Origin("UNKNOWN", Optional.empty());
    }

    private record Waiting(HeldVip held, boolean again, long sinceNanos) {}

    private record Line(Origin origin, long delayMillis) {}

    private final HolderParts parts;
    private final List<Waiting> waiting = new ArrayList<>();
    private final Set<GrantNumber> boundBefore = new HashSet<>();
    private final Supplier<ClusterState> newest;

    BindingLog(HolderParts parts, Supplier<ClusterState> newest) {
        this.newest = newest;
        this.parts = parts;
    }

    /** @param assigned all VIPs that this node may hold */
    void bound(List<HeldVip> vips, List<AssignedVip> assigned) {
        if (boundBefore.size() > 2 * assigned.size()) {
            boundBefore.retainAll(assigned.stream().map(AssignedVip::grant).collect(Collectors.toSet()));
        }
        long now = parts.loop().now();
        for (HeldVip held : vips) {
            waiting.add(new Waiting(held, !boundBefore.add(held.vip().grant()), now));
        }
        write(now, false);
    }

    /** Writes the lines whose origin is known by now, or that have waited too long. */
    public void tick() {
        if (!waiting.isEmpty()) {
            write(parts.loop().now(), false);
        }
    }

    /** Writes all lines. Call it before VIPs are removed, to keep the order. */
    void flush() {
        if (!waiting.isEmpty()) {
            write(parts.loop().now(), true);
        }
    }

    private void write(long now, boolean all) {
        Map<Line, List<HeldVip>> lines = new LinkedHashMap<>();
        waiting.removeIf(each -> {
            long delay = now - each.sinceNanos;
            Optional<Origin> origin = origin(each)
                    .or(() -> all || delay > PATIENCE.toNanos() ? Optional.of(Origin.UNKNOWN) : Optional.empty());
            origin.ifPresent(known -> lines.computeIfAbsent(
                            new Line(known, TimeUnit.NANOSECONDS.toMillis(delay)), line -> new ArrayList<>())
                    .add(each.held));
            return origin.isPresent();
        });
        lines.forEach((line, vips) -> {
            Map<String, Object> details = new LinkedHashMap<>();
            details.put("reason", line.origin.reason);
            line.origin.from.ifPresent(from -> details.put("from", from));
            if (line.delayMillis > 0) {
                details.put("ago_ms", line.delayMillis);
            }
            HolderLog.bound(vips, details);
        });
    }

    private Optional<Origin> origin(Waiting binding) {
        if (binding.again) {
            return Optional.of(Origin.REBOUND);
        }
        AssignedVip bound = binding.held.vip();
        ClusterState state = newest.get();
        return state.vip(bound.vip())
                .filter(vip -> vip.assignment()
                        .filter(assignment -> assignment.grant().equals(bound.grant()))
                        .isPresent())
                .flatMap(Vip::lastTransition)
                .map(move -> new Origin(move.reason().name(), move.from().map(from -> nameOf(from, state))));
    }

    private static String nameOf(NodeId node, ClusterState state) {
        return state.member(node).map(Member::name).orElse(node.toString());
    }
}
