package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.check.ExecCheck;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.check.HttpCheck;
import dev.quorumvip.agent.model.definition.VipDefinition;
import java.util.Collection;
import java.util.Map;

/**
 * Estimates the heap that the state takes in an agent, including what is derived from it: bindings, checks, filters, metrics,
 * responses and snapshots. docs/reference/LIMITS.md states the weights.
 *
 * <p>{@link Command.Limited} is decided by this size, so the size of an existing definition must never change. A new field that
 * can be large needs a weight here.
 */
public final class StateSize {
    private static final int MEBIBYTE = 1 << 20;

    /** A VIP, an address or a check. A held VIP with one of each was measured at 10 KB. */
    private static final int PART = 4_096;

    /** A port is also kept as a key of the filter. The time to read the filter back grows with the square of their number. */
    private static final int PORT = 1_024;

    /** An entry of a list or a map. */
    private static final int ENTRY = 256;

    /** Text is copied into responses and snapshots, and certificates are parsed. */
    private static final int CHARACTER = 8;

    /** The length of a character that JSON escapes. */
    private static final int ESCAPED = 6;

    private StateSize() {}

    /** The limit for this process: a third of its heap, in whole MiB. */
    public static long limit() {
        return Math.ceilDiv(Runtime.getRuntime().maxMemory(), 3L * MEBIBYTE) * MEBIBYTE;
    }

    public static long of(ClusterState state) {
        long size = state.table().definitionsSize();
        for (Member member : state.members().values()) {
            size += of(member.labels());
        }
        return size;
    }

    /** Whether a change is allowed. One that does not grow the state always is, so that an overfull state can be reduced. */
    public static boolean allows(ClusterState before, ClusterState after, long limit) {
        return of(after) <= Math.max(limit, of(before));
    }

    static long of(VipDefinition vip) {
        long addresses = vip.addresses().size();
        long networks =
                (long) vip.egress().from().size() + vip.egress().except().size();
        return PART
                + addresses * (PART + (long) vip.ports().size() * PORT + networks * ENTRY)
                + of(vip.nodes())
                + of(vip.nodeSelector())
                + of(vip.priorities().keySet())
                + vip.healthChecks().stream().mapToLong(StateSize::of).sum();
    }

    private static long of(HealthCheck check) {
        long size = PART + of(check.timing().nodes());
        if (check instanceof HttpCheck http) {
            size += of(http.path())
                    + of(http.headers())
                    + of(http.body().orElse(""))
                    + of(http.tls().ca().orElse(""));
        } else if (check instanceof ExecCheck exec) {
            size += of(exec.command());
        }
        return size;
    }

    private static long of(Map<String, String> entries) {
        return of(entries.keySet())
                + entries.values().stream().mapToLong(StateSize::of).sum();
    }

    private static long of(Collection<String> entries) {
        return entries.stream().mapToLong(entry -> ENTRY + of(entry)).sum();
    }

    private static long of(String text) {
        long escaped =
                text.chars().filter(c -> c > '~' || (c < ' ' && c != '\n')).count();
        return CHARACTER * (text.length() + (ESCAPED - 1) * escaped);
    }
}
