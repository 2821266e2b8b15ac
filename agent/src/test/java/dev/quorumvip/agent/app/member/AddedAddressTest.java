package dev.quorumvip.agent.app.member;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.Assignment;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.layer2.announcement.ArpPacket;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member whose VIP gets and loses addresses, from the log to the interface and back. */
class AddedAddressTest {
    private static final VipAddress ONE = VipAddress.parse("192.0.2.100/24");
    private static final VipAddress TWO = VipAddress.parse("192.0.2.101/24");
    private static final VipAddress THREE = VipAddress.parse("192.0.2.102/24");
    private static final Duration STEP = Duration.ofMillis(100);

    private final MemberBench bench = new MemberBench();

    @BeforeEach
    void holdOne() {
        bench.start();
        bench.confirm();
        bench.log.lead(false, B);
        bench.log.append(
                new Command.SetVip("web", VipDefinition.of(ONE)),
                new Command.Assign("web", session(A, 1), TransitionReason.FIRST_ASSIGNMENT, 0));
        bench.moved();
        bench.confirmedFor(Duration.ofSeconds(1));
        assertThat(bound()).containsExactly(ONE.ip());
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void bindsAFreeAddressAndWaitsForATakenOne() {
        define(ONE, TWO, THREE);
        assertThat(bound()).as("before the probes").containsExactly(ONE.ip());

        for (int step = 0; step < 50; step++) {
            bench.confirmedFor(STEP);
            bench.loop.run(() -> bench.cluster()
                    .segment()
                    .heard(
                            MemberBench.ETH0,
                            new NeighbourClaim(TWO.ip(), new MacAddress(9), NeighbourClaim.Kind.ANSWER)));
        }
        assertThat(bound()).containsExactly(ONE.ip(), THREE.ip());
        assertThat(bench.loop.ask(bench.cluster().segment()::notAdded))
                .containsExactly(
                        new MachineDiagnostic.AddressNotAdded("web", TWO.ip(), Optional.of(new MacAddress(9))));
        assertThat(web().added()).contains(List.of(TWO.ip()));

        bench.confirmedFor(Duration.ofSeconds(10));
        assertThat(bound()).containsExactly(ONE.ip(), TWO.ip(), THREE.ip());
        assertThat(web().assignment().flatMap(Assignment::amendment)).isEmpty();
        assertThat(bench.addresses.takeDone()).noneMatch(done -> done.startsWith("unbind"));
    }

    @Test
    void triesAgainLaterWhatTheKernelRefuses() {
        bench.addresses.refuse(TWO.ip());
        define(ONE, TWO);
        bench.ports.takeSent();

        bench.confirmedFor(Duration.ofSeconds(3));

        assertThat(bound()).containsExactly(ONE.ip());
        assertThat(web().added()).contains(List.of(TWO.ip()));
        assertThat(bench.loop.ask(bench.cluster().segment()::notAdded))
                .containsExactly(new MachineDiagnostic.AddressNotAdded("web", TWO.ip(), Optional.empty()));
        assertThat(bench.ports.takeSent())
                .filteredOn(sent -> sent.packet() instanceof ArpPacket arp && arp.isProbe())
                .as("two attempts of three probes")
                .hasSize(6);
    }

    @Test
    void confirmsARemovalAndIgnoresAVoterThatLags() {
        define(ONE, TWO);
        Message.Knowledge lagging = bench.loop.ask(() -> bench.cluster()
                .session()
                .views()
                .about(A, bench.log.applied(), Optional.empty(), Optional.empty())
                .orElseThrow());
        bench.confirmedFor(Duration.ofSeconds(1));

        define(TWO);
        bench.confirmedFor(STEP);
        bench.loop.run(() -> bench.cluster().session().learn(lagging));
        bench.confirmedFor(Duration.ofSeconds(1));

        assertThat(bound()).containsExactly(TWO.ip());
        assertThat(web().assignment().orElseThrow().occupied()).containsExactly(TWO);
    }

    private void define(VipAddress... addresses) {
        bench.log.append(new Command.SetVip("web", VipDefinition.of(addresses)));
        bench.moved();
    }

    private Vip web() {
        return bench.log.state().vip("web").orElseThrow();
    }

    private List<InetAddress> bound() {
        return bench.loop
                .ask(() -> bench.cluster().held(new GrantNumber(1)))
                .map(HeldVip::ips)
                .orElse(List.of());
    }
}
