package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.serving.fence.KernelFence.Coverage;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Classifies addresses for the fence, which exempts those of Kubernetes Services. */
final class FenceCoverage {

    private FenceCoverage() {}

    /** @param all the definitions of all VIPs, by name */
    static Coverage of(Map<String, VipDefinition> all) {
        Set<InetAddress> vips = new HashSet<>();
        Set<InetAddress> services = new HashSet<>();
        all.forEach((name, vip) -> {
            Set<InetAddress> kind = vip.belongsToService(name) ? services : vips;
            vip.addresses().forEach(address -> kind.add(address.ip()));
        });
        return new Coverage(vips, services);
    }
}
