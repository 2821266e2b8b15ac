package dev.quorumvip.operator.service.observe;

import dev.quorumvip.allocation.Pool;
import dev.quorumvip.crd.VirtualIPTemplate;
import java.util.List;

/**
 * A VirtualIPPool.
 *
 * @param problems what is wrong with entries of it, which are left out
 */
public record ObservedPool(Pool pool, VirtualIPTemplate template, List<String> problems) {
    public ObservedPool {
        problems = List.copyOf(problems);
    }
}
