package dev.quorumvip.agent.app.member;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.session;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.QuorumLossPolicy;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.local.LocalHolder;
import dev.quorumvip.agent.status.ClusterStatusReport;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A holds the VIPs web and db, of which db stays when no majority answers. */
class KeptVipTest {
    private static final VipDefinition WEB = VipDefinition.of(VipAddress.parse("192.0.2.100/24"));
    private static final VipDefinition DB = VipDefinition.of(VipAddress.parse("192.0.2.101/24"));
    private static final Duration LONG = Duration.ofSeconds(20);

    private final MemberBench bench = new MemberBench();
    private final ClusterStatusReport report = new ClusterStatusReport(A, bench.log, Duration.ofSeconds(1));

    @BeforeEach
    void holdsBoth() {
        bench.log.append(new Command.SetVip("web", WEB));
        bench.log.append(new Command.SetVip("db", DB.withOnQuorumLoss(QuorumLossPolicy.KEEP)));
        bench.start();
        bench.confirm();
        bench.log.append(new Command.Assign("web", session(A, 1), TransitionReason.FIRST_ASSIGNMENT, 0));
        bench.log.append(new Command.Assign("db", session(A, 1), TransitionReason.FIRST_ASSIGNMENT, 0));
        bench.moved();
        bench.confirmedFor(Duration.ofMillis(500)); // while the segment is asked first
        assertThat(bench.addresses.ours()).containsExactly("192.0.2.100/32", "192.0.2.101/32");
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void anExpiryIsCountedOnceHoweverLongItLasts() {
        assertThat(bench.metrics.scrape().lines()).contains("quorumvip_lease_expiries_total 0.0");

        bench.loop.advance(LONG);
        bench.confirm();

        assertThat(bench.metrics.scrape().lines()).contains("quorumvip_lease_expiries_total 1.0");
    }

    @Test
    void anExpiryIsLoggedAndCountedAlsoWhenAnAckOvertakesItsTimer() {
        Logger logger = (Logger) LoggerFactory.getLogger(LocalHolder.class.getPackageName());
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        try {
            bench.confirmAfter(MemberBench.TIMING.leaseDuration());
        } finally {
            logger.detachAppender(lines);
        }
        assertThat(lines.list).anyMatch(line -> line.getMessage().startsWith("the lease has expired"));
        assertThat(bench.metrics.scrape().lines()).contains("quorumvip_lease_expiries_total 1.0");
        assertThat(bench.addresses.ours()).containsExactlyInAnyOrder("192.0.2.100/32", "192.0.2.101/32");
    }

    /** Kernels before 5.18 do not say whose an address is, and tell of each extension. */
    @Test
    void looksAtNoInterfaceBecauseALifetimeWasExtended() {
        int asked = bench.links.asked();
        extended(WEB, MemberBench.ETH0);
        assertThat(bench.links.asked()).isEqualTo(asked);
        extended(WEB, MemberBench.ETH0 + 1);
        assertThat(bench.links.asked()).as("somebody else's").isGreaterThan(asked);
    }

    private void extended(VipDefinition vip, int interfaceIndex) {
        InetAddress ip = vip.addresses().getFirst().ip();
        BoundAddress address = new BoundAddress(ip, 32, interfaceIndex, false, Optional.of(Duration.ofSeconds(1)));
        bench.loop.run(() -> bench.cluster().holder().observe(new NetworkEvent.AddressAdded(address)));
        bench.loop.advance(Duration.ofMillis(50));
    }

    @Test
    void keepsTheOneThatAsksForItForAsLongAsNobodyAnswers() {
        bench.loop.advance(MemberBench.TIMING.leaseDuration());
        assertThat(bench.addresses.ours()).containsExactly("192.0.2.101/32");
        bench.loop.advance(LONG);
        assertThat(bench.addresses.ours()).containsExactly("192.0.2.101/32");
        VipStatus db = vip("db");
        assertThat(db.state()).isEqualTo(VipState.UNKNOWN);
        assertThat(db.holder()).as("another may have it").isNull();
        assertThat(bench.cluster().holder().keeper().kept())
                .extracting(held -> held.vip().vip())
                .containsExactly("db");
    }

    @Test
    void holdsBothUnderItsLeaseWhenAMajorityAnswersAgain() {
        bench.loop.advance(LONG);
        bench.confirm(); // a probe
        bench.confirm();
        assertThat(bench.addresses.ours()).containsExactlyInAnyOrder("192.0.2.100/32", "192.0.2.101/32");
        assertThat(bench.cluster().holder().keeper().kept()).isEmpty();
        assertThat(vip("db").state()).isEqualTo(VipState.HELD);
    }

    @Test
    void takesItOffWhenItHearsThatItsSessionIsOver() {
        bench.loop.advance(LONG);
        bench.log.append(new Command.ExpireSession(
                session(A, 1), bench.log.state().voters().orElseThrow().version()));
        bench.moved();
        assertThat(bench.addresses.ours()).isEmpty();
        assertThat(bench.cluster().holder().keeper().kept()).isEmpty();
    }

    @Test
    void takesItOffWhenTheLogHasItKeptNoLonger() {
        bench.loop.advance(LONG);
        bench.log.append(new Command.SetVip("db", DB));
        bench.moved();
        bench.loop.advance(MemberBench.TIMING.renewInterval());
        assertThat(bench.addresses.ours()).isEmpty();
    }

    @Test
    void takesItOffWhenItStops() {
        bench.loop.advance(LONG);
        bench.loop.run(() -> {
            var unused = bench.cluster().stop();
        });
        bench.loop.advance(Duration.ofMillis(50));
        assertThat(bench.addresses.ours()).isEmpty();
    }

    @Test
    void givesItBackWhenTheLogHasRevokedIt() {
        bench.loop.advance(LONG);
        bench.log.append(new Command.Revoke("db", new GrantNumber(2), TransitionReason.MOVED));
        bench.moved();
        assertThat(bench.addresses.ours()).isEmpty();
    }

    private VipStatus vip(String name) {
        return bench.loop.ask(() -> report.view(bench.cluster(), bench.loop.clock.nanos())).vips().stream()
                .filter(vip -> vip.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
