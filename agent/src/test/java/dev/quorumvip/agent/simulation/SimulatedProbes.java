package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.quorum.recovery.SurveyProbes;

/** What a machine of an {@link AdministeredCluster} learns of the others without readable datagrams. */
record SimulatedProbes(AdministeredCluster cluster, SimulatedMachine machine) implements SurveyProbes {
    @Override
    public boolean hasOtherSecret(ClusterAddress member) {
        return cluster.world.machines().stream()
                .filter(other -> other.address.equals(member) && other.runs())
                .anyMatch(other -> cluster.withOtherSecret.contains(other) != cluster.withOtherSecret.contains(machine)
                        || cluster.secrets.hasHeardOtherSecret(machine, other));
    }

    @Override
    public void ifAccepts(ClusterAddress member, Runnable then) {
        SimulatedNode node = cluster.node(machine).orElseThrow();
        var unused = cluster.world.network.connector(machine).connects(member).thenAccept(accepted -> {
            if (accepted) {
                node.run(then);
            }
        });
    }

    /** A machine without an agent counts as switched off, which is the slower case. */
    @Override
    public void ifRefuses(ClusterAddress member, Runnable then) {}

    @Override
    public void ifOwnAddressIsLost(Runnable then) {
        if (cluster.withoutAddress.contains(machine)) {
            then.run();
        }
    }
}
