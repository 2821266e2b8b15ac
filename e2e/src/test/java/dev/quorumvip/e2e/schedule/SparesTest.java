package dev.quorumvip.e2e.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.schedule.ClassQueue.Entry;
import dev.quorumvip.e2e.schedule.ClassQueue.Kind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SparesTest {
    @Test
    void areClosedAfterTheLastClassOfTheirKind() {
        List<String> closed = new ArrayList<>();
        Spares<AutoCloseable> spares = Spares.of(Kind.SHARED);
        spares.add(() -> closed.add("first"));
        spares.add(() -> closed.add("second"));
        Entry user = new Entry(Kind.SHARED, "a");
        ClassQueue queue = new ClassQueue(1);
        List.of(user, new Entry(Kind.OTHER, "b")).forEach(queue::add);

        Spares.closeUnless(queue::has);
        assertThat(closed).as("while the class waits").isEmpty();

        assertThat(queue.begin(0)).contains(user);
        Spares.closeUnless(queue::has);
        assertThat(closed).as("while the class runs").isEmpty();

        queue.ended(user);
        Spares.closeUnless(queue::has);
        assertThat(closed).containsExactly("first", "second");
        assertThat(spares.take()).isEmpty();
    }
}
