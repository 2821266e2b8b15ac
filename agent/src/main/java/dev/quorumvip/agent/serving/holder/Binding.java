package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import dev.quorumvip.agent.serving.address.VipRoute;
import java.net.InetAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A VIP that is held. If it is bound again, that is another holding. */
final class Binding {
    private final HeldVip what;
    private final List<AddressOnLink> addresses;
    private final boolean routed;

    /** @param routed whether its addresses have the metric of its grant */
    Binding(HeldVip what, boolean routed) {
        this.routed = routed;
        this.what = what;
        this.addresses = what.addresses();
    }

    HeldVip what() {
        return what;
    }

    GrantNumber grant() {
        return what.vip().grant();
    }

    List<AddressOnLink> addresses() {
        return addresses;
    }

    boolean routed() {
        return routed;
    }

    /** The metrics of the addresses that have one. */
    static Map<AddressOnLink, Long> metrics(Collection<Binding> all) {
        Map<AddressOnLink, Long> metrics = new HashMap<>();
        for (Binding binding : all) {
            if (binding.routed) {
                long metric = VipRoute.Advertised.metricOf(binding.grant());
                binding.addresses.forEach(address -> metrics.put(address, metric));
            }
        }
        return metrics;
    }

    static List<AddressOnLink> addresses(Collection<Binding> all) {
        return all.stream().flatMap(h -> h.addresses.stream()).toList();
    }

    static List<InetAddress> ips(Collection<Binding> all) {
        return all.stream().flatMap(h -> h.what.ips().stream()).distinct().toList();
    }
}
