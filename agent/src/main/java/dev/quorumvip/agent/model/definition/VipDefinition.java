package dev.quorumvip.agent.model.definition;

import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.check.HealthCheck.CheckKind;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.PackedAddresses;
import dev.quorumvip.agent.model.cluster.Port;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.api.VipSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * What is wanted of a virtual IP.
 *
 * @param addresses what clients use; all of them are on one holder. At least one, each once
 * @param interfaceChoice where each node binds them
 * @param nodeSelector labels that a node must have to hold it; empty for every node
 * @param priorities by name of node; {@link #DEFAULT_PRIORITY} for the others, and the highest is preferred
 * @param preemption whether a node with a higher priority takes it from one with a lower
 * @param healthChecks what a node asks of itself before it may hold it; all must pass that have no weight
 * @param ifNoneHealthy what happens when they pass nowhere
 * @param announcement how the segment is told where it is
 * @param conflictPolicy what to do when a stranger has one of the addresses
 * @param failoverProfile the timing that its holder must have; empty for whatever that has
 * @param onQuorumLoss what a holder does that reaches no majority
 * @param paused whether it stays where it is, and is given to nobody
 * @param lockDelay how long a node that failed it is passed over
 * @param owner the object elsewhere that this was made from; empty for what somebody set by hand
 * @param gateways the routers by which it answers clients beyond its subnet; none for the node's own routes
 * @param ports the only ports that other machines reach; none for all
 * @param egress what leaves with it as its source, of all that others send through the holder
 * @param nodes the names of the only nodes that may hold it; empty for every node
 * @param advertise how traffic is drawn to the holder
 * @param connections what happens to open TCP connections when it moves
 */
public record VipDefinition(
        List<VipAddress> addresses,
        InterfaceChoice interfaceChoice,
        SortedMap<String, String> nodeSelector,
        SortedMap<String, Integer> priorities,
        Preemption preemption,
        List<HealthCheck> healthChecks,
        NoneHealthyPolicy ifNoneHealthy,
        AnnouncementSchedule announcement,
        ConflictPolicy conflictPolicy,
        Optional<NamedTiming> failoverProfile,
        QuorumLossPolicy onQuorumLoss,
        boolean paused,
        Duration lockDelay,
        Optional<Owner> owner,
        Gateways gateways,
        SortedSet<Port> ports,
        Egress egress,
        List<String> nodes,
        Advertise advertise,
        Connections connections) {
    /** The priority of a node that is not named. */
    public static final int DEFAULT_PRIORITY = VipSpec.DEFAULT_PRIORITY;

    /** Five in the first half second, in case the first are lost while a switch learns; then every ten seconds. */
    public static final AnnouncementSchedule DEFAULT_ANNOUNCEMENT =
            new AnnouncementSchedule(5, Duration.ofMillis(100), Duration.ofSeconds(10));

    /** Long enough for an application to restart, so that a VIP does not go back to one that just failed it. */
    public static final Duration DEFAULT_LOCK_DELAY = Duration.ofSeconds(1);

    public VipDefinition {
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("a virtual IP must have at least one address");
        }
        addresses = List.copyOf(addresses);
        healthChecks = List.copyOf(healthChecks);
        nodes = List.copyOf(nodes);
        nodeSelector = Collections.unmodifiableSortedMap(new TreeMap<>(nodeSelector));
        priorities = Collections.unmodifiableSortedMap(new TreeMap<>(priorities));
        ports = Collections.unmodifiableSortedSet(new TreeSet<>(ports));
    }

    /**
     * Those of the fields in use that older agents cannot read. A new field has its line here. All checks follow from it: REST refuses the field by name, and no leader lets it into the log, until the cluster has
     * that level. {@link DefinitionWriter} must leave the field out where it is not used, so that older agents can read the
     * definition as before. {@link FeatureLevel} says which level to take.
     */
    public List<LaterField> laterFields() {
        List<LaterField> later = new ArrayList<>();
        if (!gateways.equals(Gateways.NONE)) {
            later.add(new LaterField("gateway", new FeatureLevel(2)));
        }
        if (!ports.isEmpty()) {
            later.add(new LaterField("ports", new FeatureLevel(2)));
        }
        if (!egress.equals(Egress.NONE)) {
            later.add(new LaterField("egress", new FeatureLevel(2)));
        }
        if (!weighted().isEmpty()) {
            later.add(new LaterField("healthChecks.weight", new FeatureLevel(2)));
        }
        if (addresses.size() > PackedAddresses.MOST_UNPACKED) {
            later.add(new LaterField("addresses[" + PackedAddresses.MOST_UNPACKED + "]", FeatureLevel.THIRD));
        }
        if (!nodes.isEmpty()) {
            later.add(new LaterField("nodes", FeatureLevel.THIRD));
        }
        if (healthChecks.stream().anyMatch(check -> !check.timing().nodes().isEmpty())) {
            later.add(new LaterField("healthChecks.nodes", FeatureLevel.THIRD));
        }
        for (CheckKind kind : List.of(CheckKind.LISTENING, CheckKind.PROCESS)) {
            if (healthChecks.stream().anyMatch(check -> check.kind() == kind)) {
                later.add(new LaterField("healthChecks." + DefinitionWriter.word(kind), FeatureLevel.THIRD));
            }
        }
        if (healthChecks.stream()
                .anyMatch(check -> check.timing().retryInterval().isPresent())) {
            later.add(new LaterField("healthChecks.retryInterval", FeatureLevel.THIRD));
        }
        if (healthChecks.stream()
                .filter(check -> check.kind() == CheckKind.EXEC)
                .map(HealthCheck::timing)
                .anyMatch(timing -> timing.timeout().compareTo(timing.interval()) > 0)) {
            later.add(new LaterField("healthChecks.timeout", FeatureLevel.THIRD));
        }
        if (advertise != Advertise.LAYER2) {
            later.add(new LaterField("advertise", FeatureLevel.THIRD));
        }
        if (connections != Connections.RESET) {
            later.add(new LaterField("connections", FeatureLevel.THIRD));
        }
        if (owner.flatMap(Owner::kind).isPresent()) {
            later.add(new LaterField("ownerKind", FeatureLevel.FOURTH));
        }
        return List.copyOf(later);
    }

    /** The feature level that a cluster must have to be given this. */
    public FeatureLevel neededLevel() {
        return laterFields().stream()
                .map(LaterField::level)
                .max(Comparator.naturalOrder())
                .orElse(FeatureLevel.FIRST);
    }

    /** These addresses, and the default in everything else. */
    public static VipDefinition of(VipAddress... addresses) {
        Draft draft = new Draft();
        draft.addresses = List.of(addresses);
        return draft.done();
    }

    /** The same on another interface. */
    public VipDefinition on(InterfaceChoice choice) {
        return with(draft -> draft.interfaceChoice = choice);
    }

    /** The same with other rules of where it goes. */
    public VipDefinition placed(
            SortedMap<String, String> selector, SortedMap<String, Integer> byName, Preemption takenBack) {
        return with(draft -> {
            draft.nodeSelector = selector;
            draft.priorities = byName;
            draft.preemption = takenBack;
        });
    }

    /** The same with these checks. */
    public VipDefinition checked(List<HealthCheck> checks, NoneHealthyPolicy ifNone) {
        return with(draft -> {
            draft.healthChecks = checks;
            draft.ifNoneHealthy = ifNone;
        });
    }

    /** The same, for nodes with this timing alone. */
    public VipDefinition needing(NamedTiming timing) {
        return with(draft -> draft.failoverProfile = Optional.of(timing));
    }

    /** The same, with another word on what its holder does without a quorum. */
    public VipDefinition withOnQuorumLoss(QuorumLossPolicy policy) {
        return with(draft -> draft.onQuorumLoss = policy);
    }

    /** The same, paused or not. */
    public VipDefinition paused(boolean now) {
        return with(draft -> draft.paused = now);
    }

    /** The same, made from that object. */
    public VipDefinition ownedBy(Owner object) {
        return with(draft -> draft.owner = Optional.of(object));
    }

    /** The same, answering by these. */
    public VipDefinition answeringBy(Gateways routers) {
        return with(draft -> draft.gateways = routers);
    }

    /** The same, advertised in this way. */
    public VipDefinition advertisedBy(Advertise way) {
        return with(draft -> draft.advertise = way);
    }

    /** How much a node of that name is preferred. */
    public int priorityOf(String nodeName) {
        return priorities.getOrDefault(nodeName, DEFAULT_PRIORITY);
    }

    /** Whether a node with this name and these labels may hold it. */
    public boolean selects(String nodeName, SortedMap<String, String> labels) {
        return (nodes.isEmpty() || nodes.contains(nodeName))
                && nodeSelector.entrySet().stream()
                        .allMatch(wanted -> wanted.getValue().equals(labels.get(wanted.getKey())));
    }

    /**
     * What must pass on a node, with the addresses on its interface or without. A check that asks one of them counts on the
     * holder alone: elsewhere the holder would answer it, or nobody.
     */
    public List<HealthCheck> checks(boolean holding) {
        return healthChecks.stream()
                .filter(check -> check.weight() == 0 && (holding || !asksOwnAddress(check)))
                .toList();
    }

    /** The checks that only change a node's priority when they fail there. */
    public List<HealthCheck> weighted() {
        return healthChecks.stream().filter(check -> check.weight() != 0).toList();
    }

    /** Whether a node can be seen to serve it only once it has the addresses. */
    public boolean isProvenByHolding() {
        return healthChecks.stream().anyMatch(this::asksOwnAddress);
    }

    /** Whether some nodes may be unable to serve it, so that each has to say whether it can. */
    public boolean needsEligibility() {
        return !healthChecks.isEmpty() || failoverProfile.isPresent() || namesInterface() || !isLayer2();
    }

    /** Whether the VIP of this name belongs to a Kubernetes Service, whose traffic every node may translate to Pods. */
    public boolean belongsToService(String name) {
        return owner.isPresent()
                && owner.get()
                        .kind()
                        .map(Owner.Kind.SERVICE::equals)
                        .orElseGet(
                                () -> ServiceVipName.matches(name, owner.get().id()));
    }

    /** Whether it is advertised by ARP and neighbor discovery. */
    public boolean isLayer2() {
        return advertise == Advertise.LAYER2;
    }

    /** Whether it says itself on which interface it is to be. */
    public boolean namesInterface() {
        return !(interfaceChoice instanceof InterfaceChoice.NodeDefault);
    }

    private boolean asksOwnAddress(HealthCheck check) {
        return addresses.stream().anyMatch(address -> check.asks(address.ip()));
    }

    /** What whoever sets it should know, in sentences for people. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (onQuorumLoss == QuorumLossPolicy.KEEP) {
            warnings.add(
                    "with onQuorumLoss: keep, a holder that loses its quorum keeps the addresses. The other nodes may choose"
                            + " a new holder, so two machines may answer for the addresses and accept writes");
        }
        if (isLayer2() && gateways.looksForeignTo(addresses)) {
            warnings.add("gateway " + gateways
                    + " is not in the subnet of the addresses. The gateway must be on the same network "
                    + "segment, or replies will not reach clients in other subnets");
        }
        return warnings;
    }

    /** Whether what a holder has on its interface is the same under both. */
    public boolean bindsAs(VipDefinition other) {
        return addresses.equals(other.addresses) && interfaceChoice.equals(other.interfaceChoice);
    }

    private VipDefinition with(Consumer<Draft> change) {
        Draft draft = new Draft(this);
        change.accept(draft);
        return draft.done();
    }

    /** A definition in the making. What nobody sets has its default. */
    static final class Draft {
        List<VipAddress> addresses = List.of();
        InterfaceChoice interfaceChoice = new InterfaceChoice.NodeDefault();
        SortedMap<String, String> nodeSelector = new TreeMap<>();
        SortedMap<String, Integer> priorities = new TreeMap<>();
        Preemption preemption = new Preemption.Never();
        List<HealthCheck> healthChecks = List.of();
        NoneHealthyPolicy ifNoneHealthy = NoneHealthyPolicy.RELEASE;
        AnnouncementSchedule announcement = DEFAULT_ANNOUNCEMENT;
        ConflictPolicy conflictPolicy = ConflictPolicy.REFUSE;
        Optional<NamedTiming> failoverProfile = Optional.empty();
        QuorumLossPolicy onQuorumLoss = QuorumLossPolicy.RELEASE;
        boolean paused;
        Duration lockDelay = DEFAULT_LOCK_DELAY;
        Optional<Owner> owner = Optional.empty();
        Gateways gateways = Gateways.NONE;
        SortedSet<Port> ports = new TreeSet<>();
        Egress egress = Egress.NONE;
        List<String> nodes = List.of();
        Advertise advertise = Advertise.LAYER2;
        Connections connections = Connections.RESET;

        Draft() {}

        Draft(VipDefinition from) {
            this.addresses = from.addresses;
            this.interfaceChoice = from.interfaceChoice;
            this.nodeSelector = from.nodeSelector;
            this.priorities = from.priorities;
            this.preemption = from.preemption;
            this.healthChecks = from.healthChecks;
            this.ifNoneHealthy = from.ifNoneHealthy;
            this.announcement = from.announcement;
            this.conflictPolicy = from.conflictPolicy;
            this.failoverProfile = from.failoverProfile;
            this.onQuorumLoss = from.onQuorumLoss;
            this.paused = from.paused;
            this.lockDelay = from.lockDelay;
            this.owner = from.owner;
            this.gateways = from.gateways;
            this.ports = from.ports;
            this.egress = from.egress;
            this.nodes = from.nodes;
            this.advertise = from.advertise;
            this.connections = from.connections;
        }

        VipDefinition done() {
            return new VipDefinition(
                    addresses,
                    interfaceChoice,
                    nodeSelector,
                    priorities,
                    preemption,
                    healthChecks,
                    ifNoneHealthy,
                    announcement,
                    conflictPolicy,
                    failoverProfile,
                    onQuorumLoss,
                    paused,
                    lockDelay,
                    owner,
                    gateways,
                    ports,
                    egress,
                    nodes,
                    advertise,
                    connections);
        }
    }

    /**
     * A field of a definition that agents of 0.1.0 cannot read.
     *
     * @param name as clients write it
     * @param level what the cluster must have for it
     */
    public record LaterField(String name, FeatureLevel level) {}

    /** A failover timing by its name, as a VIP asks for it; the profiles themselves are in {@code lease}. */
    public enum NamedTiming {
        FAST,
        BALANCED,
        CONSERVATIVE
    }

    /** What happens to a VIP whose health checks pass on no node. */
    public enum NoneHealthyPolicy {
        /** Nobody has it, until they pass somewhere. */
        RELEASE,
        /** Its holder keeps it. */
        STAY
    }

    /** What a holder does when its lease runs out because it reaches no majority of the voters. */
    public enum QuorumLossPolicy {
        /** Takes the VIP off: it is never on two nodes. */
        RELEASE,
        /**
         * Keeps it until a voter says that the session is over, or this process ends. Then nothing keeps the VIP from being on two nodes at once: on this one,
         * and on the one that the majority gives it to meanwhile.
         */
        KEEP
    }

    /** What to do when a non-member has the address of a VIP. */
    public enum ConflictPolicy {
        /** Do not claim it while the other answers. */
        REFUSE,
        /** Claim it all the same, and say so. */
        REPORT
    }

    /** How traffic is drawn to the holder. */
    public enum Advertise {
        /** By ARP and neighbor discovery, on one Ethernet segment. */
        LAYER2,
        /** By a kernel route, which a routing daemon announces. */
        ROUTE,
        /** By a program that calls a hosting provider's API. */
        PROVIDER
    }

    /** What happens to the open TCP connections of a VIP that moves to another node. */
    public enum Connections {
        /** They are reset on both ends. */
        RESET,
        /** They are left to time out. */
        KEEP
    }
}
