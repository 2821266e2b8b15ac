package dev.quorumvip.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InboxTest {
    private static final int LOST = -1;

    private int wakeUps;
    private final Inbox<Integer> inbox = new Inbox<>(LOST, () -> wakeUps++);

    @Test
    void deliversInOrderWithOneWakeUpForEachBatch() {
        IntStream.range(0, Inbox.CAPACITY).forEach(inbox::add);

        List<Integer> taken = new ArrayList<>();
        for (int served = 0; served < wakeUps; served++) {
            List<Integer> batch = inbox.take();
            assertThat(batch).hasSize(Inbox.BATCH);
            taken.addAll(batch);
        }

        assertThat(taken).isEqualTo(IntStream.range(0, Inbox.CAPACITY).boxed().toList());
    }

    @Test
    void aFloodBecomesOneNoticeOfLoss() {
        IntStream.range(0, 3 * Inbox.CAPACITY).forEach(inbox::add);

        assertThat(wakeUps).isEqualTo(1);
        assertThat(inbox.take()).containsExactly(LOST);

        inbox.add(7);
        assertThat(wakeUps).isEqualTo(2);
        assertThat(inbox.take()).containsExactly(7);
    }
}
