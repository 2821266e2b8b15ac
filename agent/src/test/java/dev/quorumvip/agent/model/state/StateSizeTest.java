package dev.quorumvip.agent.model.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.DefinitionReader.Reading;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.testkit.Snapshots;
import dev.quorumvip.api.Json;
import dev.quorumvip.files.WholeFile;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateSizeTest {
    private static final long PLAIN = 8_192;

    private ClusterState state = ClusterState.unfounded()
            .apply(new Command.Found(new UUID(0, 1), new NodeId(1), "a", ClusterAddress.parse("192.0.2.1:8800")))
            .state();

    @Test
    void aChangeThatGrowsTheStateBeyondItsLimitIsRefusedWhole() {
        assertThat(apply(set(1), 2 * PLAIN).accepted()).isTrue();
        ClusterState before = state;

        assertThat(apply(new Command.Transaction(List.of(set(2), set(3))), 2 * PLAIN))
                .isEqualTo(new Outcome.Refused(RefusalCause.STATE_FULL));
        assertThat(state).isEqualTo(before);
        assertThat(apply(set(2), 2 * PLAIN).accepted()).isTrue();
        assertThat(apply(new Command.LabelMember(new NodeId(1), new TreeMap<>(Map.of("a", "b"))), 2 * PLAIN))
                .isEqualTo(new Outcome.Refused(RefusalCause.STATE_FULL));
    }

    @Test
    void anOverfullStateOpensAndCanBeChangedAndReduced() throws UnknownEntryException {
        state = state.apply(new Command.Transaction(List.of(set(1), set(2), set(3))))
                .state();
        state = LogCodec.decodeSnapshot(Snapshots.of(state));

        assertThat(apply(set(4), PLAIN).accepted()).isFalse();
        assertThat(apply(new Command.SetVip("v1", set(1).definition().paused(true)), PLAIN)
                        .accepted())
                .isTrue();
        assertThat(apply(new Command.DeleteVip("v2"), PLAIN).accepted()).isTrue();
        assertThat(StateSize.of(state)).isEqualTo(2 * PLAIN);
    }

    /** An overfull state leaves no room for its snapshot beside a status and the replay of earlier entries. */
    @Test
    void aSnapshotIsNotBuiltInMemory(@TempDir Path directory) throws IOException {
        String text = "x".repeat(1 << 20);
        state = state.apply(new Command.LabelMember(new NodeId(1), new TreeMap<>(Map.of("a", text))))
                .state();
        Path file = directory.resolve("snapshot");
        WholeFile.Content snapshot = out -> LogCodec.writeSnapshot(state, out);
        // The first one also loads classes.
        WholeFile.replace(file, snapshot);
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long before = threads.getCurrentThreadAllocatedBytes();

        WholeFile.replace(file, snapshot);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isBetween(1L, text.length() / 4L);
        assertThat(Files.readAllBytes(file)).isEqualTo(Snapshots.of(state)).hasSizeGreaterThan(text.length());
    }

    @Test
    void theLimitNeedsLevelSix() {
        assertThat(new Command.Limited(set(1), PLAIN).neededLevel()).isEqualTo(FeatureLevel.SIXTH);
    }

    /** Stored logs replay to another state if this number changes. */
    @Test
    void theWeightsAreFixed() throws IOException {
        String json = """
        {"addresses":["192.0.2.8/24","192.0.2.9/24"],"ports":["80/TCP"],"egress":{"from":["10.0.0.0/8"]},
         "nodes":["a"],"priorities":{"a":1},"nodeSelector":{"k":"v"},"healthChecks":[
         {"name":"h","http":{"port":80,"path":"/p","headers":{"k":"v"},"body":"ü"},"nodes":["a"]},
         {"name":"e","exec":{"command":["/x"]}}]}""";
        Reading.Read read = (Reading.Read) DefinitionReader.read(Json.mapper().readTree(json));

        assertThat(StateSize.of(read.definition())).isEqualTo(5 * 4_096 + 2 * 1_024 + 8 * 256 + 17 * 8);
    }

    private static Command.SetVip set(int number) {
        return new Command.SetVip("v" + number, VipDefinition.of(VipAddress.parse("192.0.2.10" + number + "/24")));
    }

    private Outcome apply(Command change, long limit) {
        ClusterState.Applied applied = state.apply(new Command.Limited(change, limit));
        state = applied.state();
        return applied.outcome();
    }
}
