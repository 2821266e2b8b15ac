package dev.quorumvip.agent.app.recovery;

import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.address;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberSurveyTest {
    /** Node 1 asks. Each digit is a node. */
    @ParameterizedTest
    @CsvSource({"123, 2, false", "123, 23, true", "1, 2, false", "2, 2, true", "12345, 23, false", "12345, 234, true"})
    void tellsWhetherLeasesCouldBeRenewedWithoutThisNode(String voters, String answering, boolean expected) {
        MemberSurvey survey = new MemberSurvey(CLUSTER, address(new NodeId(1)));
        survey.addVoters(1, addresses(voters));
        addresses(answering).forEach(survey::heard);

        assertThat(survey.majorityAnswers()).isTrue();
        assertThat(survey.othersAreMajority()).isEqualTo(expected);
    }

    private static List<ClusterAddress> addresses(String digits) {
        return digits.chars()
                .mapToObj(digit -> address(new NodeId(digit - '0')))
                .toList();
    }
}
