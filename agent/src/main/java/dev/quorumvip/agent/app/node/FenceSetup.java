package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.KernelFenceMode;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.nftables.NftFence;
import dev.quorumvip.agent.linux.nftables.OtherAgents;
import dev.quorumvip.agent.linux.nftables.OwnerSocket;
import dev.quorumvip.agent.linux.nftables.RetriedFence;
import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.runtime.AgentStartException;
import dev.quorumvip.agent.serving.fence.FenceMemory;
import dev.quorumvip.agent.serving.local.Fence;
import java.io.IOException;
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
    static Fence arm(AgentConfig config, OwnerSocket copies, FenceMemory memory, MonotonicClock clock)
            throws AgentStartException {
        if (config.iface().isNone()) {
            return Fence.byAddressLifetime(config.timing(), "a witness holds no VIPs");
        }
        if (config.kernelFence() == KernelFenceMode.OFF) {
            removeLeftover(config, copies);
            return Fence.byAddressLifetime(config.timing(), "switched off by --kernel-fence off");
        }
        String table = tableOf(config);
        RetriedFence.Attempt attempt = () -> NftFence.watched(
                table,
                Optional.of(config.bindCluster().ip()),
                copies,
                memory,
                config.timing().leaseDuration(),
                clock);
        try {
            return Fence.byKernelFence(attempt.arm(), config.timing());
        } catch (IOException e) {
            if (config.kernelFence() == KernelFenceMode.REQUIRED) {
                throw new AgentStartException(
                        "the kernel fence is required (--kernel-fence), but cannot be armed: " + e.getMessage()
                                + ". The fence needs " + NftFence.NEEDS,
                        e);
            }
            LOG.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .log("cannot arm the kernel fence (nftables): this node votes, but holds no VIPs until a retry "
                            + "succeeds. The fence needs " + NftFence.NEEDS);
            return Fence.byKernelFence(RetriedFence.after(e, attempt), config.timing());
        }
    }

    private static void removeLeftover(AgentConfig config, OwnerSocket copies) {
        try {
            NftFence.removeLeftover(tableOf(config), copies);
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
