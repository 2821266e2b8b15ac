package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.Port;
import dev.quorumvip.agent.serving.fence.PortFilter;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The nftables tables for the field {@code ports}. A write takes time, and may fail. */
final class SimulatedPortFilter implements PortFilter {
    /** How long a write takes, including the wait for other programs' transactions. */
    Duration delay = Duration.ofMillis(20);

    /** If set, each write fails and changes nothing. */
    Optional<String> error = Optional.empty();

    private final VirtualTime time;
    private final Consumer<Runnable> process;
    private Map<InetAddress, Set<Port>> inKernel = Map.of();
    private long busyUntil;

    SimulatedPortFilter(VirtualTime time, Consumer<Runnable> process) {
        this.time = time;
        this.process = process;
    }

    boolean allows(InetAddress ip, Port port) {
        return inKernel.getOrDefault(ip, Set.of(port)).contains(port);
    }

    @Override
    public void limit(Map<InetAddress, Set<Port>> open, Consumer<Map<InetAddress, Set<Port>>> written) {
        busyUntil = Math.max(busyUntil, time.now()) + delay.toNanos();
        time.after(Duration.ofNanos(busyUntil - time.now()), () -> {
            inKernel = error.isEmpty() ? open : inKernel;
            Map<InetAddress, Set<Port>> result = inKernel;
            process.accept(() -> written.accept(result));
        });
    }

    @Override
    public Optional<String> problem() {
        return error;
    }
}
