package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.state.ClusterState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * A holder keeps touch with just a majority of the voters, and one of the others leads. When the holder's session has long
 * lapsed there, those of that majority lose their vote, one after the other, as fast as the log accepts it. So the others
 * are soon half of the voters, and then all, while the holder's lease still rests on the former ones.
 */
final class Outvoting {
    private static final Duration LOOK = Duration.ofMillis(20);

    private final SingleHolderSimulation world;
    private final Deque<NodeId> near = new ArrayDeque<>();
    private final long end;

    private Outvoting(SingleHolderSimulation world, Duration span) {
        this.world = world;
        this.end = world.time.now() + span.toNanos();
    }

    static void befall(SingleHolderSimulation world, List<SimulatedMachine> machines, SimulatedMachine holder) {
        BareMajority.cutOff(world, machines, holder).ifPresent(majority -> {
            world.chance.happened(Happening.HOLDER_OUTVOTED);
            Duration span = majority.promise().multipliedBy(3);
            Outvoting outvoting = new Outvoting(world, span);
            for (SimulatedMachine machine : majority.near()) {
                // They hear late of what comes.
                world.raft.lag(machine.node, span);
                outvoting.near.add(machine.node);
            }
            world.time.after(majority.lapsed(), outvoting::goOn);
        });
    }

    private void goOn() {
        ClusterState now = world.raft.log.newest();
        VoterSet voters = now.voters().orElseThrow();
        if (now.settling().isEmpty()) {
            near.removeIf(node -> !voters.contains(node));
            if (!near.isEmpty() && voters.members().size() > 1) {
                world.changeVoters(voters.without(near.removeLast()).members());
            }
        }
        if (!near.isEmpty() && world.time.now() < end) {
            world.time.after(LOOK, this::goOn);
        }
    }
}
