package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.model.finding.FenceFault;
import dev.quorumvip.agent.serving.address.AddressFamily;
import dev.quorumvip.agent.serving.fence.KernelFence.Failure;
import dev.quorumvip.agent.status.catalogue.FenceText;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records which of the fence's tables ignore commands, and logs each change once. Any thread may read it. */
final class FamilyFailures {
    private static final Logger LOG = LoggerFactory.getLogger(FamilyFailures.class);

    private final Map<PacketFamily, Failure> failures = new ConcurrentHashMap<>();

    boolean isEmpty() {
        return failures.isEmpty();
    }

    boolean has(PacketFamily family) {
        return failures.containsKey(family);
    }

    Optional<Failure> of(AddressFamily addresses) {
        for (PacketFamily family : PacketFamily.of(addresses)) {
            Failure failure = failures.get(family);
            if (failure != null) {
                return Optional.of(failure);
            }
        }
        return Optional.empty();
    }

    /** Records a failure, or updates its cause. */
    void failed(PacketFamily family, FenceFault cause, long now) {
        Optional<Failure> before = of(family.addresses());
        failures.put(family, new Failure(cause, before.map(Failure::sinceNanos).orElse(now)));
        if (before.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("family", family.addresses())
                    .addKeyValue("reason", FenceText.cause(cause))
                    .log("the kernel fence ignores the agent's commands for this address family");
        }
    }

    void recovered(AddressFamily addresses) {
        failures.keySet().removeAll(PacketFamily.of(addresses));
        LOG.atInfo().addKeyValue("family", addresses).log("the kernel fence works again for this address family");
    }
}
