package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.json.LeftOutWhenEmpty;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The right of one session to hold one VIP.
 *
 * @param addresses the VIP's addresses
 * @param interfaceChoice how the holder chooses their interface
 * @param probeFirst whether the holder has to probe the addresses first, because no node has had them yet
 * @param revokedBecause why the holder was asked to release, if it was
 * @param amendment a change of the VIP that the holder has not completed yet
 * @param stay why the holder keeps the VIP although it should not
 */
public record Assignment(
        SessionId session,
        GrantNumber grant,
        List<VipAddress> addresses,
        InterfaceChoice interfaceChoice,
        boolean probeFirst,
        Optional<TransitionReason> revokedBecause,
        @LeftOutWhenEmpty Optional<Amendment> amendment,
        @LeftOutWhenEmpty Optional<Stay> stay) {

    /**
     * A change of name, addresses or interface under the same grant.
     *
     * @param revision the definition that caused it
     * @param removed former addresses that the holder may still have. No other VIP can get them
     */
    public record Amendment(DefinitionNumber revision, List<VipAddress> removed) {
        public Amendment {
            removed = List.copyOf(removed);
        }
    }

    public Assignment {
        addresses = List.copyOf(addresses);
    }

    /** All addresses that the holder may have on an interface. */
    public Stream<VipAddress> occupied() {
        return Stream.concat(addresses.stream(), amendment.stream().flatMap(change -> change.removed().stream()));
    }

    /** The same grant for a new definition. */
    Assignment amended(DefinitionNumber revision, VipDefinition next) {
        List<VipAddress> removed = occupied()
                .filter(old ->
                        next.addresses().stream().noneMatch(now -> now.ip().equals(old.ip())))
                .toList();
        return new Assignment(
                session,
                grant,
                next.addresses(),
                next.interfaceChoice(),
                probeFirst,
                revokedBecause,
                Optional.of(new Amendment(revision, removed)),
                stay);
    }

    Assignment withAmendment(Optional<Amendment> now) {
        return new Assignment(session, grant, addresses, interfaceChoice, probeFirst, revokedBecause, now, stay);
    }

    Assignment withStay(Optional<Stay> now) {
        return new Assignment(session, grant, addresses, interfaceChoice, probeFirst, revokedBecause, amendment, now);
    }

    /** Whether the holder was asked to release. */
    public boolean revoked() {
        return revokedBecause.isPresent();
    }

    /** Records a revocation. The first reason is kept, because it is why the VIP moves. */
    Assignment withRevoked(TransitionReason because) {
        return revoked()
                ? this
                : new Assignment(
                        session,
                        grant,
                        addresses,
                        interfaceChoice,
                        probeFirst,
                        Optional.of(because),
                        amendment,
                        Optional.empty());
    }
}
