package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.serving.layer2.announcement.FrameBudget;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourPacket;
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

    /** Ports that drop the frames from VIPs, but not those from the machine itself. */
    final Set<SimulatedMachine> securedPorts = new HashSet<>();

    /** Ports at which the answers for VIPs do not arrive. */
    final Set<SimulatedMachine> deafPorts = new HashSet<>();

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
        return machines.stream()
                .anyMatch(machine ->
                        machine.kernel.serves(ip) && !deadPorts.contains(machine) && !securedPorts.contains(machine));
    }

    /** Passes every frame that an agent sends to {@code monitor}. */
    void mirrorTo(BiConsumer<SimulatedMachine, byte[]> monitor) {
        this.monitor = monitor;
    }

    void broadcast(SimulatedMachine from, byte[] frame) {
        monitor.accept(from, frame);
        if (!separate || deadPorts.contains(from)) {
            return;
        }
        NeighbourMessage message = read(frame);
        if (message instanceof NeighbourClaim) {
            claim(from, frame);
            return;
        }
        deliver(from, frame, Set.of());
        for (SimulatedMachine other : machines) {
            if (other != from && !deadPorts.contains(other) && other.kernel.serves(message.address())) {
                NeighbourPacket answer = NeighbourPacket.announcements(
                                other.kernel.link().mac(), message.address(), false)
                        .getLast();
                claim(other, answer.toBytes());
            }
        }
    }

    private static NeighbourMessage read(byte[] frame) {
        try {
            return NeighbourMessage.read(frame);
        } catch (PacketFormatException e) {
            throw new AssertionError("an agent has sent an invalid frame", e);
        }
    }

    private void claim(SimulatedMachine from, byte[] frame) {
        if (!securedPorts.contains(from)) {
            deliver(from, frame, deafPorts);
        }
    }

    private void deliver(SimulatedMachine from, byte[] frame, Set<SimulatedMachine> except) {
        time.after(
                LATENCY,
                () -> machines.forEach(to -> {
                    SimulatedLife life = to.life();
                    if (life != null && to != from && !deadPorts.contains(to) && !except.contains(to)) {
                        to.run(life, (SimulatedLife.Arrival) () -> life.frameArrived(frame));
                    }
                }));
    }
}
