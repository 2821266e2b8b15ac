package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.serving.fence.KernelFence;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Optional;

/** A kernel fence that is never armed. */
record UnavailableFence(Optional<String> whyUnavailable) implements KernelFence {
    @Override
    public boolean isArmed() {
        return false;
    }

    @Override
    public boolean begin(long deadlineNanos) {
        return false;
    }

    @Override
    public boolean extend(long deadlineNanos) {
        return false;
    }

    @Override
    public boolean guard(Collection<InetAddress> ips) {
        return false;
    }

    @Override
    public boolean grant(Collection<InetAddress> ips) {
        return false;
    }

    @Override
    public void shut(Collection<InetAddress> ips) {}

    @Override
    public void remove(Collection<InetAddress> ips) {}
}
