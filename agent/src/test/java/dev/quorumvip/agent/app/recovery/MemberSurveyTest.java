package dev.quorumvip.agent.app.recovery;

import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.address;
import static dev.quorumvip.agent.testkit.Sample.voters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberSurveyTest {
    /** Node 1 asks. Each digit is a node. */
    @ParameterizedTest
    @CsvSource({"123, 2, false", "123, 23, true", "1, 2, false", "2, 2, true", "12345, 23, false", "12345, 234, true"})
    void tellsWhetherLeasesCouldBeRenewedWithoutThisNode(String voters, String answering, boolean expected) {
        MemberSurvey survey = new MemberSurvey(CLUSTER, address(new NodeId(1)));
        survey.addVoters(voters(1, nodes(voters)));
        for (NodeId node : nodes(answering)) {
            survey.heard(node, address(node));
        }

        assertThat(survey.majorityAnswers()).isTrue();
        assertThat(survey.othersAreMajority()).isEqualTo(expected);
    }

    @Test
    void newNodeAtAddressOfVoterRenewsNoLease() {
        MemberSurvey survey = new MemberSurvey(CLUSTER, address(new NodeId(1)));
        survey.addVoters(voters(1, nodes("123")));
        survey.heard(new NodeId(2), address(new NodeId(2)));
        survey.heard(new NodeId(7), address(new NodeId(3)));

        assertThat(survey.othersAreMajority()).isFalse();
    }

    private static NodeId[] nodes(String digits) {
        return digits.chars().mapToObj(digit -> new NodeId(digit - '0')).toArray(NodeId[]::new);
    }
}
