package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.testkit.NoLogging;
import dev.quorumvip.api.MemberLabels;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The vote of a cordoned Kubernetes node moves to a spare. That moves no VIP, and never makes the voter set smaller. */
@ExtendWith(NoLogging.class)
class CordonSimulationTest {

    @ParameterizedTest(name = "{1} of {0} machines")
    @CsvSource({"4, 2", "6, 3"})
    void aMajorityOfTheVotersCanLosePowerAfterTheyWereCordoned(int machines, int cordoned) {
        CalmCluster cluster = formed(machines);
        Set<Integer> before = cluster.voters();
        int[] off = before.stream().sorted().limit(cordoned).mapToInt(n -> n).toArray();
        int holder = cluster.holder();

        cluster.label(MemberLabels.CORDONED, "true", off);
        cluster.awaitRest();

        assertThat(cluster.voters()).hasSameSizeAs(before);
        assertThat(cluster.holder()).isEqualTo(holder);
        IntStream.of(off).forEach(number -> cluster.machine(number).kill());
        assertThat(cluster.comesToServeWithout(off)).isTrue();
    }

    @Test
    void withoutASpareTheVotersStayAlsoWhenTheAgentsStop() {
        CalmCluster cluster = formed(3);
        var before = cluster.state().voters();

        cluster.label(MemberLabels.CORDONED, "true", 0, 1);
        cluster.awaitRest();
        cluster.stop(0);
        cluster.stop(1);

        assertThat(cluster.state().voters()).isEqualTo(before);
    }

    @Test
    void aCordonedSpareReplacesOnlyAVoterThatIsLost() {
        CalmCluster cluster = formed(4);
        var before = cluster.state().voters();
        int voter = cluster.voters().iterator().next();

        cluster.label(MemberLabels.CORDONED, "true", 0, 1, 2, 3);
        cluster.world.time.pass(Duration.ofSeconds(15));
        assertThat(cluster.state().voters()).isEqualTo(before);

        cluster.machine(voter).kill();
        assertThat(cluster.await(() -> !cluster.voters().contains(voter))).isTrue();
        assertThat(cluster.voters()).hasSize(3);
    }

    private static CalmCluster formed(int machines) {
        CalmCluster cluster = new CalmCluster(machines, FailoverProfile.BALANCED, Optional::of);
        cluster.form(machines);
        return cluster;
    }
}
