package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.cli.CommandBench;
import dev.quorumvip.cli.setup.ServiceBench;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a member without a quorum says where a recovery is not the remedy. */
class RecoveryAdviceTest extends AdviceFixture {
    @BeforeEach
    void formAndSettle() {
        form();
        cluster.world.time.pass(Duration.ofSeconds(15));
    }

    @Test
    void aMachineWithAnOldSecretIsNeverAdvisedToRecover() {
        cluster.withOtherSecret.add(n0);
        cluster.partition(Set.of(n0));

        expectOnly("n1, n2 run with another cluster secret");
    }

    @Test
    void norIsOneWhosePeersHang() {
        n1.pause(Duration.ofHours(1));
        n2.pause(Duration.ofHours(1));

        expectOnly("n1, n2 accept TCP connections");
    }

    @Test
    void aMachineThatHasLostItsAddressIsAdvisedToReaddress() {
        cluster.withoutAddress.add(n0);
        cluster.partition(Set.of(n0));
        expectOnly("no longer has its cluster address");

        // The command changes real files. The simulated machine, whose address is fixed, follows.
        admin.followAdvice(n0, FindingCode.NO_QUORUM, "quorumvip members readdress", command -> {
            try (ServiceBench files = new ServiceBench(admin.root(n0)).member()) {
                assertThat(files.after("readdress 192.0.2.31").replacesAMember())
                        .isTrue();
            }
            cluster.reset(n0);
            cluster.withoutAddress.clear();
            cluster.partition(Set.of());
            cluster.start(n0);
            cluster.expect("it is a member again", cluster::isWhole);
        });
    }

    private void expectOnly(String cause) {
        for (int second = 0; second < 20; second++) {
            cluster.world.time.pass(Duration.ofSeconds(1));
            assertThat(admin.findings(n0))
                    .noneMatch(finding -> finding.nextStep().contains("quorumvip recover"));
        }
        assertThat(admin.awaitFinding(n0, FindingCode.NO_QUORUM).cause()).contains(cause);
    }

    @Test
    void theLoserOfTwoRecoveriesLearnsWhoWonAndWhatToRun() {
        n2.kill();
        cluster.partition(Set.of(n0));
        cluster.world.time.pass(Duration.ofSeconds(10));
        AtomicBoolean second = new AtomicBoolean();
        admin.afterRequest = () -> {
            if (n0.disk.recovery.isPresent() && !second.getAndSet(true)) {
                assertThat(cluster.recover(cluster.node(n1).orElseThrow())).isTrue();
                cluster.partition(Set.of());
                cluster.world.time.pass(Duration.ofSeconds(1));
            }
        };

        CommandBench.Result lost = admin.userOn(n0).attempt("quorumvip recover --yes");

        assertThat(lost.succeeded()).isFalse();
        assertThat(lost.text())
                .contains("the machine at " + n1.address + " has also recovered", "'quorumvip recover --rejoin'");
        assertThat(admin.type(n0, "quorumvip recover --rejoin")).contains("is a member of the recovered cluster");
    }
}
