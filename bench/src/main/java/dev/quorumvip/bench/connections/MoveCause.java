package dev.quorumvip.bench.connections;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.fault.Fault;
import dev.quorumvip.e2e.fault.Services;
import dev.quorumvip.e2e.net.Node;
import java.util.List;
import java.util.Locale;

/** Why the VIP leaves its holder. */
@SuppressWarnings("ImmutableEnumChecker") // made by List.of
enum MoveCause {
    /** {@code vip move}; only our agents have it. */
    MOVE,
    TERM(Fault.TERMINATE),
    STOP(Fault.PAUSE),
    KILL(Fault.KILL),
    LINK_DOWN(Fault.UNPLUG),
    /** Neither the holder's process nor its kernel is heard again. */
    POWER_OFF(Fault.ISOLATE, Fault.KILL);

    private final List<Fault> faults;

    MoveCause(Fault... faults) {
        this.faults = List.of(faults);
    }

    String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether the holder can close its side before the fault is repaired. */
    boolean isPlanned() {
        return this == MOVE || this == TERM;
    }

    void inject(Services services, Node holder) {
        faults.forEach(fault -> fault.inject(services, holder));
        if (this == MOVE && services instanceof Cluster cluster) {
            Node next = cluster.nodes().get(holder.number() % cluster.nodes().size());
            cluster.rest(holder).request("POST", "/v1/vips/default/move", "{\"to\":\"" + next.name() + "\"}");
        }
    }

    void repair(Services services, Node holder) {
        faults.forEach(fault -> fault.mend(services, holder));
    }
}
