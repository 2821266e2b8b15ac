package dev.quorumvip.agent.serving.address;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.serving.address.VipRoute.ByGateway;
import dev.quorumvip.agent.serving.address.VipRoute.OnLink;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Routes of a machine that sends nothing. */
public final class SimulatedRouteTable implements RouteTable {
    private final Set<Integer> interfaces;
    private final Map<VipAddress, Integer> own = new LinkedHashMap<>();
    private final Set<VipRoute> ours = new LinkedHashSet<>();
    private Optional<NextHop> usual = Optional.empty();

    public SimulatedRouteTable(Integer... interfaces) {
        this.interfaces = Set.of(interfaces);
    }

    /** The machine has an address of its own there from now on. */
    public void connect(int interfaceIndex, String address) {
        own.put(VipAddress.parse(address), interfaceIndex);
    }

    /** It has that address no more. */
    public void disconnect(String address) {
        own.remove(VipAddress.parse(address));
    }

    /** The machine has a default route by that interface. */
    public void defaultRoute(int interfaceIndex, String gateway) {
        usual = Optional.of(new NextHop(interfaceIndex, Optional.of(InetAddress.ofLiteral(gateway)), false));
    }

    /** Somebody takes all routes away that are not his. */
    public void flush() {
        ours.clear();
    }

    /** What an agent put there. */
    public Set<VipRoute> ours() {
        return Set.copyOf(ours);
    }

    @Override
    public Map<VipRoute, IOException> addAll(Collection<VipRoute> routes) {
        Map<VipRoute, IOException> refused = new LinkedHashMap<>();
        for (VipRoute route : routes) {
            if (!interfaces.contains(route.interfaceIndex())) {
                refused.put(route, new IOException("no interface " + route.interfaceIndex()));
                continue;
            }
            if (route instanceof ByGateway(int index, InetAddress vip, InetAddress gateway)) {
                removeTable(vip);
            }
            ours.add(route);
        }
        return refused;
    }

    @Override
    public Map<VipRoute, IOException> removeAll(Collection<VipRoute> routes) {
        ours.removeAll(routes);
        return Map.of();
    }

    @Override
    public void removeOurs() {
        ours.clear();
    }

    @Override
    public Optional<NextHop> nextHop(InetAddress vip, InetAddress client) {
        for (Map.Entry<VipAddress, Integer> address : own.entrySet()) {
            if (address.getKey()
                    .subnet()
                    .equals(new VipAddress(client, address.getKey().prefixLength()).subnet())) {
                return Optional.of(new NextHop(address.getValue(), Optional.empty(), false));
            }
        }
        for (VipRoute route : ours) {
            if (route instanceof OnLink(int index, InetAddress subnet, int prefixLength)
                    && subnet.getClass() == client.getClass()
                    && subnet.equals(new VipAddress(client, prefixLength).subnet())) {
                return Optional.of(new NextHop(index, Optional.empty(), true));
            }
        }
        for (VipRoute route : ours) {
            if (route instanceof ByGateway(int index, InetAddress from, InetAddress gateway) && from.equals(vip)) {
                return Optional.of(new NextHop(index, Optional.of(gateway), true));
            }
        }
        return usual;
    }

    private void removeTable(InetAddress vip) {
        ours.removeIf(route ->
                route instanceof ByGateway(int index, InetAddress from, InetAddress gateway) && from.equals(vip));
    }
}
