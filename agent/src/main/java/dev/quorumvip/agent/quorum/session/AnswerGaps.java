package dev.quorumvip.agent.quorum.session;

import dev.quorumvip.agent.model.cluster.NodeId;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Counts how many renewals in a row each voter left without an answer.
 *
 * <p>It counts renewals and not time, because an agent that was paused sent no renewals meanwhile.
 */
public final class AnswerGaps {
    private record Voter(Optional<Long> lastAnswer, int unanswered) {}

    private final Map<NodeId, Voter> voters = new HashMap<>();

    /**
     * Compares the answers with those of the last call. Call it once for each renewal.
     *
     * @param asked the current voters; others are forgotten
     * @param lastAnswer when a voter answered last, on any clock
     * @return for each voter that answers again after a gap: how many renewals it had not answered
     */
    public Map<NodeId, Integer> look(Collection<NodeId> asked, Function<NodeId, Optional<Long>> lastAnswer) {
        voters.keySet().retainAll(asked);
        Map<NodeId, Integer> gaps = new HashMap<>();
        for (NodeId voter : asked) {
            Optional<Long> answer = lastAnswer.apply(voter);
            Voter before = voters.getOrDefault(voter, new Voter(Optional.empty(), 0));
            boolean answered = answer.isPresent() && !answer.equals(before.lastAnswer());
            if (answered && before.unanswered() > 0) {
                gaps.put(voter, before.unanswered());
            }
            voters.put(voter, new Voter(answer, answered ? 0 : before.unanswered() + 1));
        }
        return gaps;
    }
}
