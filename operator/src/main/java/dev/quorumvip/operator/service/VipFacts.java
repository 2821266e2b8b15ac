package dev.quorumvip.operator.service;

import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.operator.allocation.Address;
import dev.quorumvip.operator.allocation.Claim;
import dev.quorumvip.operator.vip.ServiceKey;
import java.util.List;
import java.util.Optional;

/**
 * A VirtualIP as far as its addresses go.
 *
 * @param service whose it is; empty if a person made it
 * @param leaving whether it is being deleted
 * @param served whether a node has it
 * @param sharedBy the value of {@link Marks#SHARED_BY}; empty if it has none
 */
record VipFacts(
        Claim claim,
        Optional<ServiceKey> service,
        VirtualIPSpec spec,
        long generation,
        boolean leaving,
        boolean served,
        String sharedBy) {
    String name() {
        return claim.vip();
    }

    /** The pools of its addresses, each once. */
    List<String> pools() {
        return addresses().stream().map(claim::pool).distinct().toList();
    }

    List<Address> addresses() {
        return claim.wanted();
    }
}
