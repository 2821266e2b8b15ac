package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.quorum.recovery.MemberSurvey;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripted situations on the machines of the administrator's storms. */
class AdministeredClusterTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void restartedMembersNameTheMachineThatTheyDependOn(long seed) {
        AdministeredCluster cluster = formed(seed);
        List<SimulatedMachine> machines = cluster.world.machines();
        List<SimulatedMachine> drained = machines.subList(1, machines.size());
        for (SimulatedMachine machine : drained) {
            cluster.await(cluster.nodes().getFirst().propose(new Command.DrainMember(machine.node, true)));
        }
        for (SimulatedMachine machine : machines.reversed()) {
            machine.terminate();
            cluster.expect("the agent ends", () -> !machine.runs());
        }
        assertThat(cluster.state().voters().orElseThrow().members()).containsOnlyKeys(machines.getFirst().node);

        drained.forEach(cluster::start);

        cluster.expect(
                "all name the first machine",
                () -> cluster.nodes().stream()
                        .allMatch(node -> node.lifecycle()
                                .outage()
                                .filter(outage ->
                                        outage.isExplained() && outage.silent().equals(List.of("n0")))
                                .isPresent()));
    }

    @Test
    void aStoppingAgentKeepsItsLogIfTheLeaderFailsDuringItsRemoval() {
        AdministeredCluster cluster = AdministeredCluster.of(2).form();
        SimulatedNode stops = stopUntilItsRemovalBegins(cluster);

        cluster.nodes().stream().filter(node -> node != stops).forEach(leader -> leader.machine.kill());
        cluster.expect("the agent ends", () -> !stops.machine.runs());
        cluster.world.machines().forEach(cluster::start);

        cluster.expect("the cluster works without a recovery", () -> cluster.isWhole() && cluster.works());
    }

    /** Chance decides whether the stopping agent still sees its removal, so this tries several moments. */
    @Test
    void aStoppingAgentDiscardsItsLogOnceTheLeaderManagesWithoutIt() {
        assertThat(IntStream.rangeClosed(1, 20).anyMatch(AdministeredClusterTest::discardsItsLog))
                .isTrue();
    }

    private static boolean discardsItsLog(int seconds) {
        AdministeredCluster cluster = AdministeredCluster.of(2).form();
        cluster.world.time.pass(Duration.ofSeconds(seconds));
        SimulatedMachine stops = stopUntilItsRemovalBegins(cluster).machine;
        long before = stops.disk.membership.orElseThrow().raftIncarnation();

        cluster.expect("the agent ends", () -> !stops.runs());

        return stops.disk.membership.orElseThrow().raftIncarnation() == before + 1;
    }

    /** Stops the only voter, which hands its vote to the other node. */
    private static SimulatedNode stopUntilItsRemovalBegins(AdministeredCluster cluster) {
        SimulatedNode voter = cluster.nodes().stream()
                .filter(node -> cluster.state().isVoter(node.self))
                .findFirst()
                .orElseThrow();
        voter.machine.terminate();
        assertThat(cluster.await(voter::hasLeftRaftGroup, Duration.ofMillis(1), AdministeredCluster.PATIENCE))
                .isTrue();
        return voter;
    }

    @Test
    void aSurveyCountsAPortTestForTheClusterPortOfItsSender() {
        ClusterAddress member = ClusterAddress.parse("10.0.9.9:8800");

        MemberSurvey survey =
                surveyThatHears(ClusterAddress.parse("10.0.9.9:33744"), id -> new Message.Probe(id, member));

        assertThat(survey.members()).contains(member).allMatch(address -> address.port() == member.port());
    }

    @Test
    void aSurveyIncludesAnUnknownMemberThatAsksToo() {
        ClusterAddress member = ClusterAddress.parse("10.0.9.9:8800");

        MemberSurvey survey = surveyThatHears(member, Message.Recovery.Ask::new);

        assertThat(survey.members()).contains(member);
        assertThat(survey.answers(member))
                .as("a node of a replaced cluster asks too")
                .isFalse();
    }

    private static MemberSurvey surveyThatHears(ClusterAddress from, Function<UUID, Message> message) {
        AdministeredCluster cluster = formed(1);
        SimulatedNode node = cluster.nodes().getFirst();
        CompletableFuture<MemberSurvey> survey =
                node.ask(node.lifecycle().recovery().protocol()::survey);
        node.machine.arrived(
                cluster.world.newNode(),
                from,
                message.apply(node.lifecycle().clusterId().orElseThrow()));
        return cluster.await(survey).orElseThrow();
    }

    private static AdministeredCluster formed(long seed) {
        return new AdministeredCluster(seed, AdministratorSabotage.NONE).form();
    }
}
