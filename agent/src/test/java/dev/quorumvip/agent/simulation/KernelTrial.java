package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.Preemption;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.serving.address.AddressFamily;
import dev.quorumvip.agent.simulation.KernelFaults.Adapter;
import dev.quorumvip.agent.simulation.KernelFaults.Mode;
import dev.quorumvip.agent.status.ClusterStatusReport;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.api.Obstacle;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Causes lasting faults of gates, address tables and frame ports in a cluster with an IPv4 and an IPv6 VIP. Both prefer the
 * machines in the order of their numbers, and preempt. After 30 s, the following must hold:
 *
 * <ul>
 *   <li>A client reaches each VIP that a machine without a fault could serve, and the VIPs no longer move.
 *   <li>A VIP has not been interrupted unless a fault concerned it.
 *   <li>After a single fault that leaves the kernel's locks alone, the cluster still survives a failure.
 *   <li>If a status says that the cluster survives N failures, and names no obstacle for a machine that would be left, a client
 *       reaches the VIP after each such set of N machines has failed.
 * </ul>
 *
 * <p>A call that hangs never returns to this class, so all steps are scheduled in advance.
 */
final class KernelTrial {
    private static final Duration SHOWS_WITHIN = Duration.ofSeconds(30);

    /** A holder whose kernel hangs keeps its lease for 30 s, and may first notice that several seconds after the fault. */
    private static final Duration AFTER_A_HANG = Duration.ofSeconds(45);

    private static final Duration CALM = Duration.ofSeconds(8);
    private static final Duration SAMPLE = Duration.ofMillis(50);
    private static final Map<AddressFamily, VipAddress> VIPS = new EnumMap<>(Map.of(
            AddressFamily.IPV4, VipAddress.parse("10.0.0.150/24"),
            AddressFamily.IPV6, VipAddress.parse("2001:db8::150/64")));

    record Fault(int machine, Adapter adapter, Mode mode, AddressFamily family) {
        /** Whether the machine may be unable to serve this family. */
        boolean harms(AddressFamily served) {
            boolean ofOneFamily = adapter == Adapter.GATES || (adapter == Adapter.ADDRESSES && mode == Mode.FAILS);
            return mode != Mode.SLOW && (!ofOneFamily || family == served);
        }

        /** Whether the machine may also lose its vote. */
        boolean stalls() {
            return adapter == Adapter.ADDRESSES && (mode == Mode.TOO_SLOW || mode == Mode.HANGS);
        }
    }

    private final int machines;
    private final List<Fault> faults;
    private final KernelSabotage sabotage;

    KernelTrial(int machines, List<Fault> faults, KernelSabotage sabotage) {
        this.machines = machines;
        this.faults = faults;
        this.sabotage = sabotage;
    }

    /** Calls that wait are nested on one stack, so only one machine gets a fault that makes them wait. */
    static KernelTrial random(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int machines = random.nextInt(4) == 0 ? 5 : 3;
        List<Fault> faults = new ArrayList<>();
        boolean waits = false;
        for (int left = random.nextInt(3); left >= 0; left--) {
            Adapter adapter = pick(random, Adapter.values());
            Mode mode = waits && adapter == Adapter.ADDRESSES ? Mode.FAILS : pick(random, Mode.values());
            waits |= adapter == Adapter.ADDRESSES && mode != Mode.FAILS;
            faults.add(new Fault(random.nextInt(3), adapter, mode, pick(random, AddressFamily.values())));
        }
        return new KernelTrial(machines, faults, KernelSabotage.NONE);
    }

    private static <E> E pick(SplittableRandom random, E[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Returns how many sets of failures were tried. */
    int run() {
        Set<List<Integer>> promised = new Play(List.of()).run();
        promised.forEach(victims -> new Play(victims).run());
        return promised.size();
    }

    /** Leads to the same state each time, until the victims fail. */
    private final class Play {
        private final CalmCluster cluster = new CalmCluster(machines, FailoverProfile.BALANCED, Optional::of);
        private final List<Integer> victims;
        private final Set<String> violations = new LinkedHashSet<>();
        private final Set<List<Integer>> promised = new LinkedHashSet<>();

        /** The machine that last announced each VIP. Clients send to it. */
        private final Map<AddressFamily, SimulatedMachine> announced = new EnumMap<>(AddressFamily.class);

        private List<View> views = List.of();
        private boolean sampling = true;
        private long grants;

        Play(List<Integer> victims) {
            this.victims = victims;
        }

        /** Returns the sets of failures that the status promises to survive. */
        Set<List<Integer>> run() {
            form();
            VirtualTime time = cluster.world.time;
            Duration shown = faults.stream().anyMatch(fault -> fault.mode == Mode.HANGS && fault.stalls())
                    ? AFTER_A_HANG
                    : SHOWS_WITHIN;
            Duration end = shown.plus(CALM);
            time.every(SAMPLE, this::sample);
            time.after(shown, this::lookAndKill);
            time.after(end, this::judge);
            faults.forEach(fault ->
                    cluster.machine(fault.machine).kernel.faults.cause(fault.adapter, fault.mode, fault.family));
            time.pass(end.plus(SAMPLE));
            if (!violations.isEmpty()) {
                throw new UntrueStatusError(
                        machines + " machines, " + faults + ": " + violations + "\n" + cluster.story());
            }
            return promised;
        }

        private void form() {
            cluster.world.machines().forEach(machine -> machine.kernel.faults.sabotage = sabotage);
            cluster.world.machines().forEach(machine -> machine.kernel.hasMac = true);
            // A stuck queue on the cluster's own interface would cut the machine off, which other trials cover.
            if (faults.stream().anyMatch(fault -> fault.adapter == Adapter.FRAMES && fault.mode != Mode.FAILS)) {
                cluster.world.segment.separate();
            }
            cluster.world.segment.mirrorTo((from, frame) -> VIPS.forEach((family, vip) -> {
                if (from.kernel.serves(vip.ip())) {
                    announced.put(family, from);
                }
            }));
            cluster.form(machines);
            TreeMap<String, Integer> priorities = new TreeMap<>();
            IntStream.range(0, machines).forEach(number -> priorities.put(cluster.name(number), 200 - number));
            VIPS.forEach((family, vip) -> cluster.world.raft.append(List.of(new Command.SetVip(
                    name(family),
                    VipDefinition.of(vip).placed(new TreeMap<>(), priorities, new Preemption.Always())))));
            cluster.world.time.pass(CALM);
        }

        private void sample() {
            for (AddressFamily family : VIPS.keySet()) {
                if (servers(family).size() > 1) {
                    violations.add("two machines serve " + name(family));
                }
                boolean concerned = faults.stream().anyMatch(fault -> fault.machine == 0 && fault.harms(family));
                if (sampling && !concerned && !servers(family).contains(cluster.machine(0))) {
                    violations.add(name(family) + " was interrupted by a fault that does not concern it");
                }
            }
        }

        private void lookAndKill() {
            sampling = victims.isEmpty();
            grants = cluster.world.grants();
            views = IntStream.range(0, machines)
                    .filter(number -> faults.stream().noneMatch(fault -> fault.machine == number && fault.stalls()))
                    .mapToObj(cluster::machine)
                    .flatMap(machine -> view(machine).stream())
                    .toList();
            for (int set = 1; set < 1 << machines; set++) {
                List<Integer> failed =
                        BitSet.valueOf(new long[] {set}).stream().boxed().toList();
                if (VIPS.keySet().stream().anyMatch(family -> isPromised(family, failed))) {
                    promised.add(failed);
                }
            }
            if (promised.isEmpty() && faults.size() == 1 && !faults.getFirst().stalls()) {
                violations.add("one fault costs the cluster a vote");
            }
            victims.forEach(victim -> cluster.machine(victim).kill());
        }

        private Optional<View> view(SimulatedMachine machine) {
            return Optional.ofNullable(machine.life()).flatMap(life -> {
                ClusterStatusReport report = life.report(life.replica());
                return life.member().filter(report::canAnswer).map(member -> report.view(member, machine.clock()));
            });
        }

        private boolean isPromised(AddressFamily family, List<Integer> failed) {
            return views.stream().anyMatch(view -> {
                Map<String, Set<Obstacle>> obstacles = view.vips().stream()
                        .filter(vip -> vip.name().equals(name(family)))
                        .findFirst()
                        .orElseThrow()
                        .obstaclesByNode();
                return view.failureTolerance() != null
                        && view.failureTolerance().failures() == failed.size()
                        && IntStream.range(0, machines)
                                .anyMatch(left -> !failed.contains(left) && !obstacles.containsKey(cluster.name(left)));
            });
        }

        private void judge() {
            for (AddressFamily family : VIPS.keySet()) {
                if (servers(family).stream().anyMatch(server -> server.equals(announced.get(family)))) {
                    continue;
                }
                if (!victims.isEmpty() && isPromised(family, victims)) {
                    violations.add(name(family) + ": the failure of the machines " + victims + " is not survived");
                } else if (victims.isEmpty() && couldBeServed(family)) {
                    violations.add(name(family) + " is not served, although a machine could serve it");
                }
            }
            if (victims.isEmpty() && cluster.world.grants() != grants) {
                violations.add("VIPs keep moving");
            }
            // This ends the calls that hang.
            sampling = false;
            cluster.world.machines().forEach(SimulatedMachine::kill);
        }

        private boolean couldBeServed(AddressFamily family) {
            return IntStream.range(0, machines)
                    .anyMatch(number ->
                            faults.stream().noneMatch(fault -> fault.machine == number && fault.harms(family)));
        }

        private List<SimulatedMachine> servers(AddressFamily family) {
            InetAddress ip = Objects.requireNonNull(VIPS.get(family)).ip();
            return cluster.world.machines().stream()
                    .filter(machine -> machine.kernel.serves(ip))
                    .toList();
        }
    }

    private static String name(AddressFamily family) {
        return family == AddressFamily.IPV4 ? "four" : "six";
    }
}
