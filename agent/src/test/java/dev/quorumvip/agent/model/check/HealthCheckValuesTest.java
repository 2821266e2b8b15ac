package dev.quorumvip.agent.model.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quorumvip.agent.placement.health.CheckState;
import dev.quorumvip.agent.placement.health.VipHealth;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthCheckValuesTest {

    @Test
    void copiesItsCollections() {
        List<String> command = new ArrayList<>(List.of("/bin/true"));
        ExecCheck check = new ExecCheck("script", command, CheckTiming.DEFAULT);
        command.add("more");
        assertThat(check.command()).containsExactly("/bin/true");
        assertThatExceptionOfType(UnsupportedOperationException.class)
                .isThrownBy(() -> TestChecks.http(80).build().headers().put("A", "b"));
    }

    @ParameterizedTest
    @CsvSource({"200-299, 200, true", "200-299, 299, true", "200-299, 300, false", "404, 404, true", "404, 405, false"})
    void statusRangeHasItsEnds(String range, int status, boolean inside) {
        assertThat(TestChecks.http(80).statuses(range).build().expects(status)).isEqualTo(inside);
    }

    @ParameterizedTest
    @CsvSource({
        "'',                                PASSING",
        "'PASSING',                         PASSING",
        "'PASSING PASSING',                 PASSING",
        "'PASSING UNKNOWN',                 UNKNOWN",
        "'UNKNOWN',                         UNKNOWN",
        "'UNKNOWN FAILING PASSING',         FAILING",
        "'PASSING FAILING',                 FAILING",
    })
    void allChecksOfAVipHaveToPass(String states, VipHealth health) {
        List<CheckState> checks = states.isEmpty()
                ? List.of()
                : List.of(states.split(" ")).stream().map(CheckState::valueOf).toList();
        assertThat(VipHealth.of(checks)).isEqualTo(health);
    }
}
