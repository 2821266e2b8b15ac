package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.state.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A holder that reaches just a majority of the voters, for three promises, while one of the others leads.
 *
 * @param near the machines that it reaches, itself among them
 * @param promise how long a voter's promise to it lasts
 */
record BareMajority(List<SimulatedMachine> near, Duration promise) {
    /** Cuts it off from the others; empty if the voters are one, or an even number, or about to change. */
    static Optional<BareMajority> cutOff(
            SingleHolderSimulation world, List<SimulatedMachine> machines, SimulatedMachine holder) {
        ClusterState now = world.raft.log.newest();
        VoterSet voters = now.voters().orElseThrow();
        List<SimulatedMachine> others = machines.stream()
                .filter(m -> m != holder && m.runs() && voters.contains(m.node))
                .toList();
        int size = voters.members().size();
        int minority = size - voters.majority();
        if (size % 2 == 0
                || minority == 0
                || others.size() < minority
                || now.settling().isPresent()) {
            return Optional.empty();
        }
        List<SimulatedMachine> far = others.subList(0, minority);
        Duration promise = holder.plan.fencePlan().promise();
        for (SimulatedMachine machine : far) {
            world.network.cut(holder, machine, promise.multipliedBy(3));
            world.network.cut(machine, holder, promise.multipliedBy(3));
        }
        world.raft.lead(far.getFirst().node);
        return Optional.of(
                new BareMajority(machines.stream().filter(m -> !far.contains(m)).toList(), promise));
    }

    /** When the promises of those that it does not reach have run out. */
    Duration lapsed() {
        return promise.plus(promise.dividedBy(4));
    }
}
