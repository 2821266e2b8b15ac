package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.testkit.NoLogging;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A VIP ends on the node of the last accepted move request, unless that node could not hold it. */
@ExtendWith(NoLogging.class)
class RequestedMoveSimulationTest {
    private static final String VIP = VipWishes.name(0);

    /** Enough for a failover and a move. */
    private static final Duration SETTLING = Duration.ofSeconds(5);

    private final CalmCluster cluster = PlacementSabotage.NONE.cluster(3);
    private final int holder = cluster.holder();
    private final int second = (holder + 1) % 3;
    private final int third = (holder + 2) % 3;

    @Test
    void aRequestSurvivesTheAssignmentOfAnEarlierMove() {
        SimulatedRaft.Withheld assignment = cluster.world.raft.withhold(Command.Assign.class::isInstance);
        moveTo(second);
        await(assignment);

        moveTo(third);
        cluster.world.raft.release(assignment);

        assertEndsOn(third);
    }

    @Test
    void aRequestSurvivesTheAssignmentOfAFailover() {
        SimulatedRaft.Withheld assignment = cluster.world.raft.withhold(Command.Assign.class::isInstance);
        cluster.machine(holder).kill();
        await(assignment);
        boolean toSecond = assignment.commands().stream()
                .anyMatch(command -> command instanceof Command.Assign assign
                        && assign.session().node().equals(cluster.machine(second).node));
        int requested = toSecond ? third : second;

        moveTo(requested);
        cluster.world.raft.release(assignment);

        assertEndsOn(requested);
    }

    @Test
    void aRequestEndsIfItsNodeCouldNotTakeTheVip() {
        moveTo(second);
        cluster.drain(second);
        cluster.machine(holder).kill();
        assertEndsOn(third);

        cluster.world.raft.append(List.of(new Command.DrainMember(cluster.machine(second).node, false)));

        assertEndsOn(third);
    }

    private void moveTo(int machine) {
        assertThat(cluster.world.raft.append(List.of(new Command.MoveVip(VIP, cluster.machine(machine).node))))
                .containsExactly(new Outcome.Accepted());
    }

    private void await(SimulatedRaft.Withheld proposal) {
        assertThat(cluster.await(() -> !proposal.commands().isEmpty()))
                .as(cluster::story)
                .isTrue();
    }

    private void assertEndsOn(int machine) {
        cluster.world.time.pass(SETTLING);
        assertThat(cluster.holder()).as(cluster::story).isEqualTo(machine);
        assertThat(cluster.clientReaches()).isTrue();
    }
}
