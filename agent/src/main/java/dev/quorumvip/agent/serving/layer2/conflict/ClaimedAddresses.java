package dev.quorumvip.agent.serving.layer2.conflict;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.definition.VipDefinition.QuorumLossPolicy;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.ConflictKind;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.holder.StrayAddress;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which addresses this machine must not serve without a grant, even if another program adds them.
 *
 * @param ips the addresses that the cluster has claimed
 * @param own this member's cluster address, if it is known
 * @param peers the cluster addresses of the other members
 */
record ClaimedAddresses(Set<InetAddress> ips, Set<InetAddress> own, Set<InetAddress> peers) {
    static final ClaimedAddresses NONE = new ClaimedAddresses(Set.of(), Set.of(), Set.of());

    /** LOOPBACK_IFINDEX. */
    private static final int LOOPBACK = 1;

    /** RFC 9568 §7.3: 00-00-5E-00-01-VRID for IPv4, and 00-00-5E-00-02-VRID for IPv6. */
    private static final Set<Long> VRRP_MAC_PREFIXES = Set.of(0x00_00_5e_00_01L, 0x00_00_5e_00_02L);

    static ClaimedAddresses of(ClusterState state, NodeId self) {
        Set<InetAddress> ips = new HashSet<>();
        for (Vip vip : state.vips().values()) {
            if (isExclusive(vip)) {
                vip.definition().addresses().stream()
                        .map(address -> address.ip())
                        .filter(vip::hasClaimed)
                        .forEach(ips::add);
            }
        }
        Set<InetAddress> own = new HashSet<>();
        Set<InetAddress> peers = new HashSet<>();
        for (Member member : state.members().values()) {
            (member.id().equals(self) ? own : peers).add(member.address().ip());
        }
        return new ClaimedAddresses(ips, own, peers);
    }

    /** A VIP that a probe keeps the cluster from serving is left to whoever has it. A kept VIP must work without a gate. */
    private static boolean isExclusive(Vip vip) {
        return !vip.deleted()
                && vip.definition().onQuorumLoss() != QuorumLossPolicy.KEEP
                && vip.conflict()
                        .filter(conflict ->
                                conflict.kind() == ConflictKind.BEFORE_CLAIM && !vip.isAdded(conflict.address()))
                        .isEmpty();
    }

    /**
     * The addresses to block.
     *
     * @param strays the VIPs' addresses on this machine that this agent has not added
     * @param local all addresses of this machine
     */
    Set<InetAddress> toBlock(List<StrayAddress> strays, List<BoundAddress> local) {
        if (peers.stream().anyMatch(InetAddress::isLoopbackAddress)
                || local.stream().anyMatch(address -> peers.contains(address.ip()) && !ips.contains(address.ip()))) {
            return Set.of(); // another member runs on this machine, and may hold them
        }
        Set<InetAddress> needed = strays.stream()
                .filter(stray -> isNeeded(stray, local))
                .map(stray -> stray.address().ip())
                .collect(Collectors.toSet());
        return ips.stream()
                .filter(ip -> !own.contains(ip) && !needed.contains(ip))
                .collect(Collectors.toSet());
    }

    /** Whether the machine has the address for direct server return, in another network, or as its own. */
    private boolean isNeeded(StrayAddress stray, List<BoundAddress> local) {
        if (VRRP_MAC_PREFIXES.contains(stray.link().mac().bits() >>> Byte.SIZE)) {
            return false; // keepalived's use_vmac
        }
        if (!stray.answered() || stray.link().index() == LOOPBACK) {
            return true;
        }
        InetAddress ip = stray.address().ip();
        List<InetAddress> onLink = local.stream()
                .filter(address -> address.interfaceIndex() == stray.link().index() && !address.ours())
                .map(BoundAddress::ip)
                .filter(other -> other.getClass() == ip.getClass() && !other.isLinkLocalAddress())
                .toList();
        if (onLink.stream().anyMatch(own::contains)) {
            return false;
        }
        // The kernel lists IPv4 addresses in the order in which they were added.
        return ip instanceof Inet4Address ? onLink.indexOf(ip) == 0 : ips.containsAll(onLink);
    }
}
