package dev.quorumvip.agent.model.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.PackedAddresses;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.DefinitionReader.Reading;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipDefinition.ConflictPolicy;
import dev.quorumvip.agent.model.protocol.Message.Amended;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.Knowledge;
import dev.quorumvip.agent.model.protocol.Message.MemberState;
import dev.quorumvip.api.Json;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A virtual IP with more than eight addresses. */
class ManyAddressesTest {
    @ParameterizedTest
    @ValueSource(strings = {"10.0.%1$d.1/24", "2001:db8:1:2:%1$x:%1$x:%1$x:%1$x/64", "2001:db8:%1$x:%1$x::1/64"})
    void sixtyFourFitOneDatagramBesideTheLargestVoterSet(String form) throws Exception {
        List<VipAddress> addresses =
                ((Reading.Read) read(form, 64)).definition().addresses();
        TreeMap<NodeId, ClusterAddress> voters = new TreeMap<>();
        IntStream.rangeClosed(1, 8)
                .forEach(i -> voters.put(new NodeId(i), ClusterAddress.parse("[2001:db8::" + i + "]:8800")));
        AssignedVip vip = new AssignedVip(
                "v".repeat(63),
                new GrantNumber(5),
                addresses,
                InterfaceChoice.of("e".repeat(15)),
                false,
                Optional.of(ConflictPolicy.REFUSE),
                Optional.of(new Amended(
                        new DefinitionNumber(9), List.of(addresses.getLast().ip()), ConflictPolicy.REFUSE)));
        Knowledge known = new Knowledge(
                new NodeId(1),
                100,
                Optional.of(new NodeId(2)),
                new VoterSet(new VoterSetVersion(2), voters),
                MemberState.MEMBER,
                3,
                List.of(vip));

        assertThat(MessagePages.assignments(known)).containsExactly(List.of(vip));
        byte[] bytes = new FieldWriter(MessageCodec.MAX_BYTES).knowledge(known).bytes();
        assertThat(new FieldReader(bytes).knowledge()).isEqualTo(known);
    }

    @Test
    void addressesThatCannotFitAreRefused() {
        assertThat(read("2001:db8:%1$x:%1$x:%1$x:%1$x:%1$x:%1$x/64", 64))
                .asString()
                .contains("fit in one datagram");
    }

    @Test
    void onlyThePackedFormIsRead() {
        for (byte[] wrong :
                List.of(new byte[] {5, 10, 0, 0, 1, 24}, new byte[] {4, 10, 0}, new byte[] {16, 3, 32, 1, 0, 0, 64})) {
            assertThatIllegalArgumentException().isThrownBy(() -> PackedAddresses.unpack(ByteBuffer.wrap(wrong), 1));
        }
    }

    private static Reading read(String form, int count) {
        return DefinitionReader.read(Json.tree(Map.of(
                "addresses",
                IntStream.rangeClosed(1, count).mapToObj(form::formatted).toList())));
    }
}
