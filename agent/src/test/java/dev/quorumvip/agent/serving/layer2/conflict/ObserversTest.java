package dev.quorumvip.agent.serving.layer2.conflict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.ReconfigurationEpoch;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.Vip;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Forty VIPs, on whoever is next in turn. */
class ObserversTest {
    private static final int VIPS = 40;

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 7})
    void allVipsOfAHolderHaveTheSameTwoOtherNodes(int nodes) {
        ClusterState state = cluster(nodes);
        for (NodeId holder : state.members().keySet()) {
            assertThat(state.vips().values().stream()
                            .filter(vip -> vip.holder().orElseThrow().equals(holder))
                            .flatMap(vip -> Observers.of(vip, state).stream())
                            .distinct())
                    .hasSize(2)
                    .doesNotContain(holder);
        }
    }

    @Test
    void anotherTakesThePlaceOfOneThatDiedAndTheOthersStay() {
        ClusterState before = cluster(5);
        NodeId dead = new NodeId(3);
        ClusterState after = apply(
                before,
                new Command.ExpireSession(
                        new SessionId(dead, 1), before.voters().orElseThrow().version()));
        for (Vip vip : after.vips().values()) {
            if (vip.holder().isPresent()) {
                Set<NodeId> stay = new HashSet<>(Observers.of(vip, before));
                stay.remove(dead);
                assertThat(Observers.of(vip, after))
                        .hasSize(2)
                        .doesNotContain(dead)
                        .containsAll(stay);
            }
        }
    }

    private static ClusterState cluster(int nodes) {
        ClusterState state =
                apply(ClusterState.unfounded(), new Command.Found(new UUID(1, 1), new NodeId(1), "n1", address(1)));
        for (int number = 2; number <= nodes; number++) {
            NodeId node = new NodeId(number);
            state = apply(state, new Command.AddMember(node, "n" + number, address(number)));
            VoterSet voters = state.voters().orElseThrow();
            state = apply(
                    state,
                    new Command.ChangeVoters(
                            ReconfigurationEpoch.NONE,
                            voters.version(),
                            voters.with(node, address(number)).members()));
            state = apply(state, new Command.Settled(voters.version().next()));
        }
        for (int number = 1; number <= nodes; number++) {
            state = apply(state, new Command.OpenSession(new SessionId(new NodeId(number), 1)));
        }
        for (int vip : IntStream.range(0, VIPS).toArray()) {
            SessionId holder = new SessionId(new NodeId(1 + vip % nodes), 1);
            state = apply(
                    state,
                    new Command.SetVip("vip" + vip, VipDefinition.of(VipAddress.parse("10.0.1." + vip + "/16"))));
            state = apply(state, new Command.Assign("vip" + vip, holder, TransitionReason.FIRST_ASSIGNMENT, 1));
        }
        return state;
    }

    private static ClusterAddress address(int number) {
        return ClusterAddress.parse("10.0.0." + number + ":8800");
    }

    private static ClusterState apply(ClusterState state, Command command) {
        ClusterState.Applied applied = state.apply(command);
        assertThat(applied.outcome().accepted()).as("%s", command).isTrue();
        return applied.state();
    }
}
