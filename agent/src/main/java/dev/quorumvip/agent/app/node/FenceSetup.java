package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.KernelFenceMode;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.nftables.NftFence;
import dev.quorumvip.agent.linux.nftables.OtherAgents;
import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.runtime.AgentStartException;
import dev.quorumvip.agent.serving.fence.KernelFence;
import dev.quorumvip.agent.serving.local.Fence;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Arms the configured fence. */
final class FenceSetup {
    private static final Logger LOG = LoggerFactory.getLogger(FenceSetup.class);

    private FenceSetup() {}

    /**
     * Sets up the configured fence. Call only after the addresses of a previous run have been removed.
     *
     * @throws AgentStartException if the kernel fence is required and cannot be armed
     */
    static Fence arm(AgentConfig config, MonotonicClock clock) throws AgentStartException {
        if (config.iface().isNone()) {
            return Fence.byAddressLifetime(config.timing(), "a witness holds no VIPs");
        }
        if (config.kernelFence() == KernelFenceMode.OFF) {
            removeLeftover(config);
            return Fence.byAddressLifetime(config.timing(), "switched off by --kernel-fence off");
        }
        try {
            return Fence.byKernelFence(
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
            Fence fence = Fence.byAddressLifetime(config.timing(), String.valueOf(e.getMessage()));
            LOG.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .addKeyValue("promise_ms", fence.plan().promise().toMillis())
                    .log("cannot arm the kernel fence (nftables). Failover takes longer without the fence. Also, "
                            + "containers behind DNAT may still answer for a VIP that this node no longer holds");
            return fence;
        }
    }

    /** Opens a second, unused kernel fence for warming up the code. Empty if {@code fence} has no kernel fence. */
    static Optional<KernelFence> spare(Fence fence, AgentConfig config, MonotonicClock clock) {
        if (fence.gap().isPresent()) {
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
            // An agent without the permission to remove the table cannot have created one, and cannot bind addresses
            // either.
            LOG.atWarn()
                    .addKeyValue("table", tableOf(config))
                    .addKeyValue("reason", e.getMessage())
                    .log("cannot check for an nftables table left by an earlier run. A leftover table would block "
                            + "this node's VIPs");
        }
    }

    /** The name of this agent's nftables tables, which stays the same after a restart. */
    static String tableOf(AgentConfig config) {
        return OtherAgents.table(config.bindCluster());
    }
}
