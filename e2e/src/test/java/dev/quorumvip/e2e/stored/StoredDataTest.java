package dev.quorumvip.e2e.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.raft.StoredLog;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.agent.storage.StoredMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads the data directories that the releases have written, and expects the state that they reported. */
class StoredDataTest {
    /** Below this level, a spare saved no copy of the definitions. */
    private static final int LEVEL_OF_COPIES = 3;

    @ParameterizedTest
    @MethodSource("dev.quorumvip.e2e.stored.Fixtures#all")
    void everyDirectoryHasTheReportedState(StoredCluster stored, @TempDir Path directory) throws IOException {
        Reported reported = stored.unpack(directory);
        int voters = 0;
        for (Path data : directories(directory)) {
            DataDirectory.open(data, new SecureRandom(), InstantSource.system()).close();
            StoredMember member = StoredMember.in(data).orElseThrow();
            if (voterIds(reported).contains(member.id())) {
                voters++;
                assertLog(member, reported, data.endsWith(String.valueOf(reported.uncommittedOn())), stored);
            } else if (stored.situation() == Situation.CRASH && reported.featureLevel() >= LEVEL_OF_COPIES) {
                assertDefinitions(member.copy().get().value().orElseThrow().vips(), reported);
            }
        }
        assertThat(voters).isPositive().isEqualTo(voterIds(reported).size());
    }

    private static void assertLog(StoredMember member, Reported reported, boolean uncommitted, StoredCluster stored)
            throws IOException {
        var clusterId = member.membership().clusterId();
        Applied applied =
                StoredLog.read(member.raftDirectory(), member.membership().raftIncarnation(), clusterId);
        ClusterState state = applied.state();

        assertThat(state.level().value()).isEqualTo(reported.featureLevel());
        assertThat(state.vip(Reported.UNCOMMITTED_VIP).isPresent()).isEqualTo(uncommitted);
        assertDefinitions(
                SavedDefinitions.of(clusterId, member.id(), applied).vips().stream()
                        .filter(vip -> !vip.name().equals(Reported.UNCOMMITTED_VIP))
                        .toList(),
                reported);
        assertMembers(state, reported);
        // After the report, the last agent of a shutdown released its VIPs.
        if (!uncommitted && stored.situation() != Situation.SHUTDOWN) {
            reported.vips().forEach(vip -> assertAssignment(state, vip));
        }
    }

    private static void assertDefinitions(List<SavedDefinitions.Vip> saved, Reported reported) throws IOException {
        Map<String, JsonNode> expected = reported.vips().stream()
                .collect(Collectors.toMap(vip -> vip.path("name").asText(), vip -> vip));
        assertThat(saved).extracting(SavedDefinitions.Vip::name).hasSameElementsAs(expected.keySet());
        for (SavedDefinitions.Vip vip : saved) {
            JsonNode shown = Optional.ofNullable(expected.get(vip.name())).orElseThrow();
            assertThat(vip.revision())
                    .as(vip.name())
                    .isEqualTo(shown.path("revision").asLong());
            Fixtures.assertHas(new ObjectMapper().readTree(vip.spec()), shown.path("spec"));
        }
    }

    private static void assertMembers(ClusterState state, Reported reported) {
        assertThat(state.members().values())
                .extracting(
                        member -> member.id().value(),
                        Member::name,
                        member -> member.address().toString(),
                        member -> new ObjectMapper().valueToTree(member.labels()),
                        Member::drained,
                        member -> state.isVoter(member.id()))
                .containsExactlyInAnyOrderElementsOf(reported.members().stream()
                        .map(member -> tuple(
                                member.path("id").asLong(),
                                member.path("name").asText(),
                                member.path("address").asText(),
                                member.path("labels"),
                                member.path("drained").asBoolean(),
                                Reported.isVoter(member)))
                        .toList());
    }

    private static void assertAssignment(ClusterState state, JsonNode shown) {
        Vip vip = state.vip(shown.path("name").asText()).orElseThrow();
        assertThat(vip.transitions())
                .as(vip.name())
                .isEqualTo(shown.path("transitions").asLong());
        assertThat(vip.holder().map(NodeId::value).orElse(0L))
                .as(vip.name())
                .isEqualTo(shown.at("/holder/id").asLong());
        if (shown.at("/holder/grant").isNumber()) {
            assertThat(vip.assignment().orElseThrow().grant().value())
                    .as(vip.name())
                    .isEqualTo(shown.at("/holder/grant").asLong());
        }
    }

    private static List<NodeId> voterIds(Reported reported) {
        return reported.members().stream()
                .filter(Reported::isVoter)
                .map(member -> new NodeId(member.path("id").asLong()))
                .toList();
    }

    private static List<Path> directories(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Files::isDirectory).toList();
        }
    }
}
