package dev.quorumvip.agent.quorum.recovery;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.C;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.address;
import static dev.quorumvip.agent.testkit.Sample.voters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemberSurveyTest {
    private static final NodeId RESET = new NodeId(77);

    /** Node 1 asks. Each digit is a node. */
    @ParameterizedTest
    @CsvSource({"123, 2, false", "123, 23, true", "1, 2, false", "2, 2, true", "12345, 23, false", "12345, 234, true"})
    void tellsWhetherLeasesCouldBeRenewedWithoutThisNode(String voters, String answering, boolean expected) {
        MemberSurvey survey = new MemberSurvey(CLUSTER, new NodeId(1), address(new NodeId(1)));
        survey.addVoters(voters(1, nodes(voters)));
        for (NodeId node : nodes(answering)) {
            survey.heard(node, address(node));
        }

        assertThat(survey.majorityAnswers()).isTrue();
        assertThat(survey.othersAreMajority()).isEqualTo(expected);
    }

    @Test
    void newNodeAtAddressOfVoterIsNotThatVoter() {
        MemberSurvey survey = new MemberSurvey(CLUSTER, A, address(A));
        survey.addVoters(voters(1, A, B, C));
        survey.heard(RESET, address(C));

        assertThat(survey.answers(address(C))).isFalse();
        assertThat(survey.reaches(address(C))).isTrue();
        assertThat(survey.majorityAnswers()).isFalse();

        survey.heard(B, address(B));
        assertThat(survey.majorityAnswers()).isTrue();
        assertThat(survey.othersAreMajority()).isFalse();
    }

    @Test
    void newNodeDoesNotTakeItselfForTheVoterAtItsAddress() {
        MemberSurvey survey = new MemberSurvey(CLUSTER, RESET, address(A));
        survey.addVoters(voters(1, A, B, C));
        survey.heard(B, address(B));

        assertThat(survey.majorityAnswers()).isFalse();
    }

    /** A restarted voter's replica shows only its last snapshot. A spare's copy has no version. */
    @ParameterizedTest
    @ValueSource(longs = {0, 5})
    void knowsTheVotersIdsFromItsDisk(long version) {
        MemberSurvey survey = new MemberSurvey(CLUSTER, A, address(A));
        survey.addVoters(0, List.of(address(A), address(B), address(C)));
        survey.addMembers(saved(version));
        survey.heard(RESET, address(C));

        assertThat(survey.majorityAnswers()).isFalse();
    }

    @Test
    void olderIdsDoNotHideANewVoter() {
        MemberSurvey survey = new MemberSurvey(CLUSTER, A, address(A));
        survey.addVoters(new VoterSet(
                new VoterSetVersion(7), new TreeMap<>(Map.of(A, address(A), B, address(B), RESET, address(C)))));
        survey.addMembers(saved(5));
        survey.heard(RESET, address(C));

        assertThat(survey.majorityAnswers()).isTrue();
    }

    @Test
    void aCopyWithoutIdsCountsAddresses() {
        MemberSurvey survey = new MemberSurvey(CLUSTER, A, address(A));
        List<SavedDefinitions.Member> members = Stream.of(A, B, C)
                .map(id -> new SavedDefinitions.Member("n" + id, address(id), true, Optional.empty()))
                .toList();
        SavedDefinitions copy = new SavedDefinitions(
                CLUSTER, 7, 3, 0, List.of(), 0, members, Optional.empty(), false, Optional.empty(), Optional.empty());
        survey.addMembers(copy);
        survey.heard(C, address(C));

        assertThat(survey.majorityAnswers()).isTrue();
    }

    private static SavedDefinitions saved(long version) {
        List<SavedDefinitions.Member> members = Stream.of(A, B, C)
                .map(id -> new SavedDefinitions.Member("n" + id, address(id), true, Optional.of(id.value())))
                .toList();
        return new SavedDefinitions(
                CLUSTER,
                9,
                3,
                0,
                List.of(),
                version,
                members,
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty());
    }

    private static NodeId[] nodes(String digits) {
        return digits.chars().mapToObj(digit -> new NodeId(digit - '0')).toArray(NodeId[]::new);
    }
}
