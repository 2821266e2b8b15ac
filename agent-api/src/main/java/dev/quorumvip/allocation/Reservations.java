package dev.quorumvip.allocation;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The addresses that are not free, although no VirtualIP may have them.
 *
 * @param machines the addresses of nodes and other machines, each with its owner as shown to users
 * @param shown the addresses in the status of Services, each with its owner. For a Service of ours, that is {@link
 *     AllocationPlanner#owner}
 * @param externalIps the {@code spec.externalIPs} of Services. Any user can write that field, so these addresses are only left
 *     out of automatic assignment
 * @param subnets the subnets of the nodes; empty while they are unknown. May call the agents
 */
public record Reservations(
        Map<Address, String> machines,
        Map<Address, String> shown,
        Set<Address> externalIps,
        Supplier<List<AddressRange>> subnets) {
    public Reservations {
        machines = Map.copyOf(machines);
        shown = Map.copyOf(shown);
    }
}
