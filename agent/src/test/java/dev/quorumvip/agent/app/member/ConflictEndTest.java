package dev.quorumvip.agent.app.member;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Claimant;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.ConflictKind;
import dev.quorumvip.agent.model.state.VipConflict;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The log has a conflict that A reported, and that is over. B leads. */
class ConflictEndTest {
    private static final VipDefinition WEB = VipDefinition.of(VipAddress.parse("192.0.2.100/24"));
    private static final InetAddress IP = WEB.addresses().getFirst().ip();
    private static final MacAddress STRANGER = new MacAddress(0x024d00000009L);
    private static final Duration AGAIN = Duration.ofMillis(1_050);

    private final MemberBench bench = new MemberBench();

    @BeforeEach
    void reportsTheEnd() {
        bench.log.append(new Command.SetVip("web", WEB));
        bench.start();
        bench.confirm();
        bench.log.lead(false, B);
        record(Optional.of(new VipConflict(IP, STRANGER, ConflictKind.SEEN_BY_WITNESS, A, 0)));
        tell(Optional.empty());
        assertThat(claimants()).containsExactly(Optional.empty());
    }

    @AfterEach
    void close() {
        bench.close();
    }

    private void record(Optional<VipConflict> conflict) {
        bench.log.append(new Command.ReportConflict(
                "web", bench.log.state().vip("web").orElseThrow().number(), conflict));
        bench.moved();
    }

    private void tell(Optional<Claimant> claimant) {
        bench.loop.run(() -> bench.cluster().segment().tellLeader("web", claimant));
    }

    private List<Optional<Claimant>> claimants() {
        return bench.outbox.take(Message.Conflict.class).stream()
                .map(Message.Conflict::claimant)
                .toList();
    }

    @Test
    void saysSoAgainUntilTheLogHasIt() {
        bench.loop.advance(AGAIN);
        assertThat(claimants()).as("the first may have been lost").containsExactly(Optional.empty());
        bench.loop.advance(AGAIN);
        assertThat(claimants()).containsExactly(Optional.empty());
        record(Optional.empty());
        bench.loop.advance(AGAIN.multipliedBy(3));
        assertThat(claimants()).isEmpty();
    }

    @Test
    void saysSoNoMoreWhenThereIsANewOne() {
        Optional<Claimant> next = Optional.of(new Claimant(IP, STRANGER.bits(), ConflictKind.SEEN_BY_WITNESS));
        tell(next);
        bench.loop.advance(AGAIN.multipliedBy(3));
        assertThat(claimants()).containsExactly(next);
    }
}
