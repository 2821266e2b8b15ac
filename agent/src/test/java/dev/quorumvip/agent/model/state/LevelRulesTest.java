package dev.quorumvip.agent.model.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a leader may append at each feature level. */
class LevelRulesTest {
    private static final Command FOUND = new Command.Found(Script.CLUSTER, Script.node(1), "n1", Script.address(1));
    private static final Command RAISE = new Command.RaiseLevel(FeatureLevel.BASE);
    private static final Command OPEN = Script.open(1, 1);

    @Test
    void aNewClusterStartsAtTheNewestLevel() throws Exception {
        List<Command> entry = LogCodec.decodeEntry(LogCodec.encodeEntry(List.of(FOUND, RAISE)));

        assertThat(ClusterState.unfounded().missingLevel(entry)).isEmpty();
        assertThat(new Script().accepts(entry.toArray(Command[]::new)).state.level())
                .isEqualTo(FeatureLevel.NEWEST);
    }

    @Test
    void belowTheBaseOnlyARiseIsAppendedButEverythingIsReplayed() {
        Script script = Script.atLevel(4);

        assertThat(script.state.missingLevel(List.of(RAISE))).isEmpty();
        assertThat(script.state.missingLevel(List.of(RAISE, OPEN))).isPresent();
        assertThat(script.accepts(OPEN, RAISE).state.missingLevel(List.of(OPEN)))
                .isEmpty();
    }

    /** A founder that is the only voter may propose it after each start, also after an upgrade. */
    @Test
    void aSecondFoundingDoesNotEndTheWayBack() {
        Script script = Script.atLevel(FeatureLevel.BASE.value());

        assertThat(script.state.missingLevel(List.of(FOUND, RAISE))).contains(FeatureLevel.NEWEST);
        assertThat(script.refuses(FOUND, RefusalCause.ALREADY_FOUNDED).state.level())
                .isEqualTo(FeatureLevel.BASE);
    }
}
