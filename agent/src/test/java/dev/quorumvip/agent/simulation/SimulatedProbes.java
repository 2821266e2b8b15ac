package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.quorum.recovery.SurveyProbes;
import java.util.concurrent.CompletableFuture;

/** What a machine of an {@link AdministeredCluster} learns of the others without readable datagrams. */
record SimulatedProbes(AdministeredCluster cluster, SimulatedMachine machine) implements SurveyProbes {
    @Override
    public boolean hasOtherSecret(ClusterAddress member) {
        return cluster.world.machines().stream()
                .filter(other -> other.address.equals(member) && other.runs())
                .anyMatch(other -> cluster.withOtherSecret.contains(other) != cluster.withOtherSecret.contains(machine));
    }

    @Override
    public CompletableFuture<Boolean> accepts(ClusterAddress member) {
        return cluster.world.network.connector(machine).connects(member);
    }

    @Override
    public CompletableFuture<Boolean> hasOwnAddress() {
        return CompletableFuture.completedFuture(!cluster.withoutAddress.contains(machine));
    }
}
