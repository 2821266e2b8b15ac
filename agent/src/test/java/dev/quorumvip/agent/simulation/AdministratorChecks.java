package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Assignment;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.net.rest.MemberLookup;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.simulation.RecoveryGrants.GrantWentBackError;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.Role;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares what an administrator was told with the logs. A change adds a VIP or a priority, and is identified by that
 * name.
 */
final class AdministratorChecks {
    /** An agent has shown an outdated fact as current. */
    static final class OldFactError extends AssertionError {
        private static final long serialVersionUID = 1L;

        OldFactError(String message) {
            super(message);
        }
    }

    /** Longer than a lease and the lag that a replica is allowed. */
    private static final Duration OLD = Duration.ofSeconds(3);

    private final AdministeredCluster cluster;

    /** With the cluster that has to have it. */
    private final Map<String, UUID> acknowledged = new TreeMap<>();

    private final Set<String> named = new TreeSet<>();
    private final Map<Set<NodeId>, Long> lastCurrent = new HashMap<>();

    /** The clusters that the current one has replaced by recoveries. */
    private final Set<UUID> replaced = new TreeSet<>();

    AdministratorChecks(AdministeredCluster cluster) {
        this.cluster = cluster;
    }

    void acknowledged(String change, UUID clusterId) {
        acknowledged.put(change, clusterId);
    }

    /** An agent or a command has saved these definitions for the administrator. */
    void named(SavedDefinitions discarded) {
        changesIn(discarded).forEach(named::add);
    }

    /** All that the founder knew has to be in the new cluster. */
    void recovered(UUID lost, SavedDefinitions known, UUID successor) {
        replaced.add(lost);
        changesIn(known).forEach(change -> acknowledged.replace(change, successor));
    }

    /** No rule can keep the changes that an only voter has not yet passed on. */
    void onlyDiskIsLost(SimulatedMachine machine) {
        if (cluster.state().voters().orElseThrow().members().keySet().equals(Set.of(machine.node))) {
            acknowledged
                    .keySet()
                    .retainAll(cluster.world.machines().stream()
                            .filter(other -> other != machine)
                            .flatMap(other -> cluster.definitionsOn(other).stream())
                            .flatMap(AdministratorChecks::changesIn)
                            .toList());
        }
    }

    /** Nothing relates the grants of the new cluster to earlier ones. */
    void foundedAnew() {
        replaced.clear();
    }

    /** A change may be missing only if its cluster was given up, and if it was named. Call it with all machines back. */
    void checkChanges(UUID current) {
        Set<String> present = cluster.state().vips().values().stream()
                .flatMap(vip -> changesIn(vip.name(), vip.definition()))
                .collect(Collectors.toSet());
        acknowledged.forEach((change, clusterId) -> {
            if (!present.contains(change) && (clusterId.equals(current) || !named.contains(change))) {
                throw new LostChangeError(cluster.describe(change + " was acknowledged, and is gone"));
            }
        });
        acknowledged.keySet().retainAll(present);
        acknowledged.replaceAll((change, clusterId) -> current);
        named.clear();
    }

    private static Stream<String> changesIn(SavedDefinitions saved) {
        return saved.vips().stream().flatMap(vip -> changesIn(vip.name(), vip.definition()));
    }

    private static Stream<String> changesIn(String vip, VipDefinition definition) {
        return Stream.concat(Stream.of(vip), definition.priorities().keySet().stream());
    }

    /** Call it several times a second. */
    void checkStatus() {
        if (cluster.rollbackRules == RollbackRules.SESSION_NUMBER_ONLY) {
            // An unnoticed rollback shows here at once. The test looks for what comes of it.
            return;
        }
        checkGrant();
        long now = cluster.world.time.now();
        for (SimulatedGroup group : cluster.groups.values()) {
            group.log
                    .newest()
                    .voters()
                    .ifPresent(voters -> lastCurrent.put(voters.members().keySet(), now));
        }
        for (SimulatedNode node : cluster.nodes()) {
            node.ownMembers().filter(this::areShownAsCurrent).ifPresent(members -> {
                Set<NodeId> voters = members.stream()
                        .filter(member -> member.role() == Role.VOTER)
                        .map(member -> new NodeId(member.id()))
                        .collect(Collectors.toSet());
                if (now - lastCurrent.computeIfAbsent(voters, brief -> now) > OLD.toNanos()) {
                    throw new OldFactError(cluster.describe(node.machine + " shows the former voters " + voters));
                }
            });
        }
    }

    private boolean areShownAsCurrent(List<MemberStatus> members) {
        return MemberLookup.areConfirmed(members) || cluster.sabotage == AdministratorSabotage.OLD_ROLES_ARE_NOT_MARKED;
    }

    /** The lost cluster's log also has the grants that the founder has missed. */
    private void checkGrant() {
        cluster.state()
                .vip("web")
                .flatMap(Vip::assignment)
                .map(Assignment::grant)
                .ifPresent(grant -> {
                    for (UUID lost : replaced) {
                        long last = Optional.ofNullable(cluster.groups.get(lost))
                                .map(group -> group.log.newest().lastGrant())
                                .orElse(0L);
                        if (grant.value() <= last) {
                            throw new GrantWentBackError(cluster.describe("grant " + grant + " after " + last));
                        }
                    }
                });
    }
}
