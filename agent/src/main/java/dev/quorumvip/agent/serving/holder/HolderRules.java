package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.QuorumLossPolicy;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.serving.HeldVip;

/** Gives the holder the definitions of its VIPs. */
@FunctionalInterface
public interface HolderRules {
    /** For VIPs that have no settings besides their addresses. */
    HolderRules DEFAULTS = vip -> VipDefinition.of(vip.addresses().toArray(VipAddress[]::new));

    /** The definition of a VIP that is held, or that was passed to {@link AddressKeeper#keep}. */
    VipDefinition of(AssignedVip vip);

    /** Whether the holder keeps the VIP when its lease has expired because no majority of the voters answers. */
    default boolean staysWithoutQuorum(HeldVip held) {
        return of(held.vip()).onQuorumLoss() == QuorumLossPolicy.KEEP;
    }
}
