package dev.quorumvip.agent.net.datagram;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.slf4j.Logger;

/**
 * Logs when the kernel starts to refuse datagrams to a node, when the reason changes, and when it accepts them again.
 * Not safe for use by several threads.
 */
final class SendLog {
    /** More nodes than a cluster has. Beyond that, the oldest refusal is forgotten, and logged again when it recurs. */
    static final int MAX_DESTINATIONS = 256;

    /** So many datagrams in a row must be accepted. A filter that drops only some would fill the log otherwise. */
    static final int RECOVERED_AFTER = 50;

    private final Logger log;
    private final SequencedMap<ClusterAddress, Refusal> refused = new LinkedHashMap<>();

    private record Refusal(String reason, int sentSince) {}

    SendLog(Logger log) {
        this.log = log;
    }

    void sent(ClusterAddress to) {
        Refusal last = refused.isEmpty() ? null : refused.get(to);
        if (last == null) {
            return;
        }
        if (last.sentSince + 1 < RECOVERED_AFTER) {
            refused.put(to, new Refusal(last.reason, last.sentSince + 1));
        } else {
            refused.remove(to);
            log.atInfo().addKeyValue("node", to).log("datagrams can be sent again");
        }
    }

    void failed(ClusterAddress to, String reason) {
        Refusal last = refused.put(to, new Refusal(reason, 0));
        if (last == null || !reason.equals(last.reason)) {
            log.atWarn()
                    .addKeyValue("node", to)
                    .addKeyValue("reason", reason)
                    .log("datagrams cannot be sent; check routes and firewall rules on this machine");
        }
        if (refused.size() > MAX_DESTINATIONS) {
            refused.pollFirstEntry();
        }
    }
}
