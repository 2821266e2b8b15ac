package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.check.CheckTiming;
import dev.quorumvip.agent.model.check.TcpCheck;
import dev.quorumvip.agent.model.finding.DiskState;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.quorum.reach.PortWatch;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.api.BlockedPort;
import dev.quorumvip.api.Obstacle;
import dev.quorumvip.api.VipState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Causes lasting faults in a cluster of three to five machines, and then checks what the status of each voter claims.
 *
 * <ul>
 *   <li>If the VIP is {@code HELD}, a client reaches it, or a finding says that this is in doubt.
 *   <li>If the cluster survives N failures, a client reaches the VIP after each set of N machines has failed. The number does not
 *       count obstacles of single VIPs, so the VIP may be lost if the status names one for each remaining machine.
 * </ul>
 */
final class StatusTrial {
    private static final String VIP = VipWishes.name(0);
    private static final Duration FOR_EVER = Duration.ofDays(1);
    private static final Duration BETWEEN_FAULTS = Duration.ofSeconds(7);

    /** With the time after the last fault, the 30 s within which a fault must show. */
    private static final Duration LASTED = Duration.ofSeconds(23);

    private static final Set<String> DOUBTS = Set.of("VIP_STAYS", "VIP_REACH_UNKNOWN");

    enum Kind {
        DEAD_SWITCH_PORT,
        CUT_LINK,
        ONE_WAY_LINK,
        TCP_FIREWALL,
        CRASH,
        RESTART,
        DRAIN,
        FULL_DISK,
        HUNG_DISK,
        SLOW_DISK,
        DISTANCE,
        FAILING_CHECK
    }

    /** @param other the other end, if the fault is of a link */
    record Fault(Kind kind, int machine, int other) {}

    private final StatusSabotage sabotage;
    private final int machines;
    private final int preferred;
    private final List<Fault> faults;

    /** @param preferred the machine with the highest priority */
    StatusTrial(int machines, int preferred, List<Fault> faults, StatusSabotage sabotage) {
        this.machines = machines;
        this.preferred = preferred;
        this.faults = faults;
        this.sabotage = sabotage;
    }

    static StatusTrial random(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int machines = 3 + Math.max(0, random.nextInt(4) - 1);
        int preferred = random.nextInt(machines);
        List<Fault> faults = new ArrayList<>();
        for (int left = random.nextInt(3); left >= 0; left--) {
            Kind kind = random.nextInt(4) == 0
                    ? Kind.DEAD_SWITCH_PORT
                    : Kind.values()[random.nextInt(Kind.values().length)];
            int machine = random.nextInt(machines);
            faults.add(new Fault(kind, machine, (machine + 1 + random.nextInt(machines - 1)) % machines));
        }
        return new StatusTrial(machines, preferred, faults, StatusSabotage.NONE);
    }

    /** Returns how many sets of failures were tried. */
    int run() {
        CalmCluster cluster = play();
        List<View> views = cluster.views();
        checkHeld(cluster);
        int tried = 0;
        int most = views.stream().mapToInt(StatusTrial::survived).max().orElse(0);
        for (int set = 1; set < 1 << machines; set++) {
            List<Integer> victims =
                    BitSet.valueOf(new long[] {set}).stream().boxed().toList();
            if (victims.size() == most
                    && victims.stream()
                            .allMatch(victim -> cluster.machine(victim).runs())
                    && views.stream().anyMatch(view -> promises(view, victims, cluster))) {
                tryFailures(victims);
                tried++;
            }
        }
        return tried;
    }

    /** Leads to the same state each time. */
    private CalmCluster play() {
        CalmCluster cluster = new CalmCluster(machines, FailoverProfile.BALANCED, Optional::of);
        cluster.world.network.filter(message -> Optional.of(sabotage.apply(message, cluster)));
        cluster.world.segment.separate();
        cluster.form(machines);
        cluster.prefer(preferred, List.of(new TcpCheck("port", "127.0.0.1", 1, CheckTiming.DEFAULT)));
        cluster.world.time.pass(BETWEEN_FAULTS);
        for (Fault fault : faults) {
            cause(fault, cluster);
            cluster.world.time.pass(BETWEEN_FAULTS);
        }
        cluster.world.time.pass(LASTED);
        return cluster;
    }

    static void cause(Fault fault, CalmCluster cluster) {
        SimulatedNetwork network = cluster.world.network;
        SimulatedMachine machine = cluster.machine(fault.machine);
        SimulatedMachine other = cluster.machine(fault.other);
        switch (fault.kind) {
            case DEAD_SWITCH_PORT -> cluster.world.segment.failPort(machine);
            case CUT_LINK -> {
                network.cut(machine, other, FOR_EVER);
                network.cut(other, machine, FOR_EVER);
            }
            case ONE_WAY_LINK -> network.cut(machine, other, FOR_EVER);
            case TCP_FIREWALL -> {
                network.firewall(machine, other, PortWatch.Protocol.TCP);
                network.firewall(other, machine, PortWatch.Protocol.TCP);
            }
            case CRASH -> machine.kill();
            case RESTART -> {
                machine.kill();
                cluster.world.restart(machine);
            }
            case DRAIN -> cluster.drain(fault.machine);
            case FULL_DISK -> machine.medium.fail(DiskState.FULL);
            case HUNG_DISK -> machine.medium.fail(DiskState.HUNG);
            case SLOW_DISK -> machine.medium.sync = Duration.ofSeconds(1);
            case DISTANCE -> network.moveAway(machine, Duration.ofMillis(300));
            case FAILING_CHECK -> machine.application(VIP, false);
        }
    }

    /** A status may lag for a moment, as when leaders take turns behind a cut link. */
    private void checkHeld(CalmCluster cluster) {
        for (int look = 0; look < 30; look++) {
            if (cluster.clientReaches() || cluster.views().stream().noneMatch(StatusTrial::isHeldWithoutDoubt)) {
                return;
            }
            cluster.world.time.pass(Duration.ofMillis(100));
        }
        throw untrue("the VIP is HELD without a finding, and no client reaches it", cluster);
    }

    private static boolean isHeldWithoutDoubt(View view) {
        return view.vips().getFirst().state() == VipState.HELD
                && CalmCluster.findings(view).stream().noneMatch(DOUBTS::contains);
    }

    private static int survived(View view) {
        return view.failureTolerance() == null ? 0 : view.failureTolerance().failures();
    }

    private static boolean promises(View view, List<Integer> victims, CalmCluster cluster) {
        Map<String, Set<Obstacle>> obstacles = view.vips().getFirst().obstaclesByNode();
        Set<String> doubted = new HashSet<>(obstacles.keySet());
        victims.forEach(victim -> doubted.add(cluster.name(victim)));
        Objects.requireNonNullElse(view.blockedPorts(), List.<BlockedPort>of())
                .forEach(port -> doubted.addAll(List.of(port.from(), port.to())));
        boolean ofMembersOnly = obstacles.values().stream()
                .allMatch(
                        each -> EnumSet.of(Obstacle.NOT_LIVE, Obstacle.DRAINED).containsAll(each));
        return survived(view) >= victims.size()
                && (ofMembersOnly || view.members().stream().anyMatch(member -> !doubted.contains(member.name())));
    }

    private void tryFailures(List<Integer> victims) {
        CalmCluster cluster = play();
        victims.forEach(victim -> cluster.machine(victim).kill());
        cluster.world.time.pass(BETWEEN_FAULTS);
        if (!cluster.await(cluster::clientReaches)) {
            throw untrue("the failure of the machines " + victims + " is not survived", cluster);
        }
        checkHeld(cluster);
    }

    private UntrueStatusError untrue(String what, CalmCluster cluster) {
        return new UntrueStatusError(
                machines + " machines, " + preferred + " preferred, " + faults + ": " + what + "\n" + cluster.story());
    }
}
