package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.json.LeftOutWhenEmpty;
import dev.quorumvip.agent.model.state.Assignment.Amendment;
import dev.quorumvip.api.ControlPlaneVip;
import dev.quorumvip.api.MemberLabels;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A VIP with its definition and its assignment.
 *
 * @param number of this definition of it
 * @param deleted whether it was deleted and only waits for its holder to release it
 * @param target the node that a user has asked for, until an assignment chooses it or passes it over
 * @param lastHolder the node to which it was last assigned
 * @param unassignedBecause why the last assignment ended, while there is none
 * @param transitions the number of its assignments so far
 * @param claimed whether any node has bound its addresses yet, apart from {@code added}. The first one to do so has to
 *     probe them before
 * @param conflict another machine that has one of its addresses, if one is known
 * @param added addresses that it got while it was in service, and that no node has bound yet. Its holder serves the others
 *     while it probes these. Never an empty list, and never all addresses
 * @param claimants the nodes that may all have the role of its role check, sorted: they passed the check at the same time, or
 *     one took the VIP over from another. At least two
 * @param observed empty instead of observations without content
 */
public record Vip(
        String name,
        DefinitionNumber number,
        VipDefinition definition,
        boolean deleted,
        Optional<Assignment> assignment,
        Optional<NodeId> target,
        Optional<NodeId> lastHolder,
        Optional<TransitionReason> unassignedBecause,
        long transitions,
        Optional<Transition> lastTransition,
        boolean claimed,
        Optional<VipConflict> conflict,
        @LeftOutWhenEmpty Optional<List<InetAddress>> added,
        @LeftOutWhenEmpty Optional<List<NodeId>> claimants,
        @LeftOutWhenEmpty Optional<Observations> observed) {
    static Vip defined(String name, DefinitionNumber number, VipDefinition definition) {
        return new Vip(
                name,
                number,
                definition,
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** The node that may hold it now. */
    public Optional<NodeId> holder() {
        return assignment.map(a -> a.session().node());
    }

    /** The {@link #claimants}; empty if the role is undisputed. */
    public List<NodeId> claimantList() {
        return claimants.orElse(List.of());
    }

    /** Whether the node must not get the VIP, given these claimants. Of those, only the last holder may. */
    public boolean isBarred(NodeId node, List<NodeId> claiming) {
        return claiming.contains(node) && !lastHolder.equals(Optional.of(node));
    }

    public Observations observations() {
        return observed.orElse(Observations.NONE);
    }

    /** Whether it is the address of a Kubernetes control plane. */
    public boolean ofControlPlane() {
        return name.equals(ControlPlaneVip.NAME)
                || MemberLabels.isSet(definition.nodeSelector(), MemberLabels.CONTROL_PLANE);
    }

    /** The addresses in its definition, and those that its holder may still have on an interface. */
    Set<InetAddress> occupied() {
        Stream<VipAddress> defined = deleted ? Stream.empty() : definition.addresses().stream();
        return ips(Stream.concat(defined, assignment.stream().flatMap(Assignment::occupied)));
    }

    /** Whether the address is one of {@link #added}. */
    public boolean isAdded(InetAddress ip) {
        return added.filter(ips -> ips.contains(ip)).isPresent();
    }

    /** Whether any node has bound this one of its addresses. */
    public boolean hasClaimed(InetAddress ip) {
        return claimed && !isAdded(ip);
    }

    /**
     * The same VIP with a new definition.
     *
     * @param amendable see {@link ReplayRules#amendsHeldVips}
     */
    Vip withDefinition(DefinitionNumber newNumber, VipDefinition next, boolean amendable) {
        return redefined(name, newNumber, next, amendable);
    }

    /** The same VIP under another name. It keeps its holder if an address stays. */
    Vip renamed(String newName, DefinitionNumber newNumber, VipDefinition next) {
        return redefined(newName, newNumber, next, true);
    }

    private Vip redefined(String newName, DefinitionNumber newNumber, VipDefinition next, boolean amendable) {
        List<InetAddress> wanted = next.addresses().stream().map(VipAddress::ip).toList();
        Set<InetAddress> present = ips(definition);
        List<InetAddress> news = wanted.stream()
                .filter(ip -> !present.contains(ip) || isAdded(ip))
                .toList();
        boolean continues = amendable && !deleted && (claimed || stands()) && news.size() < wanted.size();
        Optional<Assignment> kept;
        if (!deleted && next.bindsAs(definition) && newName.equals(name) && added.isEmpty()) {
            kept = assignment;
        } else if (continues && stands() && !movesLinkLocal(next)) {
            kept = assignment.map(a -> a.amended(newNumber, next));
        } else {
            kept = revoked(TransitionReason.VIP_CHANGED);
        }
        return with(copy -> {
            copy.name = newName;
            copy.number = newNumber;
            copy.definition = next;
            copy.deleted = false;
            copy.assignment = kept;
            copy.claimed = claimed && (continues || (!deleted && news.isEmpty()));
            copy.added = Optional.of(news).filter(ips -> continues && !ips.isEmpty());
            copy.conflict = conflict.filter(c -> wanted.contains(c.address()));
            copy.claimants = claimants.filter(any -> next.roleCheck().isPresent());
            copy.observations = deleted ? Observations.NONE : observations().keptFor(definition, next);
        });
    }

    /** A link-local address stays occupied on its former interface, which only a revoked assignment records. */
    private boolean movesLinkLocal(VipDefinition next) {
        return occupied().stream()
                .filter(InetAddress::isLinkLocalAddress)
                .anyMatch(ip -> !next.interfaceChoice()
                        .forAddress(ip)
                        .equals(definition.interfaceChoice().forAddress(ip)));
    }

    /** Records that the holder has none of the removed addresses, and has bound the added ones but for {@code unbound}. */
    Vip withConfirmed(DefinitionNumber revision, List<InetAddress> unbound) {
        List<InetAddress> left =
                added.orElse(List.of()).stream().filter(unbound::contains).toList();
        Optional<Amendment> open =
                Optional.of(new Amendment(revision, List.of())).filter(a -> !left.isEmpty());
        return with(copy -> {
                    copy.added = Optional.of(left).filter(ips -> !ips.isEmpty());
                    copy.assignment = assignment.map(a -> a.withAmendment(open));
                })
                .withoutPastConflict();
    }

    private Vip withoutPastConflict() {
        return withConflict(conflict.filter(c -> c.kind() != ConflictKind.BEFORE_CLAIM || !hasClaimed(c.address())));
    }

    Vip withDeleted() {
        return with(copy -> {
            copy.deleted = true;
            copy.assignment = revoked(TransitionReason.VIP_DELETED);
            copy.target = Optional.empty();
        });
    }

    Vip withTarget(NodeId to) {
        return with(copy -> copy.target = Optional.of(to));
    }

    Vip withoutTarget() {
        return with(copy -> copy.target = Optional.empty());
    }

    Vip withClaimants(List<NodeId> nodes) {
        return with(copy -> copy.claimants = asClaimants(nodes.stream()));
    }

    private Optional<List<NodeId>> asClaimants(Stream<NodeId> nodes) {
        return Optional.of(nodes.distinct().sorted().toList())
                .filter(all -> all.size() > 1 && definition.roleCheck().isPresent());
    }

    /** The former holder becomes a claimant, because it may return with the role that it had. */
    Vip withAssignment(Assignment next, Transition transition) {
        return with(copy -> {
            copy.claimants = asClaimants(Stream.concat(
                    claimantList().stream(), Stream.concat(lastHolder.stream(), Stream.of(transition.to()))));
            copy.assignment = Optional.of(next);
            copy.lastHolder = Optional.of(next.session().node());
            copy.unassignedBecause = Optional.empty();
            copy.transitions = transitions + 1;
            copy.lastTransition = Optional.of(transition);
            // Only holding the VIP shows whether a port has been corrected.
            copy.observations = observations()
                    .withUnanswered(
                            observations().unansweredExcept(next.session().node()));
        });
    }

    Vip withRevoked(TransitionReason because) {
        return with(copy -> copy.assignment = revoked(because));
    }

    Vip withoutAssignment(TransitionReason because) {
        return with(copy -> {
            copy.assignment = Optional.empty();
            copy.unassignedBecause = Optional.of(because);
        });
    }

    Vip withTiming(TransitionTiming timing) {
        return with(copy -> copy.lastTransition = lastTransition.map(t -> t.withTiming(timing)));
    }

    /** Records that the holder has bound it, unless the VIP was revoked in the meantime. */
    Vip withClaim() {
        return stands() ? with(copy -> copy.claimed = true).withoutPastConflict() : this;
    }

    /** Records why the holder keeps it, unless it was revoked in the meantime. */
    Vip withStay(Optional<Stay> stay) {
        return stands() ? with(copy -> copy.assignment = assignment.map(a -> a.withStay(stay))) : this;
    }

    Vip withObservations(Observations now) {
        return with(copy -> copy.observations = now);
    }

    Vip withConflict(Optional<VipConflict> now) {
        return with(copy -> copy.conflict = now);
    }

    private static Set<InetAddress> ips(VipDefinition definition) {
        return ips(definition.addresses().stream());
    }

    private static Set<InetAddress> ips(Stream<VipAddress> addresses) {
        return addresses.map(VipAddress::ip).collect(Collectors.toSet());
    }

    private boolean stands() {
        return assignment.filter(a -> !a.revoked()).isPresent();
    }

    private Optional<Assignment> revoked(TransitionReason because) {
        return assignment.map(a -> a.withRevoked(because));
    }

    private Vip with(Consumer<Copy> change) {
        Copy copy = new Copy(this);
        change.accept(copy);
        return copy.done();
    }

    /** Builds a changed VIP, so that each change only has to name the fields that it changes. */
    private static final class Copy {
        private String name;
        private DefinitionNumber number;
        private VipDefinition definition;
        private boolean deleted;
        private Optional<Assignment> assignment;
        private Optional<NodeId> target;
        private Optional<NodeId> lastHolder;
        private Optional<TransitionReason> unassignedBecause;
        private long transitions;
        private Optional<Transition> lastTransition;
        private boolean claimed;
        private Optional<VipConflict> conflict;
        private Optional<List<InetAddress>> added;
        private Optional<List<NodeId>> claimants;
        private Observations observations;

        Copy(Vip from) {
            this.name = from.name;
            this.number = from.number;
            this.definition = from.definition;
            this.deleted = from.deleted;
            this.assignment = from.assignment;
            this.target = from.target;
            this.lastHolder = from.lastHolder;
            this.unassignedBecause = from.unassignedBecause;
            this.transitions = from.transitions;
            this.lastTransition = from.lastTransition;
            this.claimed = from.claimed;
            this.conflict = from.conflict;
            this.added = from.added;
            this.claimants = from.claimants;
            this.observations = from.observations();
        }

        Vip done() {
            return new Vip(
                    name,
                    number,
                    definition,
                    deleted,
                    assignment,
                    target,
                    lastHolder,
                    unassignedBecause,
                    transitions,
                    lastTransition,
                    claimed,
                    conflict,
                    added,
                    claimants,
                    Optional.of(observations).filter(any -> !any.equals(Observations.NONE)));
        }
    }
}
