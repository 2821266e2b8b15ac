package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.quorum.reach.PortWatch;
import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.MembershipState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The findings about the cluster and its members appear, and go when their advice is followed. */
class ClusterAdviceTest extends AdviceFixture {
    @Test
    void aLostMajorityIsRecoveredAndAFormerMemberRejoins() {
        form();
        n1.kill();
        n2.kill();
        admin.followAdvice(n0, FindingCode.NO_QUORUM, "quorumvip recover");
        assertThat(holder()).isSameAs(n0);

        cluster.start(n1);
        admin.followAdvice(n1, FindingCode.CLUSTER_REPLACED, "quorumvip recover --rejoin");
        assertThat(cluster.node(n1).orElseThrow().lifecycle().state()).isEqualTo(MembershipState.MEMBER);
    }

    @Test
    void theQuorumReturnsWithAVoter() {
        form();
        n1.kill();
        n2.kill();
        admin.awaitFinding(n0, FindingCode.NO_QUORUM);
        cluster.start(n2);
        admin.awaitGone(n0, FindingCode.NO_QUORUM);
    }

    @Test
    void aNodeJoinsOnceAMemberRuns() {
        cluster.found(n0);
        n0.kill();
        cluster.start(n1);
        admin.awaitFinding(n1, FindingCode.NO_CLUSTER);
        cluster.start(n0);
        admin.awaitGone(n1, FindingCode.NO_CLUSTER);
    }

    @Test
    void aSingleMachineNeedsTwoMore() {
        cluster.found(n0);
        admin.awaitFinding(n0, FindingCode.NO_FAILURE_TOLERANCE);
        List.of(n1, n2).forEach(cluster::start);
        cluster.expect("all vote", cluster::isWhole);
        admin.awaitGone(n0, FindingCode.NO_FAILURE_TOLERANCE);
    }

    @Test
    void aDeadMemberIsRemoved() {
        form();
        n2.kill();
        admin.followAdvice(n0, FindingCode.MEMBER_SILENT, "quorumvip members remove n2");
    }

    @Test
    void aRemovedNodeIsResetAndJoinsAgain() {
        form();
        run("members remove n2");
        admin.followAdvice(n2, FindingCode.REMOVED, "quorumvip reset", command -> {
            admin.stop(n2);
            admin.reset(n2, command);
            cluster.start(n2);
        });
        cluster.expect("all vote", cluster::isWhole);
    }

    @Test
    void aDrainedMemberIsUndrained() {
        form();
        run("node drain n1");
        admin.followAdvice(n0, FindingCode.MEMBER_DRAINED, "quorumvip node undrain");
    }

    @Test
    void olderReleasesAreUpgraded() {
        form();
        cluster.world.network.filter(message -> Optional.of(
                message instanceof Message.LevelReply reply
                        ? new Message.LevelReply(
                                reply.clusterId(), reply.epoch(), reply.told(), FeatureLevel.BASE, reply.restarted())
                        : message));
        admin.restart(n1);
        admin.awaitFinding(n0, FindingCode.OLDER_RELEASE);
        cluster.world.network.filter(Optional::of);
        cluster.world.machines().forEach(admin::restart);
        admin.awaitGone(n0, FindingCode.OLDER_RELEASE);
    }

    @Test
    void aBlockedPortIsOpened() {
        form();
        cluster.world.network.firewall(n1, n2, PortWatch.Protocol.UDP);
        Finding blocked = admin.awaitFinding(n0, FindingCode.PORT_BLOCKED);
        assertThat(blocked.subject()).isEqualTo("n2");
        cluster.world.network.heal();
        admin.awaitGone(n0, FindingCode.PORT_BLOCKED);
    }

    @Test
    void aJoiningNodeGetsItsAnswers() {
        cluster.found(n0);
        cluster.world.network.cut(n0, n1, Duration.ofDays(1));
        cluster.start(n1);
        admin.awaitFinding(n0, FindingCode.JOIN_BLOCKED);
        cluster.world.network.heal();
        admin.awaitGone(n0, FindingCode.JOIN_BLOCKED);
    }
}
