package dev.quorumvip.agent.app.member;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.KernelFenceMode;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.nftables.NftFence;
import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.runtime.AgentStartException;
import dev.quorumvip.agent.serving.fence.FencePlan;
import dev.quorumvip.agent.serving.fence.KernelFence;
import dev.quorumvip.agent.serving.fence.NoKernelFence;
import dev.quorumvip.api.FenceLayer;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a VIP out of service at the end of its lease, even if the agent is dead or stopped.
 *
 * @param gates the packet filter in the kernel, which knows the lease's deadline
 * @param plan the times that the lease protocol has to keep with this fence
 * @param gap why the packet filter is not used; empty if it is
 */
public record Fence(KernelFence gates, FencePlan plan, Optional<String> gap) implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Fence.class);

    /** A fence without the packet filter. Failover takes longer, and what this machine translates is not fenced. */
    public static Fence byAddressLifetime(LeaseTiming timing, String why) {
        return new Fence(new NoKernelFence(), FencePlan.byAddressLifetime(timing), Optional.of(why));
    }

    public static Fence byKernelFence(KernelFence gates, LeaseTiming timing) {
        return new Fence(gates, FencePlan.byKernelFence(timing), Optional.empty());
    }

    /**
     * Sets up the fence that the configuration asks for. Call it only after the addresses of an earlier run were
     * removed.
     *
     * @throws AgentStartException if the kernel fence is required and cannot be armed
     */
    public static Fence arm(AgentConfig config, MonotonicClock clock) throws AgentStartException {
        if (config.iface().isNone()) {
            return byAddressLifetime(config.timing(), "a witness holds no VIPs");
        }
        if (config.kernelFence() == KernelFenceMode.OFF) {
            removeLeftover(config);
            return byAddressLifetime(config.timing(), "switched off by --kernel-fence off");
        }
        try {
            return byKernelFence(
                    NftFence.watched(
                            tableOf(config),
                            Optional.of(config.bindCluster().ip()),
                            config.timing().leaseDuration(),
                            clock),
                    config.timing());
        } catch (NetlinkException e) {
            if (config.kernelFence() == KernelFenceMode.REQUIRED) {
                throw new AgentStartException(
                        "the kernel fence is required (--kernel-fence), but cannot be armed: " + e.getMessage()
                                + ". The fence needs " + NftFence.NEEDS,
                        e);
            }
            removeLeftover(config);
            Fence fence = byAddressLifetime(config.timing(), String.valueOf(e.getMessage()));
            LOG.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .addKeyValue("promise_ms", fence.plan.promise().toMillis())
                    .log("cannot arm the kernel fence (nftables). Failover takes longer without the fence. Also, "
                            + "containers behind DNAT " + "may still answer for a VIP that this node no longer holds");
            return fence;
        }
    }

    /** Another packet filter of the same kind, which no address uses: to warm up its code. Empty if this fence has none. */
    public Optional<KernelFence> spare(AgentConfig config, MonotonicClock clock) {
        if (gap.isPresent()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    NftFence.open(tableOf(config) + "_warm_up", config.timing().leaseDuration(), clock));
        } catch (NetlinkException e) {
            LOG.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .log("cannot warm up the kernel fence: the first handover will be slower");
            return Optional.empty();
        }
    }

    private static void removeLeftover(AgentConfig config) {
        try {
            NftFence.removeLeftover(tableOf(config));
        } catch (NetlinkException e) {
            // An agent without the permission to remove the table cannot have made one, and cannot bind addresses
            // either.
            LOG.atWarn()
                    .addKeyValue("table", tableOf(config))
                    .addKeyValue("reason", e.getMessage())
                    .log("cannot check for an nftables table left by an earlier run. A leftover table would block "
                            + "this node's VIPs");
        }
    }

    /** The name of this agent's nftables tables, which stays the same after a restart. */
    public static String tableOf(AgentConfig config) {
        return OtherAgents.table(config.bindCluster());
    }

    /** The layers of the fence; the fastest comes first. */
    public List<FenceLayer> layers() {
        return List.of(
                new FenceLayer("timer", true, "the agent removes the address when the lease expires"),
                gap.map(gap -> new FenceLayer("nftables", false, gap))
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

    /** Removes the packet filter's rules, unless they still fence a VIP. */
    @Override
    public void close() {
        gates.close();
    }
}
