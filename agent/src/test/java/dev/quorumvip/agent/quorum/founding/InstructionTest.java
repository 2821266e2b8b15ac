package dev.quorumvip.agent.quorum.founding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.finding.Denial;
import dev.quorumvip.agent.quorum.founding.Instruction.Found;
import dev.quorumvip.agent.quorum.founding.Instruction.Join;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InstructionTest {
    private static final ClusterAddress SELF = address(1);

    private static ClusterAddress address(int host) {
        return ClusterAddress.parse("192.0.2." + host + ":8800");
    }

    private static List<ClusterAddress> addresses(int... hosts) {
        return IntStream.of(hosts).mapToObj(InstructionTest::address).toList();
    }

    @Test
    void theSameFoundersInAnyOrderAreTheSame() {
        Found told = new Found(addresses(1, 2, 3));
        assertThat(new Found(addresses(3, 1, 2)).isPartOf(told)).isTrue();
        assertThat(new Found(addresses(3, 1, 2)).after(told)).contains(told);
    }

    @Test
    void otherFoundersContradict() {
        Found told = new Found(addresses(1, 2, 3));
        for (List<ClusterAddress> other : List.of(addresses(1, 2), addresses(1, 2, 3, 4), addresses(1, 2, 4))) {
            assertThat(new Found(other).isPartOf(told)).isFalse();
            assertThat(new Found(other).after(told)).isEmpty();
        }
    }

    @Test
    void foundingAndJoiningContradictEachOther() {
        assertThat(new Join(addresses(2)).after(new Found(addresses(1, 2, 3)))).isEmpty();
        assertThat(new Found(addresses(1, 2, 3)).after(new Join(addresses(2)))).isEmpty();
        assertThat(new Join(addresses(1, 2, 3)).isPartOf(new Found(addresses(1, 2, 3))))
                .isFalse();
    }

    @Test
    void newMembersComeFirstAndTheirNumberIsLimited() {
        Join told = new Join(addresses(2, 3));
        assertThat(new Join(addresses(3)).after(told)).contains(told);
        assertThat(new Join(addresses(4, 2)).after(told)).contains(new Join(addresses(4, 2, 3)));
        Join many = new Join(
                IntStream.range(10, 42).mapToObj(InstructionTest::address).toList());
        assertThat(new Join(addresses(2)).after(many).orElseThrow().addresses())
                .hasSize(Instruction.MOST_CONTACTS)
                .startsWith(address(2), address(10));
    }

    @Test
    void explainsWhyAnInstructionIsWrongForTheNode() {
        assertThat(new Found(addresses(1)).problemFor(SELF)).isEmpty();
        assertThat(new Join(addresses(1, 2)).problemFor(SELF)).isEmpty();
        assertThat(new Found(addresses(2, 3)).problemFor(SELF)).contains(new Denial.NotAmongFounders(SELF));
        assertThat(new Join(addresses(1)).problemFor(SELF)).contains(Denial.Plain.JOINS_ITSELF);
        List<ClusterAddress> mixed =
                Stream.of(SELF, ClusterAddress.parse("[2001:db8::1]:8800")).toList();
        assertThat(new Found(mixed).problemFor(SELF)).contains(new Denial.OtherFamily(mixed.getLast(), SELF));
    }
}
