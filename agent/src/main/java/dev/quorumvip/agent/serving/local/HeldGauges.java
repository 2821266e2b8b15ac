package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.state.VipChanges.Changed;
import dev.quorumvip.agent.runtime.HolderMetrics;
import dev.quorumvip.agent.serving.HeldVip;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/** Metrics that tell for each VIP whether this node holds it. There is a gauge for each VIP that is defined or held. */
final class HeldGauges {
    private final HolderMetrics metrics;
    private final Set<String> defined = new HashSet<>();
    private Set<String> held = Set.of();

    HeldGauges(HolderMetrics metrics) {
        this.metrics = metrics;
    }

    /** Updates the gauges after VIPs were created or deleted. */
    void observe(Collection<Changed> changes) {
        for (Changed vip : changes) {
            if (vip.after().isEmpty()) {
                defined.remove(vip.name());
                show(vip.name());
            } else if (defined.add(vip.name())) {
                show(vip.name());
            }
        }
    }

    /** Updates the gauges with the VIPs that this node holds now. */
    void holding(Collection<HeldVip> now) {
        Set<String> before = held;
        held = new HashSet<>();
        now.forEach(each -> held.add(each.vip().vip()));
        before.stream().filter(vip -> !held.contains(vip)).forEach(this::show);
        held.stream().filter(vip -> !before.contains(vip)).forEach(this::show);
    }

    private void show(String vip) {
        boolean here = held.contains(vip);
        if (here || defined.contains(vip)) {
            metrics.holds(vip, here);
        } else {
            metrics.forget(vip);
        }
    }
}
