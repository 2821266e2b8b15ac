package dev.quorumvip.operator.formation;

import dev.quorumvip.api.MembershipState;
import dev.quorumvip.operator.quorum.AgentSight;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides who founds the cluster and who joins it. A pure function of what is seen.
 *
 * <pre>
 * After an agent was seen in another cluster than the remembered one, which is there: it is reported, and left alone.
 * After agents of two clusters were seen otherwise: nothing, until a person has taken one of them away.
 * After a cluster was seen: remember it, and have unformed agents join it.
 * After the founders were written down: tell each of them, as often as it takes; the agents see to it that one cluster
 *     comes of it.
 * After a static Pod was seen, running or not: nothing is founded. Static Pods found their cluster and join it themselves.
 * After an agent runs that does not answer: nothing is founded. It may be in a cluster, and that may hold VIPs.
 * After as many unformed agents as there are to be founders were reached, or all there are for a while, or all that run for
 *     longer: decide on them.
 * After all of a remembered cluster's agents were lost: nothing. One of them may still be alive somewhere, and a second
 *     cluster would put a VIP on two nodes.
 * </pre>
 *
 * @param foundersWanted how many agents found the cluster, if there are as many; odd
 */
public record FormationPlanner(int foundersWanted) {
    /** How long the set of agents must have stayed the same before fewer than the wanted founders will do. */
    static final Duration SETTLE = Duration.ofSeconds(5);

    /** An agent that does not run after that (its image may have to be fetched) is not waited for: it can join later. */
    static final Duration NOT_STARTING = Duration.ofMinutes(1);

    /** A member is told of a few others to ask; each knows the rest. */
    private static final int CONTACTS = 5;

    /**
     * What to do next.
     *
     * @param agents every agent that has a Pod, reached or not
     * @param zones the zone of each node that has one, by name of node
     * @param known what was written down
     * @param unchanged for how long the same agents have had Pods
     */
    public List<FormationStep> next(
            List<AgentSight> agents, Map<String, String> zones, Optional<Founding> known, Duration unchanged) {
        Set<String> clusters =
                agents.stream().flatMap(a -> a.clusterId().stream()).collect(Collectors.toCollection(TreeSet::new));
        Optional<String> remembered = known.flatMap(Founding::clusterId);
        if (remembered.filter(clusters::contains).isPresent()) {
            clusters.retainAll(remembered.stream().toList());
        }
        remembered.ifPresent(clusters::add);
        if (clusters.size() > 1) {
            return List.of(new FormationStep.Halt(twoClusters(agents, known)));
        }
        List<AgentSight> unformed = agents.stream()
                .filter(a -> !a.agent().staticPod())
                .filter(a -> a.state().filter(MembershipState.UNFORMED::equals).isPresent())
                .sorted(Comparator.comparing(AgentSight::agent))
                .toList();
        if (clusters.isEmpty()) {
            return found(agents, unformed, zones, known, unchanged);
        }
        return join(agents, unformed, known, clusters.iterator().next());
    }

    private static List<FormationStep> join(
            List<AgentSight> agents, List<AgentSight> unformed, Optional<Founding> known, String cluster) {
        List<FormationStep> steps = agents.stream()
                .filter(a -> a.isAstray(cluster))
                .<FormationStep>map(a -> new FormationStep.Report(a.agent(), astray(a, cluster)))
                .collect(Collectors.toCollection(ArrayList::new));
        List<String> contacts = agents.stream()
                .filter(a -> a.clusterId().filter(cluster::equals).isPresent())
                .filter(a -> a.state().filter(MembershipState.MEMBER::equals).isPresent())
                .flatMap(a -> a.clusterAddress().stream())
                .sorted()
                .limit(CONTACTS)
                .toList();
        if (known.flatMap(Founding::clusterId).isEmpty()) {
            steps.add(new FormationStep.Remember(
                    known.orElse(new Founding(contacts, Optional.empty())).as(cluster)));
        }
        if (contacts.isEmpty()) {
            boolean forming = agents.stream().anyMatch(a -> a.clusterId().isPresent() && !isRemoved(a));
            steps.add(
                    forming
                            ? new FormationStep.Wait("cluster " + cluster + " is being formed")
                            : new FormationStep.Halt("no agent of cluster " + cluster
                                    + " is reachable. If all agents and their disks are permanently lost,"
                                    + " delete the ConfigMap " + FoundingRecordStore.NAME
                                    + " to create a new cluster"));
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
                    ? List.of(new FormationStep.Wait("the founders " + String.join(", ", founders)
                            + " are unreachable, or have already been told to create the cluster"))
                    : steps;
        }
        if (agents.isEmpty()) {
            return List.of(new FormationStep.Wait("there are no agents"));
        }
        boolean others = agents.stream()
                .anyMatch(a -> a.agent().staticPod() || (a.state().isPresent() && !unformed.contains(a)));
        if (others) {
            // They were told by their own configuration whom to form a cluster with.
            return List.of(new FormationStep.Wait("the agents are forming a cluster from their own configuration"));
        }
        Optional<AgentSight> unseen = agents.stream()
                .filter(a -> a.agent().running() && a.state().isEmpty())
                .findFirst();
        if (unseen.isPresent()) {
            return List.of(new FormationStep.Wait("the agent on node "
                    + unseen.get().agent().node() + " may already belong to a cluster, but cannot be reached: "
                    + unseen.get().trouble().orElse("the agent has not been queried yet")));
        }
        boolean enough = unformed.size() >= foundersWanted;
        Duration wait = unformed.size() == agents.size() ? SETTLE : NOT_STARTING;
        if (!enough && (unformed.isEmpty() || unchanged.compareTo(wait) < 0)) {
            return List.of(new FormationStep.Wait(unformed.size() + " of " + agents.size()
                    + " agents are ready to found a cluster; waiting for " + foundersWanted + " founders"));
        }
        List<String> founders = chosen(unformed, zones).stream()
                .flatMap(each -> each.clusterAddress().stream())
                .sorted()
                .toList();
        return List.of(new FormationStep.Decide(new Founding(founders, Optional.empty())));
    }

    /** One in each zone before a second one in any; of a zone's the first by name. An odd number. */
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

    private static String twoClusters(List<AgentSight> agents, Optional<Founding> known) {
        String seen = agents.stream()
                .filter(a -> a.clusterId().isPresent())
                .map(a -> "node " + a.agent().node() + " in " + a.clusterId().get())
                .collect(Collectors.joining(", "));
        return "the agents belong to different clusters (" + seen
                + known.flatMap(Founding::clusterId)
                        .map(id -> "; " + id + " is the original cluster")
                        .orElse("")
                + "). Stop the agents of the wrong cluster, empty their data directories, and start them again";
    }
}
