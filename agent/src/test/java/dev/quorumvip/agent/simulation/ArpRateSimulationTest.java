package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.testkit.NoLogging;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the frames on each member's port, as a switch that inspects ARP does. */
@ExtendWith(NoLogging.class)
class ArpRateSimulationTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** The kernel also answers two observers a second, which the mirror does not show. */
    private static final int KERNEL_REPLIES = 2;

    private final CalmCluster cluster = new CalmCluster(3, FailoverProfile.BALANCED, Optional::of);
    private final Map<SimulatedMachine, Deque<Long>> lastSecond = new HashMap<>();
    private int peak;

    @ParameterizedTest(name = "{0} VIPs")
    @ValueSource(ints = {1, 30, 100})
    void anIdleClusterCausesAtMostEightFramesASecondOnAPort(int vips) {
        serve(vips);
        cluster.world.time.pass(MINUTE);

        cluster.world.segment.mirrorTo(this::count);
        cluster.world.time.pass(MINUTE);

        assertThat(peak).isBetween(1, 8 - KERNEL_REPLIES);
    }

    @ParameterizedTest(name = "arp-rate-limit: {0}")
    @ValueSource(ints = {8, 12})
    void theLimitAlsoHoldsAtTheStartAndInAFailover(int limit) {
        cluster.world.segment.rateLimit = limit;
        cluster.world.segment.mirrorTo(this::count);
        List<VipAddress> addresses = serve(30);

        cluster.machine(cluster.holder()).kill();
        cluster.world.time.pass(MINUTE);

        assertThat(addresses).allMatch(address -> cluster.world.segment.clientReaches(address.ip()));
        assertThat(peak).isBetween(1, limit - KERNEL_REPLIES);
    }

    private List<VipAddress> serve(int vips) {
        cluster.world.segment.separate();
        cluster.form(3);
        List<VipAddress> addresses = IntStream.range(0, vips)
                .mapToObj(number -> VipAddress.parse("10.0.0." + (100 + number) + "/24"))
                .toList();
        for (int number = 0; number < vips; number++) {
            cluster.world.raft.append(
                    List.of(new Command.SetVip("many-" + number, VipDefinition.of(addresses.get(number)))));
        }
        cluster.world.time.pass(MINUTE);
        assertThat(addresses).allMatch(address -> cluster.world.segment.clientReaches(address.ip()));
        return addresses;
    }

    private void count(SimulatedMachine from, byte[] frame) {
        long now = cluster.world.time.now();
        Deque<Long> times = lastSecond.computeIfAbsent(from, any -> new ArrayDeque<>());
        times.removeIf(time -> now - time >= Duration.ofSeconds(1).toNanos());
        times.add(now);
        peak = Math.max(peak, times.size());
    }
}
