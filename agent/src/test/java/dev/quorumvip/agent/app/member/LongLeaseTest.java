package dev.quorumvip.agent.app.member;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.QuorumLossPolicy;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.serving.address.SimulatedAddressTable;
import dev.quorumvip.agent.serving.fence.FencePlan;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A lease may be as long as the lifetime of an address, whose last extension is older than the last renewal. */
class LongLeaseTest {
    private static final VipDefinition VIP = VipDefinition.of(VipAddress.parse("192.0.2.100/24"));
    private static final Duration STEP = Duration.ofMillis(10);

    @ParameterizedTest(name = "{0} ms, kernel fence: {1}")
    @CsvSource({"900, true", "900, false", "1000, true", "1000, false", "2000, true", "2000, false", "5000, true"})
    void aKeptVipNeverLeavesTheInterface(long leaseMillis, boolean kernelFence) {
        LeaseTiming timing = timing(leaseMillis);
        for (int rounds = 0; rounds < 12; rounds++) {
            try (MemberBench bench = holding(VIP.withOnQuorumLoss(QuorumLossPolicy.KEEP), timing, kernelFence)) {
                bench.confirmedFor(Duration.ofMillis(100L * rounds));
                assertThat(staysFor(bench, timing.leaseDuration().multipliedBy(3)))
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"900", "1000", "2000", "5000"})
    void withTheKernelFenceAnyVipStaysUntilTheLeaseEnds(long leaseMillis) {
        LeaseTiming timing = timing(leaseMillis);
        for (int rounds = 0; rounds < 12; rounds++) {
            try (MemberBench bench = holding(VIP, timing, true)) {
                bench.confirmedFor(Duration.ofMillis(100L * rounds));
                assertThat(staysFor(bench, timing.leaseDuration().minusMillis(20)))
                        .isTrue();
                assertThat(staysFor(bench, Duration.ofMillis(40))).isFalse();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"900", "2000"})
    void withoutItNoOtherVipIsExtendedAfterTheWindow(long leaseMillis) {
        LeaseTiming timing = timing(leaseMillis);
        try (MemberBench bench = holding(VIP, timing, false)) {
            SimulatedAddressTable addresses = bench.addresses;
            bench.loop.advance(FencePlan.byAddressLifetime(timing).setWindow());
            addresses.takeDone();
            bench.loop.advance(timing.leaseDuration());
            assertThat(addresses.takeDone()).noneMatch(call -> call.startsWith("extend"));
            assertThat(addresses.ours()).isEmpty();
        }
    }

    private static LeaseTiming timing(long leaseMillis) {
        return new LeaseTiming(Duration.ofMillis(leaseMillis), Duration.ofMillis(leaseMillis / 5));
    }

    private static MemberBench holding(VipDefinition vip, LeaseTiming timing, boolean kernelFence) {
        MemberBench bench = new MemberBench(timing, kernelFence);
        bench.log.append(new Command.SetVip("web", vip));
        bench.start();
        bench.confirm();
        bench.log.append(new Command.Assign("web", session(A, 1), TransitionReason.FIRST_ASSIGNMENT, 0));
        bench.moved();
        bench.confirmedFor(timing.leaseDuration());
        assertThat(bench.addresses.ours()).hasSize(1);
        return bench;
    }

    private static boolean staysFor(MemberBench bench, Duration span) {
        for (long i = 0; i < span.dividedBy(STEP); i++) {
            bench.loop.advance(STEP);
            if (bench.addresses.ours().isEmpty()) {
                return false;
            }
        }
        return true;
    }
}
