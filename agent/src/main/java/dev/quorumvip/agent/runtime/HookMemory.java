package dev.quorumvip.agent.runtime;

import dev.quorumvip.agent.model.cluster.VipAddress;
import java.util.List;
import java.util.Optional;

/**
 * Stores the values that the {@code BACKUP} call at the next start needs to undo earlier work. The cluster may be unreachable
 * then, or the virtual IP deleted. Thread-safe.
 */
public interface HookMemory {
    record Values(int priority, List<VipAddress> addresses) {}

    Optional<Values> recall(String vip);

    /** Stores the values durably, if they have changed. A failure is only logged. */
    void remember(String vip, int priority, List<VipAddress> addresses);
}
