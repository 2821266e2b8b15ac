package dev.quorumvip.agent.quorum.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AnswerGapsTest {
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);

    private final AnswerGaps gaps = new AnswerGaps();
    private final Map<NodeId, Long> answers = new HashMap<>();

    private Map<NodeId, Integer> look(NodeId... voters) {
        return gaps.look(List.of(voters), voter -> Optional.ofNullable(answers.get(voter)));
    }

    @Test
    void countsWhatEachVoterLeftWithoutAnAnswer() {
        answers.put(ONE, 10L);
        answers.put(TWO, 10L);
        assertThat(look(ONE, TWO)).isEmpty();

        answers.put(ONE, 20L);
        assertThat(look(ONE, TWO)).isEmpty();
        assertThat(look(ONE, TWO)).isEmpty();
        assertThat(look(ONE, TWO)).isEmpty();

        answers.put(ONE, 30L);
        answers.put(TWO, 30L);
        assertThat(look(ONE, TWO)).isEqualTo(Map.of(ONE, 2, TWO, 3));
        answers.put(TWO, 40L);
        assertThat(look(ONE, TWO)).isEmpty();
    }

    @Test
    void countsFromTheBeginningForAVoterThatHasNeverAnswered() {
        assertThat(look(ONE)).isEmpty();
        assertThat(look(ONE)).isEmpty();
        answers.put(ONE, 10L);
        assertThat(look(ONE)).isEqualTo(Map.of(ONE, 2));
    }

    @Test
    void forgetsFormerVoters() {
        look(ONE, TWO);
        look(ONE, TWO);
        look(ONE);
        answers.put(TWO, 10L);
        assertThat(look(ONE, TWO)).isEmpty();
    }
}
