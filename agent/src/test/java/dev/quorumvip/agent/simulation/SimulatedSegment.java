package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.serving.layer2.announcement.FrameBudget;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The switch between the VIPs' interfaces and their clients. It carries frames only once it is {@linkplain #separate separate}
 * from the network of the cluster ports.
 */
final class SimulatedSegment {
    private static final Duration LATENCY = Duration.ofMillis(1);

    private final List<SimulatedMachine> machines;
    private final VirtualTime time;
    private final Set<SimulatedMachine> deadPorts = new HashSet<>();
    private boolean separate;
    private BiConsumer<SimulatedMachine, byte[]> monitor = (from, frame) -> {};

    /** The {@code arp-rate-limit} of agents that start from now on. */
    int rateLimit = FrameBudget.NO_LIMIT;

    SimulatedSegment(List<SimulatedMachine> machines, VirtualTime time) {
        this.machines = machines;
        this.time = time;
    }

    /** Puts the cluster addresses on another interface than the VIPs. Call it before the agents start. */
    void separate() {
        separate = true;
    }

    boolean isSeparate() {
        return separate;
    }

    /** The machine's switch port keeps its carrier, and forwards nothing. */
    void failPort(SimulatedMachine machine) {
        deadPorts.add(machine);
    }

    void repairPorts() {
        deadPorts.clear();
    }

    boolean clientReaches(InetAddress ip) {
        return machines.stream().anyMatch(machine -> machine.kernel.serves(ip) && !deadPorts.contains(machine));
    }

    /** Passes every frame that an agent sends to {@code monitor}. */
    void mirrorTo(BiConsumer<SimulatedMachine, byte[]> monitor) {
        this.monitor = monitor;
    }

    void broadcast(SimulatedMachine from, byte[] frame) {
        monitor.accept(from, frame);
        if (separate && !deadPorts.contains(from)) {
            time.after(
                    LATENCY,
                    () -> machines.forEach(to -> {
                        SimulatedLife life = to.life();
                        if (life != null && to != from && !deadPorts.contains(to)) {
                            to.run(life, (SimulatedLife.Arrival) () -> life.frameArrived(frame));
                        }
                    }));
        }
    }
}
