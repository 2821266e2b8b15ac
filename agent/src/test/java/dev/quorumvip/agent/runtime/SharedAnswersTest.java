package dev.quorumvip.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SharedAnswersTest {
    private final SharedAnswers<Integer> answers = new SharedAnswers<>();
    private final AtomicInteger computed = new AtomicInteger();
    private final CountDownLatch mayFinish = new CountDownLatch(1);

    @Test
    void requestsDuringAComputationShareTheNextOne() throws Exception {
        List<Future<Integer>> asked = List.of(
                waiting("status", this::slowly),
                waiting("status", computed::incrementAndGet),
                waiting("vips", computed::incrementAndGet),
                waiting("status", computed::incrementAndGet));
        assertThat(computed).as("one at a time").hasValue(1);

        mayFinish.countDown();
        assertThat(asked).extracting(Future::get).containsExactly(1, 2, 3, 2);
        assertThat(answers.get("status", computed::incrementAndGet)).isEqualTo(4);
    }

    @Test
    void aFailureIsNotShared() throws Exception {
        Future<Integer> first = waiting("status", this::slowly);
        Future<Integer> failing = waiting("status", () -> {
            throw new IOException("no quorum");
        });
        Future<Integer> last = waiting("status", computed::incrementAndGet);

        mayFinish.countDown();
        assertThat(first.get()).isOne();
        assertThatThrownBy(failing::get).hasRootCauseMessage("no quorum");
        assertThat(last.get()).isEqualTo(2);
    }

    private int slowly() throws InterruptedException {
        int number = computed.incrementAndGet();
        mayFinish.await();
        return number;
    }

    /** Asks on a new thread, and returns once that thread is waiting. */
    private Future<Integer> waiting(String question, SharedAnswers.Source<Integer, Exception> source)
            throws InterruptedException {
        FutureTask<Integer> answer = new FutureTask<>(() -> answers.get(question, source));
        Thread thread = Thread.ofPlatform().daemon().start(answer);
        while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
            Thread.sleep(1);
        }
        return answer;
    }
}
