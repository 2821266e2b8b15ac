package dev.quorumvip.agent.net.datagram;

import dev.quorumvip.agent.net.datagram.Opening.Dropped;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import org.slf4j.Logger;

/**
 * Logs dropped datagrams, at most once a minute for each reason, so that a sender cannot fill the log. Not safe for use
 * by several threads.
 */
final class DropLog {
    static final Duration INTERVAL = Duration.ofMinutes(1);

    /** How many datagrams were dropped without a log line since the last one for the same reason. */
    private record Unlogged(long untilNanos, long dropped) {}

    private final Logger log;
    private final Map<DropReason, Unlogged> unlogged = new EnumMap<>(DropReason.class);

    DropLog(Logger log) {
        this.log = log;
    }

    void dropped(Dropped dropped, SocketAddress from, long nowNanos) {
        Unlogged before = unlogged.get(dropped.reason());
        if (before != null && nowNanos - before.untilNanos() < 0) {
            unlogged.put(dropped.reason(), new Unlogged(before.untilNanos(), before.dropped() + 1));
            return;
        }
        unlogged.put(dropped.reason(), new Unlogged(nowNanos + INTERVAL.toNanos(), 0));
        log.atWarn()
                .addKeyValue("reason", dropped.reason())
                .addKeyValue("node", from)
                .addKeyValue("detail", dropped.detail())
                .addKeyValue("more", before == null ? 0 : before.dropped())
                .log("datagram dropped; {}", dropped.reason().advice());
    }
}
