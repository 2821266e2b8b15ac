package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.api.Finding;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent starts on the data of a release below the base level. The network makes running members look like that release. */
class UpgradeGateTest extends AdviceFixture {
    private static final FeatureLevel FOUR = new FeatureLevel(4);

    @ParameterizedTest(name = "beside level {0}")
    @ValueSource(ints = {1, 4})
    void waitsBesideOlderAgentsUntilTheyAreUpgraded(int level) {
        form();
        membersSupport(new FeatureLevel(level));
        upgrade(n0);

        admin.awaitFinding(
                n0, FindingCode.UPGRADE_BLOCKED, finding -> finding.cause().contains("n1"));
        assertStillWaits(n0);
        assertThat(admin.findings(n0))
                .extracting(Finding::code)
                .contains("UPGRADE_BLOCKED")
                .doesNotContain("NO_QUORUM");
        assertThat(holder()).isNotSameAs(n0);

        upgrade(n1);
        assertStillWaits(n0);
        assertStillWaits(n1);

        admin.stop(n2);
        cluster.expect("the upgraded majority serves", cluster::works);
        admin.awaitGone(n0, FindingCode.UPGRADE_BLOCKED);
    }

    @Test
    void aStoppedClusterServesOnceAMajorityHasStarted() {
        form();
        membersSupport(FeatureLevel.NEWEST);
        cluster.world.machines().forEach(SimulatedMachine::kill);

        upgrade(n0);
        assertStillWaits(n0);
        admin.awaitFinding(n0, FindingCode.NO_QUORUM);

        upgrade(n1);
        cluster.expect("the majority serves", cluster::works);
        upgrade(n2);
        cluster.expect("all are members", cluster::isWhole);
    }

    @Test
    void aWaitingNodeCanRecoverItsCluster() {
        form();
        cluster.world.machines().forEach(SimulatedMachine::kill);
        upgrade(n0);
        admin.awaitFinding(n0, FindingCode.NO_QUORUM);

        assertThat(cluster.recover(cluster.node(n0).orElseThrow())).isTrue();

        cluster.expect("the recovered cluster serves", cluster::works);
    }

    @Test
    void doesNotWaitBesideThePreviousRelease() {
        form();
        membersSupport(FeatureLevel.BASE);

        upgrade(n0);

        cluster.expect("it runs", () -> !waits(n0) && cluster.isWhole());
    }

    @Test
    void aNewNodeWaitsToo() {
        cluster.found(n0);
        cluster.world.network.filter(message -> Optional.of(
                switch (message) {
                    case Message.AskLevel ask
                    when ask.level().covers(FOUR) -> new Message.AskLevel(ask.clusterId(), FOUR);
                    case Message.LevelReply reply when reply.epoch() > 0 -> supporting(FOUR, reply);
                    default -> message;
                }));

        cluster.start(n1);

        admin.awaitFinding(n1, FindingCode.UPGRADE_BLOCKED);
        assertStillWaits(n1);
    }

    private void upgrade(SimulatedMachine machine) {
        machine.kill();
        cluster.withOlderData.add(machine);
        cluster.start(machine);
    }

    /** Only a gate asks with the first level, and only members have sessions. An agent of the first level does not answer. */
    private void membersSupport(FeatureLevel level) {
        cluster.world.network.filter(message -> switch (message) {
            case Message.AskLevel ask
            when ask.level().covers(FOUR) -> Optional.of(new Message.AskLevel(ask.clusterId(), FOUR));
            case Message.LevelReply reply
            when reply.epoch() > 0 && reply.told().equals(FeatureLevel.FIRST) && n2.runs() ->
                level.equals(FeatureLevel.FIRST) ? Optional.empty() : Optional.of(supporting(level, reply));
            default -> Optional.of(message);
        });
    }

    private static Message.InCluster supporting(FeatureLevel level, Message.LevelReply reply) {
        return new Message.LevelReply(reply.clusterId(), reply.epoch(), reply.told(), level, true);
    }

    private void assertStillWaits(SimulatedMachine machine) {
        cluster.world.time.pass(Duration.ofSeconds(10));
        assertThat(waits(machine)).isTrue();
        assertThat(machine.kernel.serves(
                        cluster.world.wishes.addresses().getFirst().ip()))
                .isFalse();
    }

    /** It has neither touched its log nor opened a session. */
    private boolean waits(SimulatedMachine machine) {
        return cluster.node(machine)
                .filter(node -> node.listens() || node.lifecycle().cluster().isPresent())
                .isEmpty();
    }
}
