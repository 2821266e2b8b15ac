package dev.quorumvip.agent.quorum.session;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.Downtime;
import dev.quorumvip.agent.runtime.AgentLoop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Tells the leader how long the applications of revoked VIPs have been down, so that their outages include that. */
public final class DowntimeReport {
    /** After the handover, and before the leader records its timing. Twice, because a datagram may be lost. */
    private static final List<Duration> SEND_AFTER = List.of(Duration.ofMillis(75), Duration.ofMillis(200));

    private final AgentLoop loop;
    private final Function<String, Optional<Long>> failingSince;
    private final Consumer<List<Downtime>> tellLeader;

    /** @param failingSince by a VIP's name, when its application stopped working; empty if it works */
    public DowntimeReport(
            AgentLoop loop, Function<String, Optional<Long>> failingSince, Consumer<List<Downtime>> tellLeader) {
        this.loop = loop;
        this.failingSince = failingSince;
        this.tellLeader = tellLeader;
    }

    /** Call it before the VIPs are removed: some checks end then. */
    public void revoked(List<AssignedVip> vips) {
        Map<GrantNumber, Long> since = new TreeMap<>();
        for (AssignedVip vip : vips) {
            failingSince.apply(vip.vip()).ifPresent(nanos -> since.put(vip.grant(), nanos));
        }
        if (!since.isEmpty()) {
            SEND_AFTER.forEach(delay -> loop.after(delay, () -> send(since)));
        }
    }

    private void send(Map<GrantNumber, Long> since) {
        long now = loop.now();
        tellLeader.accept(since.entrySet().stream()
                .map(each -> new Downtime(each.getKey(), Duration.ofNanos(Math.max(0, now - each.getValue()))))
                .toList());
    }
}
