package dev.quorumvip.operator.service.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.allocation.Address;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConflictHistoryTest {
    private static final Address TAKEN = Address.parse("192.0.2.1");
    private static final ExternalAddresses NONE = new ExternalAddresses(Map.of(), List.of(), Map.of());
    private static final ExternalAddresses ONE =
            new ExternalAddresses(Map.of(), List.of(), Map.of(TAKEN, new ExternalAddresses.Conflict("a", false)));
    private static final ExternalAddresses LASTING =
            new ExternalAddresses(Map.of(), List.of(), Map.of(TAKEN, new ExternalAddresses.Conflict("a", true)));

    private final ConflictHistory strangers = new ConflictHistory();

    private ExternalAddresses at(Duration time, ExternalAddresses surroundings) {
        return strangers.judged(surroundings, time.toNanos());
    }

    @Test
    void aConflictThatPassesIsForgotten() {
        assertThat(at(Duration.ZERO, ONE)).isEqualTo(ONE);
        assertThat(at(Duration.ofSeconds(1), NONE)).isEqualTo(ONE);
        assertThat(at(Duration.ofSeconds(5), NONE)).isEqualTo(NONE);
        assertThat(at(Duration.ofSeconds(12), ONE)).isEqualTo(ONE);
    }

    @Test
    void oneThatStaysIsBelievedForAWhileAfterNobodyAsks() {
        for (long second = 0; second <= ConflictHistory.PATIENCE.toSeconds(); second += 2) {
            at(Duration.ofSeconds(second), ONE);
        }
        assertThat(at(ConflictHistory.PATIENCE, ONE)).isEqualTo(LASTING);
        assertThat(at(ConflictHistory.PATIENCE.plus(ConflictHistory.BELIEVED), NONE))
                .isEqualTo(LASTING);
        assertThat(at(ConflictHistory.PATIENCE.plus(ConflictHistory.BELIEVED).plusNanos(1), NONE))
                .isEqualTo(NONE);
    }
}
