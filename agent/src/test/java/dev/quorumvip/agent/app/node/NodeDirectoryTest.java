package dev.quorumvip.agent.app.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.RecoveredCluster;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord.NextNode;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord.Retired;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.raft.NewestDefinitions;
import dev.quorumvip.agent.runtime.AgentStartException;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.agent.storage.FoundingPromise;
import dev.quorumvip.agent.storage.MachineMarks;
import dev.quorumvip.agent.storage.StoredInstruction;
import dev.quorumvip.agent.storage.definition.DefinitionFiles;
import dev.quorumvip.api.SavedVips;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which node lives in a data directory, and what it may be started with. */
class NodeDirectoryTest {
    private static final String A = "192.0.2.1:8800";
    private static final String B = "192.0.2.2:8800";
    private static final Membership MEMBER = new Membership(new UUID(1, 2), List.of(A), 1, false);

    private static final MachineMarks MACHINE = marks("id", "1", "mac", "a");

    private final Random random = new Random(3);
    private MachineMarks machine = MACHINE;
    private Optional<MacAddress> otherOwner = Optional.empty();
    private final Path temp;

    NodeDirectoryTest(@TempDir Path temp) {
        this.temp = temp;
    }

    private static MachineMarks marks(String... kindsAndValues) {
        TreeMap<String, String> marks = new TreeMap<>();
        for (int i = 0; i < kindsAndValues.length; i += 2) {
            marks.put(kindsAndValues[i], kindsAndValues[i + 1]);
        }
        return new MachineMarks(marks);
    }

    private AgentConfig config(String address, Map<ConfigKey, String> more) throws Exception {
        EnumMap<ConfigKey, String> flags = new EnumMap<>(ConfigKey.class);
        flags.put(ConfigKey.DATA_DIR, temp.resolve("data").toString());
        flags.put(ConfigKey.BIND_CLUSTER, address);
        flags.put(ConfigKey.IFACE, "eth0");
        flags.putAll(more);
        return new AgentConfigLoader(Map.of(), () -> "n1")
                .load(new ConfigFlags(flags, Optional.empty()))
                .config();
    }

    private AgentConfig awaiting(String address) throws Exception {
        return config(address, Map.of(ConfigKey.AWAIT_FOUNDING, "true"));
    }

    /** Starts, does this, and tells who it was. */
    private NodeId live(AgentConfig config, Consumer<DataDirectory> life) throws Exception {
        try (DataDirectory data =
                NodeDirectory.open(config, machine, () -> otherOwner, random, InstantSource.system())) {
            life.accept(data);
            return data.identity().id();
        }
    }

    @Test
    void aNodeThatIsToldGoesOnAsAnotherWhereItsAddressIsAnother() throws Exception {
        NodeId first = live(awaiting(A), data -> data.membership().write(MEMBER));
        assertThat(live(awaiting(A), data -> assertThat(data.boot()).isPositive()))
                .isEqualTo(first);
        NodeId second = live(awaiting(B), data -> {
            assertThat(data.membership().value()).isEmpty();
            assertThat(data.former()).contains(first);
        });
        assertThat(second).isNotEqualTo(first);
        assertThat(live(awaiting(B), data -> {})).isEqualTo(second);
    }

    private static final UUID RECOVERED = new UUID(3, 4);

    private static void recordRecovery(DataDirectory data, boolean founds) {
        data.membership().write(MEMBER);
        NextNode next = new NextNode(data.identity().nodeId(), true, 0, SavedDefinitions.none(MEMBER.clusterId()));
        data.recovery()
                .write(new RecoveryRecord(
                        new RecoveredCluster(RECOVERED, 1, ClusterAddress.parse(A)),
                        List.of(new Retired(MEMBER.clusterId(), List.of(), List.of(), false)),
                        Optional.of(next).filter(step -> founds)));
    }

    @Test
    void onlyTheNodeRightAfterARecoveryFoundsItsCluster() throws Exception {
        NodeId survivor = live(awaiting(A), data -> recordRecovery(data, true));
        NodeId founder = live(
                awaiting(A),
                data -> assertThat(data.membership().value().map(Membership::clusterId))
                        .contains(RECOVERED));
        assertThat(founder).isNotEqualTo(survivor).isEqualTo(live(awaiting(A), data -> {}));
        live(awaiting(B), data -> assertThat(data.membership().value()).isEmpty());
    }

    @Test
    void aNodeOfAReplacedClusterStartsAndRemembersThatUntilItIsReset() throws Exception {
        AgentConfig config = config(A, Map.of());
        NodeId first = live(config, data -> {
            recordRecovery(data, false);
            data.membership().write(new Membership(MEMBER.clusterId(), List.of(A), 1, true));
        });
        assertThat(live(config, data -> assertThat(data.recovery().value()).isPresent()))
                .isEqualTo(first);
        DataDirectory.reset(config.dataDir(), Function.identity());
        live(config, data -> assertThat(data.recovery().value()).isEmpty());
    }

    private static void define(DataDirectory data, String vip) {
        List<SavedDefinitions.Vip> vips =
                List.of(new SavedDefinitions.Vip(vip, 1, "{\"addresses\":[\"192.0.2.50/24\"]}"));
        data.membership().write(MEMBER);
        data.savedDefinitions()
                .write(new SavedDefinitions(
                        MEMBER.clusterId(),
                        5,
                        4,
                        0,
                        vips,
                        0,
                        List.of(),
                        Optional.empty(),
                        false,
                        Optional.of(9L),
                        Optional.empty()));
    }

    @Test
    void theDefinitionsOfEachNodeThatIsGivenUpStayInAFileForApply() throws Exception {
        Path directory = awaiting(A).dataDir();
        NodeId replaced = live(awaiting(A), data -> {
            define(data, "web");
            recordRecovery(data, false);
        });
        NodeId moved = live(awaiting(A), data -> define(data, "db"));
        live(awaiting(B), data -> define(data, "mail"));
        SavedVips reset =
                DataDirectory.reset(directory, NewestDefinitions::saveAsFormer).orElseThrow();
        live(awaiting(B), data -> {});

        assertThat(DefinitionFiles.read(DataDirectory.formerVips(directory, replaced)))
                .containsOnlyKeys("web");
        assertThat(DefinitionFiles.read(DataDirectory.formerVips(directory, moved)))
                .containsOnlyKeys("db");
        assertThat(reset.vips()).containsExactly("mail");
        assertThat(DefinitionFiles.complete(DefinitionFiles.readOne(Path.of(reset.file())))
                        .addresses())
                .containsExactly("192.0.2.50/24");
        assertThat(DataDirectory.reset(directory, NewestDefinitions::saveAsFormer))
                .isEmpty();
    }

    @Test
    void aCorruptCopyOfTheDefinitionsIsDropped() throws Exception {
        AgentConfig config = config(A, Map.of());
        live(config, data -> data.savedDefinitions().write(SavedDefinitions.none(RECOVERED)));
        Files.writeString(config.dataDir().resolve("definitions"), "torn");
        live(config, data -> assertThat(data.savedDefinitions().value()).isEmpty());
    }

    @Test
    void aNodeThatIsToldGoesOnAsAnotherAfterItWasRemoved() throws Exception {
        NodeId first =
                live(awaiting(A), data -> data.membership().write(new Membership(new UUID(1, 2), List.of(A), 1, true)));
        assertThat(live(awaiting(A), data -> assertThat(data.former()).contains(first)))
                .isNotEqualTo(first);
    }

    @Test
    void aMemberIsNobodyAtAnotherAddressAndStaysWhoItIsAtItsOwn() throws Exception {
        NodeId first = live(config(A, Map.of()), data -> data.membership().write(MEMBER));
        refuses(config(B, Map.of()), first + " at " + A);
        assertThat(live(config(A, Map.of()), data -> {})).isEqualTo(first);
        assertThat(live(awaiting(A), data -> {}))
                .as("the setting counts for nothing in a cluster")
                .isEqualTo(first);
    }

    /** As the release before left it: started at A for the first time, and let into a cluster at B. */
    @Test
    void aMemberThatOnlyCameToBeElsewhereGoesOn() throws Exception {
        String other = "192.0.2.9:8800";
        for (List<String> voters : List.of(List.of(B, other), List.of(other))) {
            try (DataDirectory data =
                    DataDirectory.open(config(A, Map.of()).dataDir(), random, InstantSource.system())) {
                data.settleAt(ClusterAddress.parse(A));
                data.membership().write(new Membership(new UUID(1, 2), voters, 1, false));
            }
            NodeId first = live(config(B, Map.of()), data -> {});
            assertThat(live(config(B, Map.of()), data -> {})).isEqualTo(first);
            refuses(config(A, Map.of()), first + " at " + B);
            DataDirectory.reset(config(A, Map.of()).dataDir(), Function.identity());
        }
    }

    @Test
    void aMemberThatWasRemovedIsNobody() throws Exception {
        live(config(A, Map.of()), data -> data.membership().write(new Membership(new UUID(1, 2), List.of(A), 1, true)));
        refuses(config(A, Map.of()), "removed");
    }

    @Test
    void aMemberOnAnotherMachineIsNobodyIfSomebodyElseHasItsAddress() throws Exception {
        NodeId first = live(config(A, Map.of()), data -> data.membership().write(MEMBER));
        otherOwner = Optional.of(MacAddress.parse("02:00:00:00:00:07"));
        assertThat(live(config(A, Map.of()), data -> {}))
                .as("on its own machine nobody is asked")
                .isEqualTo(first);
        for (MachineMarks other : List.of(marks("id", "1", "mac", "b"), marks("id", "2", "mac", "b"))) {
            machine = other;
            refuses(config(A, Map.of()), "02:00:00:00:00:07");
        }
        otherOwner = Optional.empty();
        assertThat(live(config(A, Map.of()), data -> {}))
                .as("a disk that was put into another machine")
                .isEqualTo(first);
        otherOwner = Optional.of(MacAddress.parse("02:00:00:00:00:07"));
        assertThat(live(config(A, Map.of()), data -> {}))
                .as("which is its own from then on")
                .isEqualTo(first);
    }

    @Test
    void aMarkThatCannotBeReadNowSaysNothing() throws Exception {
        NodeId first = live(config(A, Map.of()), data -> data.membership().write(MEMBER));
        otherOwner = Optional.of(MacAddress.parse("02:00:00:00:00:07"));
        for (MachineMarks read : List.of(marks("id", "1"), marks(), marks("mac", "a", "uuid", "x"))) {
            machine = read;
            assertThat(live(config(A, Map.of()), data -> {})).isEqualTo(first);
        }
        machine = marks("uuid", "y");
        refuses(config(A, Map.of()), "02:00:00:00:00:07");
    }

    /** All machines made of one template would be one node. */
    @Test
    void aNodeInNoClusterIsAnotherOneOnAnotherMachine() throws Exception {
        AgentConfig founder = config(A, Map.of(ConfigKey.INITIAL_PEERS, A + "," + B));
        NodeId template = live(founder, data -> {});
        assertThat(live(founder, data -> {})).isEqualTo(template);
        NodeId moved = live(config(B, Map.of(ConfigKey.INITIAL_PEERS, A + "," + B)), data -> {
            assertThat(data.former()).isEmpty();
            assertThat(data.boot()).isPositive();
        });
        assertThat(moved).isNotEqualTo(template);
        machine = marks("id", "2", "mac", "b");
        assertThat(live(config(B, Map.of()), data -> {})).isNotIn(template, moved);
    }

    /** Its promise may be all that keeps a second cluster from being founded. */
    @Test
    void whoHasPromisedSomethingInAFoundingIsNobodyElse() throws Exception {
        AgentConfig founder = config(A, Map.of(ConfigKey.INITIAL_PEERS, A + "," + B));
        NodeId first = live(founder, data -> data.foundingPromise().write(new FoundingPromise("promised")));
        machine = marks("id", "2", "mac", "b");
        assertThat(live(founder, data -> {})).isEqualTo(first);
        refuses(config(B, Map.of(ConfigKey.INITIAL_PEERS, A + "," + B)), A);
    }

    private void refuses(AgentConfig config, String because) {
        assertThatExceptionOfType(AgentStartException.class)
                .isThrownBy(() -> live(config, data -> {}))
                .withMessageContaining(because)
                .withMessageContaining("quorumvip reset --data-dir")
                .satisfies(refusal -> assertThat(refusal.exitStatus()).isEqualTo(AgentStartException.NOT_THIS_NODE));
    }

    @Test
    void whatWasToldIsNotContradictedByTheConfiguration() throws Exception {
        Instruction told = new Instruction.Found(List.of(ClusterAddress.parse(A), ClusterAddress.parse(B)));
        live(awaiting(A), data -> data.instruction().write(StoredInstruction.of(told)));
        for (Map<ConfigKey, String> otherwise : List.of(
                Map.<ConfigKey, String>of(),
                Map.of(ConfigKey.JOIN, B),
                Map.of(ConfigKey.INITIAL_PEERS, A + ",192.0.2.3:8800"))) {
            assertThatExceptionOfType(AgentStartException.class)
                    .isThrownBy(() -> live(config(A, otherwise), data -> {}))
                    .withMessageContaining("--await-founding");
        }
        live(config(A, Map.of(ConfigKey.INITIAL_PEERS, B + "," + A)), data -> {});
        live(awaiting(A), data -> assertThat(NodeDirectory.told(data)).contains(told));
        live(awaiting(A), data -> data.membership().write(MEMBER));
        live(config(A, Map.of()), data -> {});
    }

    @Test
    void whoHasPromisedSomethingInAFoundingGoesOnWithItsList() throws Exception {
        AgentConfig founder = config(A, Map.of(ConfigKey.INITIAL_PEERS, A + "," + B));
        live(founder, data -> data.foundingPromise().write(new FoundingPromise("promised")));
        assertThatExceptionOfType(AgentStartException.class)
                .isThrownBy(() -> live(awaiting(A), data -> {}))
                .withMessageContaining("--initial-peers");
        live(founder, data -> {});
    }
}
