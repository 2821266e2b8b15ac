package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.Owner;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.ClusterState.Applied;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules for VIPs and their assignments. A VIP is assigned to at most one session at a time. */
final class VipRules {
    private VipRules() {}

    static Applied set(ClusterState state, Command.SetVip c) {
        Optional<RefusalCause> guard = standing(state, c.vip()).flatMap(vip -> guard(vip, c.definition()));
        return guard.isPresent() ? state.refuse(guard.get()) : define(state, c.vip(), c.definition());
    }

    static boolean isMet(ClusterState state, Command.ExpectVip c) {
        return c.isMetBy(standing(state, c.vip()).map(vip -> vip.number().value()));
    }

    static Applied take(ClusterState state, Command.TakeVip c) {
        return define(state, c.vip(), c.definition());
    }

    static Applied rename(ClusterState state, Command.RenameVip c) {
        Vip vip = standing(state, c.vip()).orElse(null);
        if (vip == null) {
            return state.refuse(RefusalCause.UNKNOWN_VIP);
        }
        if (vip.definition().owner().isPresent()) {
            return state.refuse(RefusalCause.OWNED);
        }
        if (state.vips().containsKey(c.to()) || isTaken(state, c.vip(), c.definition())) {
            return state.refuse(RefusalCause.ADDRESS_IN_USE);
        }
        return ClusterState.accept(state.withoutVip(c.vip())
                .withDefinitionOf(vip.renamed(c.to(), state.nextDefinition(), c.definition())));
    }

    /** Returns why {@code next} must not replace a VIP. A VIP without an owner may be adopted. */
    private static Optional<RefusalCause> guard(Vip vip, VipDefinition next) {
        Optional<Owner> owner = vip.definition().owner();
        if (owner.isEmpty()) {
            return Optional.empty();
        }
        Optional<Owner> same =
                next.owner().filter(o -> o.id().equals(owner.get().id()));
        if (same.isEmpty()) {
            return Optional.of(RefusalCause.OWNED);
        }
        return same.get().generation() < owner.get().generation()
                ? Optional.of(RefusalCause.STALE_OWNER)
                : Optional.empty();
    }

    private static Applied define(ClusterState state, String name, VipDefinition definition) {
        if (isTaken(state, name, definition)) {
            return state.refuse(RefusalCause.ADDRESS_IN_USE);
        }
        Vip known = state.vips().get(name);
        if (known != null && !known.deleted() && known.definition().equals(definition)) {
            return state.acceptUnchanged();
        }
        DefinitionNumber number = state.nextDefinition();
        return ClusterState.accept(state.withDefinitionOf(
                known == null
                        ? Vip.defined(name, number, definition)
                        : known.withDefinition(number, definition, ReplayRules.amendsHeldVips(state.level()))));
    }

    private static boolean isTaken(ClusterState state, String name, VipDefinition definition) {
        return definition.addresses().stream()
                .map(VipAddress::ip)
                .anyMatch(ip -> state.table().occupants(ip).stream()
                        .filter(occupant -> !occupant.equals(name))
                        .flatMap(occupant -> state.vip(occupant).stream())
                        .anyMatch(other -> !mayShare(state, ip, definition, other)));
    }

    /** The holder of {@code other} may still have the address on the interface of a former definition. */
    private static boolean mayShare(ClusterState state, InetAddress ip, VipDefinition definition, Vip other) {
        return ReplayRules.sharesLinkLocalAddresses(state.level())
                && Stream.concat(
                                Stream.of(other.definition().interfaceChoice()),
                                other.assignment().map(Assignment::interfaceChoice).stream())
                        .allMatch(choice -> SharedAddresses.allowed(ip, definition.interfaceChoice(), choice));
    }

    /** The VIP of that name, unless it was deleted and only waits for its holder to release it. */
    private static Optional<Vip> standing(ClusterState state, String name) {
        return state.vip(name).filter(vip -> !vip.deleted());
    }

    static Applied delete(ClusterState state, Command.DeleteVip c) {
        boolean owned = standing(state, c.vip())
                .filter(vip -> vip.definition().owner().isPresent())
                .isPresent();
        return owned ? state.refuse(RefusalCause.OWNED) : delete(state, c.vip());
    }

    static Applied delete(ClusterState state, Command.DeleteOwnedVip c) {
        boolean anothers = standing(state, c.vip())
                .filter(vip -> !vip.definition().owner().map(Owner::id).equals(Optional.of(c.owner())))
                .isPresent();
        return anothers ? state.refuse(RefusalCause.OWNED) : delete(state, c.vip());
    }

    static Applied delete(ClusterState state, Command.DeleteTakenVip c) {
        return delete(state, c.vip());
    }

    private static Applied delete(ClusterState state, String name) {
        Vip vip = state.vips().get(name);
        if (vip == null) {
            return state.refuse(RefusalCause.UNKNOWN_VIP);
        }
        return ClusterState.accept(
                vip.assignment().isPresent() ? state.withVip(vip.withDeleted()) : state.withoutVip(vip.name()));
    }

    static Applied assign(ClusterState state, Command.Assign c) {
        Vip vip = state.vips().get(c.vip());
        if (vip == null) {
            return state.refuse(RefusalCause.UNKNOWN_VIP);
        }
        if (vip.assignment().isPresent()) {
            return state.refuse(RefusalCause.ALREADY_ASSIGNED);
        }
        if (vip.deleted()) {
            return state.refuse(RefusalCause.VIP_DELETED);
        }
        Member member = state.members().get(c.session().node());
        if (member == null || !member.hasOpen(c.session())) {
            return state.refuse(RefusalCause.SESSION_NOT_OPEN);
        }
        if (member.leaving()) {
            return state.refuse(RefusalCause.MEMBER_LEAVING);
        }
        if (vip.isBarred(member.id(), vip.claimantList())) {
            return state.refuse(RefusalCause.NOT_SELECTED);
        }
        GrantNumber grant = state.nextGrant();
        Assignment assignment = new Assignment(
                c.session(),
                grant,
                vip.definition().addresses(),
                vip.definition().interfaceChoice(),
                !vip.claimed(),
                Optional.empty(),
                vip.added().map(ips -> new Assignment.Amendment(vip.number(), List.of())),
                Optional.empty());
        Transition transition =
                new Transition(vip.lastHolder(), c.session().node(), c.reason(), c.atEpochMillis(), Optional.empty());
        Vip assigned = vip.withAssignment(assignment, transition);
        boolean stillRequested = ReplayRules.keepsLateMoves(state.level())
                && !vip.target().equals(assigned.holder())
                && !vip.target().equals(c.passedOver());
        return ClusterState.accept(state.withAssigned(stillRequested ? assigned : assigned.withoutTarget(), grant));
    }

    static Applied move(ClusterState state, Command.MoveVip c) {
        Vip vip = state.vips().get(c.vip());
        if (vip == null || vip.deleted()) {
            return state.refuse(RefusalCause.UNKNOWN_VIP);
        }
        Member member = state.members().get(c.to());
        if (member == null) {
            return state.refuse(RefusalCause.UNKNOWN_MEMBER);
        }
        if (member.leaving()) {
            return state.refuse(RefusalCause.MEMBER_LEAVING);
        }
        if (member.drained()) {
            return state.refuse(RefusalCause.MEMBER_DRAINED);
        }
        if (!vip.definition().selects(member.name(), member.labels())) {
            return state.refuse(RefusalCause.NOT_SELECTED);
        }
        boolean there = vip.assignment().filter(a -> !a.revoked()).isPresent()
                && vip.holder().filter(c.to()::equals).isPresent();
        return ClusterState.accept(state.withVip(there ? vip.withoutTarget() : vip.withTarget(c.to())));
    }

    static Applied rebalance(ClusterState state, Command.Rebalance c) {
        return ClusterState.accept(state.withRebalancing(c.together(), state.keptEven()));
    }

    static Applied keepEven(ClusterState state, Command.KeepEven c) {
        return ClusterState.accept(state.withRebalancing(c.together() == 0 ? 0 : state.rebalancing(), c.together()));
    }

    static Applied revoke(ClusterState state, Command.Revoke c) {
        Vip vip = state.vips().get(c.vip());
        if (vip == null || !assignedUnder(vip, c.grant())) {
            return state.refuse(RefusalCause.NOT_ASSIGNED);
        }
        return ClusterState.accept(state.withVip(vip.withRevoked(c.reason())));
    }

    static Applied release(ClusterState state, Command.Release c) {
        Vip vip = granted(state, c.vip(), c.grant());
        if (vip == null
                || vip.assignment().filter(a -> a.session().equals(c.session())).isEmpty()) {
            return state.refuse(RefusalCause.NOT_ASSIGNED);
        }
        // The revocation's reason takes precedence over the holder's reason for the release.
        TransitionReason reason =
                vip.assignment().flatMap(Assignment::revokedBecause).orElse(c.reason());
        return ClusterState.accept(UnitClaims.released(
                vip.deleted() ? state.withoutVip(vip.name()) : state.withVip(vip.withoutAssignment(reason)),
                c.grant()));
    }

    /** A confirmation of an older amendment does not cover addresses that were removed later. */
    static Applied confirm(ClusterState state, Command.ConfirmAmendment c) {
        Vip vip = granted(state, c.vip(), c.grant());
        if (vip == null) {
            return state.refuse(RefusalCause.NOT_ASSIGNED);
        }
        boolean current = vip.assignment()
                .flatMap(Assignment::amendment)
                .filter(amendment -> amendment.revision().equals(c.revision()))
                .isPresent();
        return current
                ? ClusterState.accept(state.withVip(vip.withConfirmed(c.revision(), c.unbound())))
                : state.acceptUnchanged();
    }

    /** The VIP that is assigned under a grant. It may have been renamed since its holder learned the name. */
    static @Nullable Vip granted(ClusterState state, String name, GrantNumber grant) {
        return state.vip(name)
                .filter(vip -> assignedUnder(vip, grant))
                .or(() -> state.vips().values().stream()
                        .filter(vip -> assignedUnder(vip, grant))
                        .findAny())
                .orElse(null);
    }

    /** Records the timing of the current assignment. Only the first report counts, because the holder repeats it. */
    static Applied recordTiming(ClusterState state, Command.RecordTiming c) {
        Vip vip = state.vips().get(c.vip());
        if (vip == null || !assignedUnder(vip, c.grant())) {
            return state.refuse(RefusalCause.NOT_ASSIGNED);
        }
        if (vip.lastTransition().flatMap(Transition::timing).isPresent()) {
            return state.acceptUnchanged();
        }
        Vip timed = vip.withTiming(c.timing());
        return ClusterState.accept(state.withVip(ReplayRules.timingClaims(state.level()) ? timed.withClaim() : timed));
    }

    static Applied recordClaim(ClusterState state, Command.RecordClaim c) {
        Vip vip = state.vips().get(c.vip());
        if (vip == null || !assignedUnder(vip, c.grant())) {
            return state.refuse(RefusalCause.NOT_ASSIGNED);
        }
        return vip.claimed() ? state.acceptUnchanged() : ClusterState.accept(state.withVip(vip.withClaim()));
    }

    static Applied recordStay(ClusterState state, Command.RecordStay c) {
        Vip vip = state.vips().get(c.vip());
        if (vip == null || !assignedUnder(vip, c.grant())) {
            return state.refuse(RefusalCause.NOT_ASSIGNED);
        }
        return ClusterState.accept(state.withVip(vip.withStay(c.stay())));
    }

    static Applied recordClaimants(ClusterState state, Command.RecordClaimants c) {
        Vip vip = standing(state, c.vip()).orElse(null);
        if (vip == null) {
            return state.refuse(RefusalCause.UNKNOWN_VIP);
        }
        return vip.claimantList().equals(c.before())
                ? ClusterState.accept(state.withVip(vip.withClaimants(c.claimants())))
                : state.refuse(RefusalCause.NOT_AS_EXPECTED);
    }

    static Applied recordSeparateSubnets(ClusterState state, Command.RecordSeparateSubnets c) {
        return standing(state, c.vip())
                .filter(vip -> vip.number().equals(c.definition()))
                .map(vip -> ClusterState.accept(
                        state.withVip(vip.withObservations(vip.observations().withSeparate(c.addresses())))))
                .orElseGet(() -> state.refuse(RefusalCause.NOT_AS_EXPECTED));
    }

    static Applied recordUnanswered(ClusterState state, Command.RecordUnanswered c) {
        Vip vip = state.vips().get(c.vip());
        if (vip == null || !assignedUnder(vip, c.grant())) {
            return state.refuse(RefusalCause.NOT_ASSIGNED);
        }
        Observations next = vip.observations().withUnanswered(c.nodes()).keptFor(vip.definition(), vip.definition());
        return ClusterState.accept(state.withVip(vip.withObservations(next)));
    }

    static Applied reportConflict(ClusterState state, Command.ReportConflict c) {
        Vip vip = state.vips().get(c.vip());
        if (vip == null || vip.deleted()) {
            return state.refuse(RefusalCause.UNKNOWN_VIP);
        }
        boolean news = vip.number().equals(c.definition()) && !vip.conflict().equals(c.conflict());
        return news ? ClusterState.accept(state.withVip(vip.withConflict(c.conflict()))) : state.acceptUnchanged();
    }

    private static boolean assignedUnder(Vip vip, GrantNumber grant) {
        return vip.assignment().filter(a -> a.grant().equals(grant)).isPresent();
    }
}
