package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LinkTable;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds VIPs' addresses on this machine that this agent has not added. */
public final class StrayAddresses {
    private final AddressTable addresses;
    private final LinkTable links;
    private final InterfaceChooser interfaces;
    private final BindingTable holdings;

    StrayAddresses(AddressTable addresses, LinkTable links, InterfaceChooser interfaces, BindingTable holdings) {
        this.addresses = addresses;
        this.links = links;
        this.interfaces = interfaces;
        this.holdings = holdings;
    }

    /** A VIP to look for, and the interfaces on which this node would bind it. */
    public record Sought(String vip, List<VipAddress> addresses, InterfaceChoice interfaceChoice) {
        public static Sought of(AssignedVip vip) {
            return new Sought(vip.vip(), vip.addresses(), vip.interfaceChoice());
        }

        public static Sought of(String name, VipDefinition vip) {
            return new Sought(name, vip.addresses(), vip.interfaceChoice());
        }
    }

    /** Finds them. It asks the kernel for all addresses, and for interfaces only if there is a VIP's address. */
    public List<StrayAddress> of(Collection<Sought> vips) throws IOException {
        Map<InetAddress, List<Sought>> byIp = new HashMap<>();
        vips.forEach(vip -> vip.addresses()
                .forEach(address -> byIp.computeIfAbsent(address.ip(), ip -> new ArrayList<>())
                        .add(vip)));
        List<BoundAddress> there = addresses.list(address -> byIp.containsKey(address.ip())).stream()
                .filter(address -> address.answers() && holdings.at(address.place()) == null)
                .toList();
        if (there.isEmpty()) {
            return List.of();
        }
        Map<Integer, Link> byIndex = new HashMap<>();
        links.list().forEach(link -> byIndex.put(link.index(), link));
        List<StrayAddress> strays = new ArrayList<>();
        for (BoundAddress address : there) {
            Link link = byIndex.get(address.interfaceIndex());
            if (link == null) {
                continue;
            }
            for (Sought vip : byIp.getOrDefault(address.ip(), List.of())) {
                List<Link> chosen = interfaces.chosenFor(vip.interfaceChoice(), vip.addresses());
                int which =
                        vip.addresses().stream().map(VipAddress::ip).toList().indexOf(address.ip());
                boolean answered = !chosen.isEmpty() && chosen.get(which).index() == link.index();
                // On another link, a link-local address is another address.
                if (answered || !address.ip().isLinkLocalAddress()) {
                    strays.add(new StrayAddress(
                            vip.vip(), new VipAddress(address.ip(), address.prefixLength()), link, answered));
                }
            }
        }
        return List.copyOf(strays);
    }
}
