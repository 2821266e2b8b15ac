package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** A VIP that is held. If it is bound again, that is another holding. */
final class Binding {
    private final HeldVip what;
    private final List<AddressOnLink> addresses;

    Binding(HeldVip what) {
        this.what = what;
        this.addresses = what.addresses();
    }

    HeldVip what() {
        return what;
    }

    List<AddressOnLink> addresses() {
        return addresses;
    }

    static List<AddressOnLink> addresses(Collection<Binding> all) {
        List<AddressOnLink> addresses = new ArrayList<>(all.size());
        for (Binding holding : all) {
            addresses.addAll(holding.addresses);
        }
        return addresses;
    }

    static List<InetAddress> ips(Collection<Binding> all) {
        return all.stream().flatMap(h -> h.what.ips().stream()).distinct().toList();
    }
}
