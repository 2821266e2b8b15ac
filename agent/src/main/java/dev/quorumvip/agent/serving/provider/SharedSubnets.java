package dev.quorumvip.agent.serving.provider;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Finds the provider VIPs that have addresses in the same IPv6 /64. Some providers attach a /64 only as a whole. */
final class SharedSubnets {
    /**
     * An order that is the same on all nodes. A VIP that only some nodes may hold comes first, because it could not follow the
     * others.
     */
    private static final Comparator<VipDefinition> PRECEDENCE = Comparator.comparing((VipDefinition vip) ->
                    vip.nodes().isEmpty() && vip.nodeSelector().isEmpty())
            .thenComparing(vip -> vip.addresses().getFirst().ip().getAddress(), Arrays::compareUnsigned);

    private SharedSubnets() {}

    /** For each VIP that is not the first in its subnets, the names of the VIPs that are first there. */
    static Map<String, Set<String>> followed(Map<String, VipDefinition> all) {
        Map<Long, String> first = new HashMap<>();
        Map<String, Set<String>> followed = new HashMap<>();
        all.entrySet().stream()
                .filter(vip -> vip.getValue().advertise() == Advertise.PROVIDER)
                .sorted(Map.Entry.comparingByValue(PRECEDENCE))
                .forEach(vip -> {
                    for (VipAddress address : vip.getValue().addresses()) {
                        InetAddress ip = address.ip();
                        String other = ip instanceof Inet6Address
                                ? first.putIfAbsent(
                                        ByteBuffer.wrap(ip.getAddress()).getLong(), vip.getKey())
                                : null;
                        if (other != null && !other.equals(vip.getKey())) {
                            followed.computeIfAbsent(vip.getKey(), name -> new HashSet<>())
                                    .add(other);
                        }
                    }
                });
        return followed;
    }
}
