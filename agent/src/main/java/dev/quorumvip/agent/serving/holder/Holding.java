package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.serving.Held;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** A VIP that is held. If it is bound again, that is another holding. */
final class Holding {
    private final Held what;
    private final List<AddressOnLink> addresses;

    Holding(Held what) {
        this.what = what;
        this.addresses = what.addresses();
    }

    Held what() {
        return what;
    }

    List<AddressOnLink> addresses() {
        return addresses;
    }

    static List<AddressOnLink> addresses(Collection<Holding> all) {
        List<AddressOnLink> addresses = new ArrayList<>(all.size());
        for (Holding holding : all) {
            addresses.addAll(holding.addresses);
        }
        return addresses;
    }

    static List<InetAddress> ips(Collection<Holding> all) {
        return all.stream().flatMap(h -> h.what.ips().stream()).toList();
    }
}
