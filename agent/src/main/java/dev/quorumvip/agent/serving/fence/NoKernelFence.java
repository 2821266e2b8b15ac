package dev.quorumvip.agent.serving.fence;

import java.net.InetAddress;
import java.util.Collection;

/**
 * Replaces a {@link KernelFence} that is not available. All gates are always open, and the lifetime of addresses is the
 * fence.
 */
public final class NoKernelFence implements KernelFence {
    @Override
    public boolean begin(long deadlineNanos) {
        return true;
    }

    @Override
    public boolean extend(long deadlineNanos) {
        return true;
    }

    @Override
    public boolean guard(Collection<InetAddress> ips) {
        return true;
    }

    @Override
    public boolean grant(Collection<InetAddress> ips) {
        return true;
    }

    @Override
    public void shut(Collection<InetAddress> ips) {}

    @Override
    public void remove(Collection<InetAddress> ips) {}
}
