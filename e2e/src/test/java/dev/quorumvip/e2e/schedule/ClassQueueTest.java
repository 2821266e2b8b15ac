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
    @CsvSource({"1, 0, 1", "2, 0, 2", "2, 0.3, 2", "2, 0.4, 5", "64, 1, 8"})
    void moreThanOneForEachProcessorBeginOnlyWhileThereIsRoom(int processors, double idle, int expected) {
        ClassQueue queue = new ClassQueue(processors);
        IntStream.range(0, 20).forEach(i -> queue.add(new Entry(Kind.OTHER, "class " + i)));

        assertThat(beginning(queue, idle)).hasSize(expected);
    }

    @Test
    void classesThatShareSomethingTakeTurnsWhileOthersRun() {
        Entry first = new Entry(Kind.KUBERNETES, "b");
        Entry second = new Entry(Kind.KUBERNETES, "c");
        Entry other = new Entry(Kind.OTHER, "a");
        ClassQueue queue = new ClassQueue(4);
        List.of(other, second, first).forEach(queue::add);

        assertThat(beginning(queue, 1)).containsExactly(first, other);
        queue.ended(first);
        assertThat(beginning(queue, 1)).containsExactly(second);
    }

    @Test
    void largeOnesRunLastAndAlone() {
        Entry large = new Entry(Kind.SIZE, "a");
        Entry next = new Entry(Kind.SIZE, "b");
        Entry other = new Entry(Kind.OTHER, "c");
        ClassQueue queue = new ClassQueue(4);
        List.of(large, next, other).forEach(queue::add);

        assertThat(beginning(queue, 1)).containsExactly(other);
        queue.ended(other);
        assertThat(beginning(queue, 1)).containsExactly(large);
    }

    private static List<Entry> beginning(ClassQueue queue, double idle) {
        return Stream.generate(() -> queue.begin(idle))
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
    }
}
