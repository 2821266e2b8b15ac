package dev.quorumvip.e2e.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.probe.ServedRequests.Request;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServedRequestsTest {
    private final ServedRequests served = new ServedRequests();

    @Test
    void aVipMayMoveAndComeBack() {
        serve("n1", 0, 500);
        serve("n2", 510, 700);
        serve("n1", 710, 900);
        assertThat(outOfTurn()).isEmpty();
    }

    @Test
    void findsASingleRequestThatTheFormerHolderServesAfterItsSuccessor() {
        serve("n1", 0, 300);
        serve("n2", 510, 700);
        serve("n1", 515, 515);
        assertThat(outOfTurn()).containsExactly(new Request("n1", "flow", at(515), at(516)));
    }

    @Test
    void aRequestThatWaitedAtASlowServerProvesNothing() {
        served.add(new Request("n1", "flow", at(500), at(550)));
        serve("n2", 510, 700);
        assertThat(outOfTurn()).isEmpty();
    }

    private List<Request> outOfTurn() {
        return served.outOfTurn(at(0), at(1_000));
    }

    private void serve(String server, int fromMillis, int toMillis) {
        for (int millis = fromMillis; millis <= toMillis; millis += 10) {
            served.add(new Request(server, "flow", at(millis), at(millis + 1)));
        }
    }

    private static Instant at(int millis) {
        return Instant.ofEpochMilli(millis);
    }
}
