package dev.quorumvip.agent.app.member;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.C;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.address;
import static dev.quorumvip.agent.testkit.Sample.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Stray;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.status.ClusterStatusReport;
import dev.quorumvip.agent.testkit.Outgoing.Sent;
import dev.quorumvip.api.AddressConflictStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Somebody puts the VIP web on an interface of member A. */
class StrayWatchTest {
    private static final VipAddress WEB = VipAddress.parse("192.0.2.100/24");
    private static final Duration SOON = Duration.ofMillis(100);
    private static final Duration ROUND = Duration.ofSeconds(10);

    private final MemberBench bench = new MemberBench();

    @BeforeEach
    void start() {
        bench.start();
        bench.confirm();
        bench.log.append(new Command.SetVip("web", VipDefinition.of(WEB)));
        bench.moved();
        bench.outbox.take();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void theLeaderIsToldAtOnceAndAgainAndThatItIsOver() {
        bench.log.lead(false, B);
        put();
        bench.loop.advance(SOON);
        assertThat(bench.outbox.take(Message.Conflict.class))
                .extracting(said -> said.claimant().orElseThrow().address())
                .containsExactly(WEB.ip());
        bench.loop.advance(ROUND);
        assertThat(bench.outbox.take(Message.Conflict.class))
                .as("in case it was lost")
                .hasSize(1);
        bench.loop.advance(ROUND);
        assertThat(bench.outbox.take(Message.Conflict.class))
                .as("while it lasts")
                .hasSize(1);
        takeOff();
        bench.loop.advance(SOON);
        assertThat(bench.outbox.take(Message.Conflict.class))
                .extracting(Message.Conflict::claimant)
                .containsExactly(Optional.empty());
        bench.loop.advance(ROUND.multipliedBy(3));
        assertThat(bench.outbox.take(Message.Conflict.class))
                .as("in case it was lost")
                .hasSize(1);
    }

    @Test
    void theVotersAreToldWhereItIs() {
        put();
        bench.loop.advance(SOON);
        List<Sent> sent = bench.outbox.take();
        assertThat(sent.stream().filter(each -> each.message() instanceof Message.Strays))
                .extracting(Sent::to)
                .containsExactly(address(B), address(C));
        assertThat(sent)
                .extracting(Sent::message)
                .contains(new Message.Strays(CLUSTER, session(A, 1), List.of(new Stray(WEB, "eth0"))));
    }

    @Test
    void statusNamesTheMemberItsInterfaceAndTheCommandThatTakesItOff() {
        bench.log.lead(true, A);
        bench.moved();
        put();
        bench.confirmedFor(SOON);
        AddressConflictStatus conflict = conflict().orElseThrow();
        assertThat(conflict.member()).isEqualTo("a");
        assertThat(conflict.interfaceName()).isEqualTo("eth0");
        assertThat(conflict.remedy()).isEqualTo("ip address del 192.0.2.100/24 dev eth0");
        takeOff();
        bench.confirmedFor(SOON);
        assertThat(conflict()).isEmpty();
    }

    private Optional<AddressConflictStatus> conflict() {
        ClusterStatusReport report = new ClusterStatusReport(A, bench.log, Duration.ofSeconds(1));
        return bench.loop
                .ask(() -> report.vip("web", bench.cluster(), bench.loop.clock.nanos()))
                .flatMap(vip -> Optional.ofNullable(vip.addressConflict()));
    }

    private void put() {
        bench.addresses.addStrange(MemberBench.ETH0, WEB.ip(), WEB.prefixLength());
        observe(new NetworkEvent.AddressAdded(
                new BoundAddress(WEB.ip(), WEB.prefixLength(), MemberBench.ETH0, false, Optional.empty())));
    }

    private void takeOff() {
        bench.addresses.removeByHand(WEB.ip());
        observe(new NetworkEvent.AddressRemoved(MemberBench.ETH0, WEB.ip(), WEB.prefixLength()));
    }

    private void observe(NetworkEvent event) {
        bench.loop.run(() -> bench.cluster().holder().observe(event));
    }
}
