package dev.quorumvip.agent.model.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.state.Command.ExpectVip;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ExpectationsTest {
    private final Script script = Script.members(1).accepts(Script.open(1, 1));

    private boolean isMet(Command expectation) {
        ClusterState.Applied applied = script.state.apply(expectation);
        assertThat(applied.state()).isSameAs(script.state);
        return applied.outcome().accepted();
    }

    @Test
    void aRevisionDoesNotMatchAgainAfterTheSameVipIsCreatedAgain() {
        Command set = Script.set("web", "192.0.2.5/24");
        script.accepts(set, Script.assign("web", 1, 1));
        Command first = ExpectVip.at("web", script.vip("web").number().value());
        assertThat(isMet(first)).isTrue();
        assertThat(isMet(ExpectVip.at("web", 0))).isFalse();

        script.accepts(new Command.DeleteVip("web"));
        assertThat(isMet(first)).as("while its holder releases it").isFalse();
        assertThat(isMet(ExpectVip.at("web", 0))).isTrue();

        script.accepts(set);
        assertThat(isMet(first)).isFalse();
    }

    @Test
    void aRecoveredClusterContinuesTheRevisions() {
        ClusterState state = ClusterState.unfounded()
                .apply(new Command.Found(
                        new UUID(1, 1),
                        Script.node(1),
                        "a",
                        ClusterAddress.parse("192.0.2.1:8800"),
                        Optional.of(50L),
                        Optional.empty()))
                .state()
                .apply(Script.set("web", "192.0.2.5/24"))
                .state();

        assertThat(state.apply(ExpectVip.at("web", 1)).outcome())
                .isEqualTo(new Outcome.Refused(RefusalCause.NOT_AS_EXPECTED));
        assertThat(state.apply(ExpectVip.at("web", 51)).outcome().accepted()).isTrue();
    }

    @Test
    void labelsMustBeExactlyTheExpectedOnes() {
        TreeMap<String, String> labels = new TreeMap<>(Map.of("zone", "a"));
        script.accepts(new Command.LabelMember(Script.node(1), labels));

        assertThat(isMet(new Command.ExpectLabels(Script.node(1), labels))).isTrue();
        assertThat(isMet(new Command.ExpectLabels(Script.node(1), new TreeMap<>())))
                .isFalse();
        assertThat(isMet(new Command.ExpectLabels(Script.node(2), labels))).isFalse();
    }
}
