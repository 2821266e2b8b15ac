package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.serving.fence.FencePlan;
import dev.quorumvip.agent.serving.fence.KernelFence;
import dev.quorumvip.agent.serving.fence.NoKernelFence;
import dev.quorumvip.api.FenceLayer;
import java.util.List;
import java.util.Optional;

/**
 * Takes a VIP out of service at the end of its lease, even if the agent is dead or stopped.
 *
 * @param gates the packet filter in the kernel, which knows the lease's deadline
 * @param plan the timing that the lease protocol must observe with this fence
 * @param gap why the packet filter is not used; empty if it is
 */
public record Fence(KernelFence gates, FencePlan plan, Optional<String> gap) implements AutoCloseable {

    /** A fence without the packet filter. Failover takes longer, and traffic that this machine NATs is not fenced. */
    public static Fence byAddressLifetime(LeaseTiming timing, String why) {
        return new Fence(new NoKernelFence(), FencePlan.byAddressLifetime(timing), Optional.of(why));
    }

    public static Fence byKernelFence(KernelFence gates, LeaseTiming timing) {
        return new Fence(gates, FencePlan.byKernelFence(timing), Optional.empty());
    }

    /** The layers of the fence; the fastest comes first. */
    public List<FenceLayer> layers() {
        return List.of(
                new FenceLayer("timer", true, "the agent removes the address when the lease expires"),
                gap.or(gates::whyUnavailable)
                        .map(why -> new FenceLayer("nftables", false, why))
                        .orElseGet(() -> new FenceLayer(
                                "nftables",
                                true,
                                "the kernel drops the address's traffic after the lease expires, "
                                        + "even if the agent is dead or stopped")),
                new FenceLayer(
                        "address-lifetime",
                        true,
                        "the kernel removes the address between "
                                + plan.lifetime().toMillis() + " and "
                                + FencePlan.offWithin(plan.lifetime()).toMillis()
                                + " ms after the last renewal, even if the agent is dead or stopped"),
                new FenceLayer("start", true, "the agent removes leftover addresses at startup"));
    }

    public boolean isArmed(String layer) {
        return layers().stream().anyMatch(each -> each.layer().equals(layer) && each.armed());
    }

    /** Removes the packet filter's rules, unless they still fence a VIP. */
    @Override
    public void close() {
        gates.close();
    }
}
