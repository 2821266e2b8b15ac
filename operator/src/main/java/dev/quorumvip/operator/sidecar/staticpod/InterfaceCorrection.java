package dev.quorumvip.operator.sidecar.staticpod;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.AddressRange;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.MemberLabels;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.operator.agents.AgentApi;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets {@code interfaceBySubnet} for a control plane's VIP whose subnet is not on the interface of the API server's address, but
 * on another one. The manifest cannot set it, because a VIP outside all of the machine's subnets would then be bound nowhere.
 */
final class InterfaceCorrection {
    private static final Logger LOG = LoggerFactory.getLogger(InterfaceCorrection.class);

    private InterfaceCorrection() {}

    /**
     * @param own the address that selects the agent's default interface
     * @return whether the cluster has any VIP yet
     */
    static boolean apply(AgentApi agent, Address own) throws AgentCallException {
        Map<String, List<String>> subnets = agent.subnets();
        List<VipStatus> vips = agent.status().vips();
        for (VipStatus vip : vips) {
            if (isOnDefaultInterface(vip.spec()) && belongsElsewhere(vip.addresses(), subnets, own)) {
                ObjectNode spec = ((ObjectNode) Json.tree(vip.spec())).put("interfaceBySubnet", true);
                agent.putVip(
                        vip.name(), Json.mapper().convertValue(spec, VipSpec.class), OptionalLong.of(vip.revision()));
                LOG.atInfo()
                        .addKeyValue("vip", vip.name())
                        .log("set interfaceBySubnet: the subnet is on another interface");
            }
        }
        return !vips.isEmpty();
    }

    private static boolean isOnDefaultInterface(VipSpec spec) {
        return spec.owner() == null
                && spec.nodeSelector() != null
                && spec.nodeSelector().containsKey(MemberLabels.CONTROL_PLANE)
                && spec.interfaceName() == null
                && !Boolean.TRUE.equals(spec.interfaceBySubnet())
                && (spec.advertise() == null || spec.advertise().equals("layer2"));
    }

    /** @param subnets by interface */
    static boolean belongsElsewhere(List<String> vip, Map<String, List<String>> subnets, Address own) {
        return vip.stream().map(Address::ofCidr).anyMatch(address -> {
            List<List<String>> fitting = subnets.values().stream()
                    .filter(ofInterface -> contain(ofInterface, address))
                    .toList();
            return !fitting.isEmpty() && fitting.stream().noneMatch(ofInterface -> contain(ofInterface, own));
        });
    }

    /** A single address is no subnet: kube-proxy and VIPs add those. */
    private static boolean contain(List<String> subnets, Address address) {
        return subnets.stream()
                .map(AddressRange::network)
                .anyMatch(subnet -> !subnet.first().equals(subnet.last()) && subnet.contains(address));
    }
}
