package dev.quorumvip.agent.quorum.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OnlyVoteTest {
    private static final NodeId SELF = new NodeId(1);
    private static final NodeId OTHER = new NodeId(2);

    private final OnlyVote vote = new OnlyVote(SELF);
    private long seconds;

    @Test
    void eachMoveLengthensTheWaitUpToALimit() {
        assertThat(IntStream.range(0, 9).mapToObj(move -> secondsToMove(OTHER)))
                .containsExactly(1L, 5L, 10L, 20L, 40L, 80L, 160L, 300L, 300L);
    }

    @Test
    void aMoveToAnotherMachineIsQuickAgain() {
        secondsToMove(OTHER);

        assertThat(secondsToMove(new NodeId(3))).isEqualTo(1);
    }

    @Test
    void movesAreForgottenOnlyAfterTheFlappingHasEnded() {
        secondsToMove(OTHER);
        for (int i = 0; i < Duration.ofHours(1).toSeconds(); i++) {
            assertThat(look(Optional.of(OTHER).filter(any -> seconds % 5 != 0), Set.of(SELF)))
                    .isEmpty();
        }

        look(Optional.empty(), Set.of(SELF));
        seconds += OnlyVote.FORGOTTEN.toSeconds();

        assertThat(secondsToMove(OTHER)).isEqualTo(1);
    }

    private long secondsToMove(NodeId to) {
        look(Optional.empty(), Set.of(SELF));
        long waited = 0;
        while (look(Optional.of(to), Set.of(SELF)).isEmpty()) {
            waited++;
        }
        assertThat(look(Optional.of(to), Set.of(SELF, to)))
                .as("a move that has begun goes on")
                .contains(to);
        return waited;
    }

    private Optional<NodeId> look(Optional<NodeId> best, Set<NodeId> raft) {
        return vote.afterWait(best, raft, Duration.ofSeconds(seconds++).toNanos());
    }
}
