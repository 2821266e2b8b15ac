package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import java.util.List;
import java.util.Optional;

/**
 * The right of one session to hold one VIP.
 *
 * @param addresses the VIP's addresses. If its definition gets other ones, the VIP is released and assigned again
 * @param interfaceChoice how the holder chooses their interface
 * @param probeFirst whether the holder has to probe the addresses first, because no node has had them yet
 * @param revokedBecause why the holder was asked to release, if it was
 */
public record Assignment(
        SessionId session,
        GrantNumber grant,
        List<VipAddress> addresses,
        InterfaceChoice interfaceChoice,
        boolean probeFirst,
        Optional<TransitionReason> revokedBecause) {
    public Assignment {
        addresses = List.copyOf(addresses);
    }

    /** Whether the holder was asked to release. */
    public boolean revoked() {
        return revokedBecause.isPresent();
    }

    /** Records a revocation. The first reason is kept, because it is why the VIP moves. */
    Assignment withRevoked(TransitionReason because) {
        return revoked()
                ? this
                : new Assignment(session, grant, addresses, interfaceChoice, probeFirst, Optional.of(because));
    }
}
