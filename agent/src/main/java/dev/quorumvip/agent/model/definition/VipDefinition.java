package dev.quorumvip.agent.model.definition;

import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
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
 * The desired state of a virtual IP.
 *
 * @param addresses the addresses that clients use, all on one holder. At least one, without duplicates
 * @param interfaceChoice how each node selects the interface for the addresses
 * @param nodeSelector the labels that a node must have to hold the VIP; empty for any node
 * @param priorities by node name, {@link #DEFAULT_PRIORITY} for unlisted nodes. The highest priority is preferred
 * @param preemption whether a node with a higher priority takes the VIP from its holder
 * @param healthChecks the checks that each node runs; all unweighted checks must pass for the node to hold the VIP
 * @param ifNoneHealthy what happens when the checks fail on every node
 * @param announcement when the VIP is announced on its segment
 * @param conflictPolicy what to do when a host outside the cluster has one of the addresses
 * @param failoverProfile the timing that the holder must have; empty for any
 * @param onQuorumLoss what the holder does when it cannot reach a majority
 * @param paused whether the VIP stays where it is and gets no new assignment
 * @param lockDelay how long a node is skipped after it failed to hold the VIP
 * @param owner the external object from which this definition was derived; empty if a user created it directly
 * @param gateways the routers for replies to clients outside the subnet; none to use the node's own routes
 * @param ports the only ports that other machines can reach; empty for all ports
 * @param egress the forwarded traffic that the holder source-NATs to the VIP
 * @param nodes the names of the only nodes that may hold the VIP; empty for any node
 * @param advertise how traffic is directed to the holder
 * @param connections what happens to open TCP connections when the VIP moves
 * @param antiAffinity the name of a group whose VIPs are kept on different nodes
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
        Connections connections,
        Optional<String> antiAffinity) {
    /** The priority of a node that is not listed. */
    public static final int DEFAULT_PRIORITY = VipSpec.DEFAULT_PRIORITY;

    /** Five in the first half second, in case the first are lost while a switch learns; then every ten seconds. */
    public static final AnnouncementSchedule DEFAULT_ANNOUNCEMENT =
            new AnnouncementSchedule(5, Duration.ofMillis(100), Duration.ofSeconds(10));

    /** Long enough for an application to restart, so that a VIP does not go back to a node on which it just failed. */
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
     * The fields in use that need more than the base level. Add every new field here. All checks derive from this list: until the
     * cluster has the required level, the REST API rejects the field by name, and no leader appends it to the log.
     * {@link DefinitionWriter} must omit the field when it is unused, so that the previous release can still read the definition.
     * {@link FeatureLevel} explains which level to use.
     */
    public List<LaterField> laterFields() {
        List<LaterField> later = new ArrayList<>();
        roleCheck()
                .ifPresent(check -> later.add(
                        new LaterField("healthChecks[" + healthChecks.indexOf(check) + "].role", FeatureLevel.SIXTH)));
        antiAffinity.ifPresent(group -> later.add(new LaterField("antiAffinity", FeatureLevel.SIXTH)));
        if (interfaceChoice instanceof InterfaceChoice.PerAddress) {
            later.add(new LaterField(InterfaceReader.PER_ADDRESS, FeatureLevel.SIXTH));
        }
        return List.copyOf(later);
    }

    /** The feature level that a cluster needs to accept this definition. */
    public FeatureLevel neededLevel() {
        return laterFields().stream()
                .map(LaterField::level)
                .max(Comparator.naturalOrder())
                .orElse(FeatureLevel.BASE);
    }

    /** Returns a definition with these addresses, and defaults for all other fields. */
    public static VipDefinition of(VipAddress... addresses) {
        Draft draft = new Draft();
        draft.addresses = List.of(addresses);
        return draft.done();
    }

    /** Returns a copy with another interface. */
    public VipDefinition on(InterfaceChoice choice) {
        return with(draft -> draft.interfaceChoice = choice);
    }

    /** Returns a copy with other placement rules. */
    public VipDefinition placed(
            SortedMap<String, String> selector, SortedMap<String, Integer> byName, Preemption takenBack) {
        return with(draft -> {
            draft.nodeSelector = selector;
            draft.priorities = byName;
            draft.preemption = takenBack;
        });
    }

    /** Returns a copy with these health checks. */
    public VipDefinition checked(List<HealthCheck> checks, NoneHealthyPolicy ifNone) {
        return with(draft -> {
            draft.healthChecks = checks;
            draft.ifNoneHealthy = ifNone;
        });
    }

    /** Returns a copy that requires nodes with this timing. */
    public VipDefinition needing(NamedTiming timing) {
        return with(draft -> draft.failoverProfile = Optional.of(timing));
    }

    /** Returns a copy with this quorum loss policy. */
    public VipDefinition withOnQuorumLoss(QuorumLossPolicy policy) {
        return with(draft -> draft.onQuorumLoss = policy);
    }

    /** Returns a paused or unpaused copy. */
    public VipDefinition paused(boolean now) {
        return with(draft -> draft.paused = now);
    }

    /** Returns a copy with this owner. */
    public VipDefinition ownedBy(Owner object) {
        return with(draft -> draft.owner = Optional.of(object));
    }

    /** Returns a copy with these gateways. */
    public VipDefinition answeringBy(Gateways routers) {
        return with(draft -> draft.gateways = routers);
    }

    /** Returns a copy with this advertisement method. */
    public VipDefinition advertisedBy(Advertise way) {
        return with(draft -> draft.advertise = way);
    }

    /** The priority of the named node. */
    public int priorityOf(String nodeName) {
        return priorities.getOrDefault(nodeName, DEFAULT_PRIORITY);
    }

    /** Whether a node with this name and these labels may hold the VIP. */
    public boolean selects(String nodeName, SortedMap<String, String> labels) {
        return (nodes.isEmpty() || nodes.contains(nodeName))
                && nodeSelector.entrySet().stream()
                        .allMatch(wanted -> wanted.getValue().equals(labels.get(wanted.getKey())));
    }

    /**
     * The checks that must pass on a node besides the {@link #roleCheck}, depending on whether it holds the VIP. A check that
     * connects to one of the VIP's addresses applies only to the holder: from any other node it would reach the holder, or nothing.
     */
    public List<HealthCheck> checks(boolean holding) {
        return healthChecks.stream()
                .filter(check -> check.weight() == 0 && !check.isRole() && (holding || !asksOwnAddress(check)))
                .toList();
    }

    /** The check that should pass on only one node. */
    public Optional<HealthCheck> roleCheck() {
        return healthChecks.stream().filter(HealthCheck::isRole).findFirst();
    }

    /** The checks that only change a node's priority when they fail there. */
    public List<HealthCheck> weighted() {
        return healthChecks.stream().filter(check -> check.weight() != 0).toList();
    }

    /** Whether a node's health can be verified only after it has bound the addresses. */
    public boolean isProvenByHolding() {
        return healthChecks.stream().anyMatch(this::asksOwnAddress);
    }

    /** Whether some nodes may be unable to serve the VIP, so that each node must report its eligibility. */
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

    /** Whether the VIP is advertised by ARP and neighbor discovery. */
    public boolean isLayer2() {
        return advertise == Advertise.LAYER2;
    }

    /** Whether the definition selects an interface instead of using the node's default. */
    public boolean namesInterface() {
        return !(interfaceChoice instanceof InterfaceChoice.NodeDefault);
    }

    private boolean asksOwnAddress(HealthCheck check) {
        return addresses.stream().anyMatch(address -> check.asks(address.ip()));
    }

    /** Human-readable warnings for the user who sets this definition. */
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

    /** Whether both definitions bind the same addresses on the same interface. */
    public boolean bindsAs(VipDefinition other) {
        return addresses.equals(other.addresses) && interfaceChoice.equals(other.interfaceChoice);
    }

    private VipDefinition with(Consumer<Draft> change) {
        Draft draft = new Draft(this);
        change.accept(draft);
        return draft.done();
    }

    /** A mutable definition. Unset fields have their defaults. */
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
        Optional<String> antiAffinity = Optional.empty();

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
            this.antiAffinity = from.antiAffinity;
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
                    connections,
                    antiAffinity);
        }
    }

    /**
     * A field of a definition that needs more than the base level.
     *
     * @param name the field's name in the API
     * @param level the feature level that the field requires
     */
    public record LaterField(String name, FeatureLevel level) {}

    /** The name of a failover profile that a VIP can require. The profiles are defined in {@code lease}. */
    public enum NamedTiming {
        FAST,
        BALANCED,
        CONSERVATIVE
    }

    /** What happens to a VIP whose health checks pass on no node. */
    public enum NoneHealthyPolicy {
        /** No node holds the VIP until its checks pass on some node. */
        RELEASE,
        /** The holder keeps the VIP. */
        STAY
    }

    /** What a holder does when its lease expires because it cannot reach a majority of the voters. */
    public enum QuorumLossPolicy {
        /** Removes the VIP, so that it is never on two nodes. */
        RELEASE,
        /**
         * Keeps the VIP until a voter reports that the session has ended, or until this process exits. The VIP can then be on two
         * nodes at once: this one, and the one that the majority assigns it to in the meantime.
         */
        KEEP
    }

    /** What to do when a non-member has the address of a VIP. */
    public enum ConflictPolicy {
        /** Do not bind the address while the other host answers. */
        REFUSE,
        /** Bind the address anyway, and report the conflict. */
        REPORT
    }

    /** How traffic is directed to the holder. */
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
