package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.serving.fence.KernelFence.Coverage;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tells the VIPs of Services of type LoadBalancer from all others, by what the operator of every release gives them: its
 * owner, and a name that ends with a hash of the Service's.
 */
final class FenceCoverage {
    private static final String OWNER_PREFIX = "kubernetes/";
    private static final Pattern SERVICE_VIP = Pattern.compile(".+-[0-9a-f]{10}");

    private FenceCoverage() {}

    /** @param all the definitions of all VIPs, by name */
    static Coverage of(Map<String, VipDefinition> all) {
        Set<InetAddress> vips = new HashSet<>();
        Set<InetAddress> services = new HashSet<>();
        all.forEach((name, vip) -> {
            Set<InetAddress> kind = isOfAService(name, vip) ? services : vips;
            vip.addresses().forEach(address -> kind.add(address.ip()));
        });
        return new Coverage(vips, services);
    }

    private static boolean isOfAService(String name, VipDefinition vip) {
        return vip.owner().filter(owner -> owner.id().startsWith(OWNER_PREFIX)).isPresent()
                && SERVICE_VIP.matcher(name).matches();
    }
}
