package dev.quorumvip.e2e.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.schedule.ClassQueue.Entry;
import dev.quorumvip.e2e.schedule.ClassQueue.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClassQueueTest {
    @ParameterizedTest
    @CsvSource({"1, 0, 1", "2, 0, 2", "2, 0.1, 2", "2, 0.2, 3", "2, 0.4, 3", "2, 0.5, 4", "64, 1, 8"})
    void moreThanOneForEachProcessorBeginOnlyWhileThereIsRoom(int processors, double idle, int expected) {
        ClassQueue queue = new ClassQueue(processors);
        IntStream.range(0, 20).forEach(i -> queue.add(new Entry(Kind.OTHER, "class " + i)));

        assertThat(beginning(queue, idle)).hasSize(expected);
    }

    @Test
    void longOnesBeginFirstAndThoseThatRunAloneLast() {
        Entry alone = new Entry(Kind.ALONE, "a");
        Entry shared = new Entry(Kind.SHARED, "b");
        Entry other = new Entry(Kind.OTHER, "c");
        Entry longOne = new Entry(Kind.LONG, "d");
        ClassQueue queue = new ClassQueue(4);
        List.of(alone, shared, other, longOne).forEach(queue::add);

        assertThat(beginning(queue, 1)).containsExactly(longOne, other, shared);
        List.of(other, shared).forEach(queue::ended);
        assertThat(beginning(queue, 1)).isEmpty();
        queue.ended(longOne);
        assertThat(beginning(queue, 1)).containsExactly(alone);
        queue.add(other);
        assertThat(beginning(queue, 1)).isEmpty();
    }

    @Test
    void oneThatRunsAloneDoesNotWaitForTheBackground() {
        Entry alone = new Entry(Kind.ALONE, "a");
        Entry next = new Entry(Kind.ALONE, "b");
        Entry background = new Entry(Kind.BACKGROUND, "c");
        ClassQueue queue = new ClassQueue(4);
        List.of(alone, next, background).forEach(queue::add);

        assertThat(beginning(queue, 1)).containsExactly(background, alone);
    }

    private static List<Entry> beginning(ClassQueue queue, double idle) {
        return Stream.generate(() -> queue.begin(idle))
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
    }
}
