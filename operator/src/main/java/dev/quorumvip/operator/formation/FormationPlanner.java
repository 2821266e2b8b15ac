package dev.quorumvip.operator.formation;

import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.operator.quorum.AgentSight;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which agents found the cluster and which join it. This is a pure function of the observed state.
 *
 * <ul>
 *   <li>If the recorded cluster exists, an agent of another cluster is reported and ignored.
 *   <li>Otherwise, if there are two clusters, nothing happens until a user removes one.
 *   <li>If there is one cluster, it is recorded, and unformed agents join it.
 *   <li>If founders are recorded, each is instructed as often as necessary. The agents ensure that only one cluster
 *       results.
 *   <li>If there is a static Pod, running or not, no cluster is founded. Static Pods found and join their own.
 *   <li>If a running agent does not answer, no cluster is founded. The agent may be in a cluster that holds VIPs.
 *   <li>Founders are chosen once enough unformed agents answer. Fewer suffice if all agents have answered for a while,
 *       or all running agents for longer.
 *   <li>If every member of the recorded cluster has been replaced by an empty agent at its address, a new cluster is founded.
 *   <li>If the members are only missing, a user must delete the record. One may still be alive, and a second cluster
 *       would put a VIP on two nodes.
 *   <li>Advice that discards anything needs evidence. An agent that is silent on a reachable node may only be slow.
 * </ul>
 *
 * @param foundersWanted the number of founders, if there are enough agents; odd
 * @param namespace the namespace of the record, for advice
 */
public record FormationPlanner(int foundersWanted, String namespace) {
    /** How long the set of agents must be stable before fewer founders are accepted. */
    static final Duration SETTLE = Duration.ofSeconds(5);

    /** How long to wait for an agent to start, for example while its image is pulled. It can still join later. */
    static final Duration NOT_STARTING = Duration.ofMinutes(1);

    /** A joining agent gets only a few contacts, because each of them knows the other members. */
    private static final int CONTACTS = 5;

    /**
     * The next steps.
     *
     * @param agents every agent that has a Pod, reachable or not
     * @param zones the zone of each node that has one, by node name
     * @param up the nodes that Kubernetes does not consider unreachable
     * @param known the founding record
     * @param unchanged how long the set of agent Pods has been stable
     */
    public List<FormationStep> next(
            List<AgentSight> agents,
            Map<String, String> zones,
            Set<String> up,
            Optional<Founding> known,
            Duration unchanged) {
        Set<String> clusters =
                agents.stream().flatMap(a -> a.clusterId().stream()).collect(Collectors.toCollection(TreeSet::new));
        Optional<String> remembered = known.flatMap(Founding::clusterId);
        if (remembered.filter(clusters::contains).isPresent()) {
            clusters.retainAll(remembered.stream().toList());
        }
        remembered.ifPresent(clusters::add);
        if (clusters.size() > 1) {
            return List.of(new FormationStep.Halt("AnotherCluster", twoClusters(agents, known)));
        }
        List<AgentSight> unformed = agents.stream()
                .filter(a -> !a.agent().staticPod())
                .filter(a -> a.state().filter(MembershipState.UNFORMED::equals).isPresent())
                .sorted(Comparator.comparing(AgentSight::agent))
                .toList();
        if (clusters.isEmpty()) {
            return found(agents, unformed, zones, up, known, unchanged);
        }
        if (known.isPresent() && isErased(known.get(), agents, unformed)) {
            return List.of(
                    unchanged.compareTo(SETTLE) < 0
                            ? new FormationStep.Wait("the recorded cluster is lost; waiting for further agents")
                            : new FormationStep.Replace(known.get(), founding(unformed, zones)));
        }
        return join(agents, unformed, up, known, clusters.iterator().next());
    }

    /**
     * Tells agents whose member was removed in their absence where the members are now. From these they learn of the
     * removal, and then start again as new nodes.
     *
     * @param members as confirmed by a majority
     */
    public static List<FormationStep> returned(
            List<AgentSight> agents, Collection<MemberStatus> members, String cluster) {
        Set<Long> ids = members.stream().map(MemberStatus::id).collect(Collectors.toSet());
        List<String> contacts = contacts(agents.stream().filter(AgentSight::confirmed), cluster);
        return agents.stream()
                .filter(a -> !contacts.isEmpty() && !a.confirmed() && !isRemoved(a))
                .filter(a -> a.standing()
                        .filter(own -> cluster.equals(own.clusterId())
                                && !ids.contains(own.node().id()))
                        .isPresent())
                .<FormationStep>map(a -> new FormationStep.Join(a.agent(), contacts))
                .toList();
    }

    /** Whether a recorded member is gone or has lost its data, and no agent is merely slow. */
    public static boolean hasLostMembers(List<AgentSight> agents, Set<String> up, Founding known) {
        Set<String> present = agents.stream()
                .filter(a -> a.clusterId().equals(known.clusterId()))
                .flatMap(a -> a.clusterAddress().stream())
                .collect(Collectors.toSet());
        return !present.containsAll(known.members()) && starting(agents, up).isEmpty();
    }

    /** Waits for the first agent that does not answer although its node is up. */
    private static Optional<FormationStep> starting(List<AgentSight> agents, Set<String> up) {
        return agents.stream()
                .filter(a -> a.standing().isEmpty() && up.contains(a.agent().node()))
                .findFirst()
                .map(a -> new FormationStep.Wait("the cluster is starting: waiting for the agent on node "
                        + a.agent().node()));
    }

    private static List<String> contacts(Stream<AgentSight> agents, String cluster) {
        return agents.filter(a -> a.clusterId().filter(cluster::equals).isPresent())
                .filter(a -> a.state().filter(MembershipState.MEMBER::equals).isPresent())
                .flatMap(a -> a.clusterAddress().stream())
                .sorted()
                .limit(CONTACTS)
                .toList();
    }

    /** Whether no member of the recorded cluster can still run. Names prove nothing, because a new machine may reuse one. */
    private static boolean isErased(Founding known, List<AgentSight> agents, List<AgentSight> unformed) {
        Set<String> empty =
                unformed.stream().flatMap(a -> a.clusterAddress().stream()).collect(Collectors.toSet());
        return !known.members().isEmpty() && unformed.size() == agents.size() && empty.containsAll(known.members());
    }

    private String deleteRecord() {
        return "kubectl -n " + namespace + " delete configmap " + FoundingRecordStore.NAME;
    }

    private FormationStep withoutMembers(
            List<AgentSight> agents, List<AgentSight> unformed, Set<String> up, String cluster) {
        if (agents.stream().anyMatch(a -> a.clusterId().isPresent() && !isRemoved(a))) {
            return new FormationStep.Wait("the agents of cluster " + cluster + " are looking for each other");
        }
        if (unformed.isEmpty()) {
            return new FormationStep.Wait("no agent of cluster " + cluster + " is reachable");
        }
        return starting(agents, up)
                .orElseGet(() -> new FormationStep.Halt(
                        "ClusterLost",
                        "the ConfigMap " + FoundingRecordStore.NAME + " records cluster " + cluster
                                + ", but none of its members "
                                + "is reachable, as after a restore to new machines. If its machines still run, a second cluster "
                                + "would serve the same addresses. If they are permanently off or erased, run: "
                                + deleteRecord()));
    }

    private List<FormationStep> join(
            List<AgentSight> agents,
            List<AgentSight> unformed,
            Set<String> up,
            Optional<Founding> known,
            String cluster) {
        List<FormationStep> steps = agents.stream()
                .filter(a -> a.isAstray(cluster))
                .<FormationStep>map(a -> new FormationStep.Report(a.agent(), astray(a, cluster)))
                .collect(Collectors.toCollection(ArrayList::new));
        List<String> contacts = contacts(agents.stream(), cluster);
        if (known.flatMap(Founding::clusterId).isEmpty()) {
            steps.add(new FormationStep.Remember(
                    known.orElse(new Founding(contacts, Optional.empty())).as(cluster)));
        }
        if (contacts.isEmpty()) {
            steps.add(withoutMembers(agents, unformed, up, cluster));
            return steps;
        }
        unformed.forEach(each -> steps.add(new FormationStep.Join(each.agent(), contacts)));
        return steps;
    }

    private static String astray(AgentSight agent, String cluster) {
        return "the agent belongs to cluster " + agent.clusterId().orElseThrow() + ", but the operator manages cluster "
                + cluster + ". Empty the agent's data directory on this node, then delete the agent's Pod";
    }

    private static boolean isRemoved(AgentSight agent) {
        return agent.state().filter(MembershipState.REMOVED::equals).isPresent();
    }

    private List<FormationStep> found(
            List<AgentSight> agents,
            List<AgentSight> unformed,
            Map<String, String> zones,
            Set<String> up,
            Optional<Founding> known,
            Duration unchanged) {
        if (known.isPresent()) {
            List<String> founders = known.get().founders();
            List<FormationStep> steps = unformed.stream()
                    .filter(each ->
                            each.clusterAddress().filter(founders::contains).isPresent())
                    .<FormationStep>map(each -> new FormationStep.Found(each.agent(), founders))
                    .toList();
            return steps.isEmpty()
                    ? List.of(starting(agents, up).orElseGet(() -> withoutFounders(agents, unformed, founders)))
                    : steps;
        }
        if (agents.isEmpty()) {
            return List.of();
        }
        boolean others = agents.stream()
                .anyMatch(a -> a.agent().staticPod() || (a.state().isPresent() && !unformed.contains(a)));
        if (others) {
            // Their own configuration lists their peers.
            return List.of(new FormationStep.Wait("the agents are forming a cluster from their own configuration"));
        }
        Optional<AgentSight> unseen = agents.stream()
                .filter(a -> a.agent().running() && a.state().isEmpty())
                .findFirst();
        if (unseen.isPresent()) {
            String node = unseen.get().agent().node();
            return List.of(new FormationStep.Wait(
                    "the agent on node " + node + " may already belong to a cluster, but cannot be reached: "
                            + unseen.get().trouble().orElse("the agent has not been queried yet")
                            + ". Check that no firewall blocks port "
                            + unseen.get().agent().restPort()
                            + (up.contains(node)
                                    ? ", unless the agent is still starting"
                                    : ". If the machine is permanently off, run: kubectl delete node " + node)));
        }
        boolean enough = unformed.size() >= foundersWanted;
        Duration wait = unformed.size() == agents.size() ? SETTLE : NOT_STARTING;
        if (!enough && (unformed.isEmpty() || unchanged.compareTo(wait) < 0)) {
            return List.of(new FormationStep.Wait(unformed.size() + " of " + agents.size()
                    + " agents are ready to found a cluster; waiting for " + foundersWanted + " founders"));
        }
        return List.of(new FormationStep.Decide(founding(unformed, zones)));
    }

    private FormationStep withoutFounders(List<AgentSight> agents, List<AgentSight> unformed, List<String> founders) {
        long present = agents.stream()
                .filter(a -> a.clusterAddress().filter(founders::contains).isPresent())
                .count();
        String names = String.join(", ", founders);
        if (present == 0 && !unformed.isEmpty()) {
            return new FormationStep.Halt(
                    "ClusterLost",
                    "none of the founders " + names + " is reachable. If they are permanently off or erased, run: "
                            + deleteRecord());
        }
        return new FormationStep.Wait(
                present == founders.size()
                        ? "the cluster is starting: " + names + " are founding it"
                        : "waiting for the founders " + names
                                + ". Start the missing ones. If they are permanently lost, erase the others' data "
                                + "directories, restart their agents, and run: " + deleteRecord());
    }

    private Founding founding(List<AgentSight> unformed, Map<String, String> zones) {
        List<String> founders = chosen(unformed, zones).stream()
                .flatMap(each -> each.clusterAddress().stream())
                .sorted()
                .toList();
        return new Founding(founders, Optional.empty());
    }

    /** Chooses an odd number of founders, spread evenly over the zones, and by name within a zone. */
    private List<AgentSight> chosen(List<AgentSight> unformed, Map<String, String> zones) {
        int many = Math.min(foundersWanted, unformed.size());
        int odd = many % 2 == 0 ? many - 1 : many;
        Map<String, Integer> taken = new HashMap<>();
        List<AgentSight> rest = new ArrayList<>(unformed);
        List<AgentSight> chosen = new ArrayList<>();
        while (chosen.size() < odd) {
            AgentSight next = rest.stream()
                    .min(Comparator.comparingInt(each -> taken.getOrDefault(zone(each, zones), 0)))
                    .orElseThrow();
            rest.remove(next);
            chosen.add(next);
            taken.merge(zone(next, zones), 1, Integer::sum);
        }
        return chosen;
    }

    private static String zone(AgentSight each, Map<String, String> zones) {
        return zones.getOrDefault(each.agent().node(), "");
    }

    private String twoClusters(List<AgentSight> agents, Optional<Founding> known) {
        String seen = agents.stream()
                .filter(a -> a.clusterId().isPresent())
                .map(a -> "node " + a.agent().node() + " in " + a.clusterId().get())
                .collect(Collectors.joining(", "));
        if (agents.stream().flatMap(a -> a.clusterId().stream()).distinct().count() == 1) {
            return "the ConfigMap " + FoundingRecordStore.NAME + " records cluster "
                    + known.flatMap(Founding::clusterId).orElseThrow()
                    + ", to which no reachable agent belongs. If that "
                    + "cluster is permanently lost, use the agents' cluster instead: " + deleteRecord();
        }
        return "the agents belong to different clusters (" + seen
                + known.flatMap(Founding::clusterId)
                        .map(id -> "; " + id + " is the original cluster")
                        .orElse("")
                + "). Stop the agents of the wrong cluster, empty their data directories, and start them again";
    }
}
