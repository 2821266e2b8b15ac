package dev.quorumvip.allocation;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The addresses of a VirtualIP, whoever made it.
 *
 * @param vip its name
 * @param wanted those of its spec
 * @param told those that the agents know it to have; it has them until they are told others
 * @param pools the pool from which each wanted address was assigned, where that is recorded
 * @param standing what the agents said of its spec
 * @param since when it was made
 */
public record Claim(
        String vip,
        List<Address> wanted,
        List<Address> told,
        Map<Address, String> pools,
        Standing standing,
        Instant since) {

    /** What the agents said of a spec. It is known also while they are out of sight, and nobody knows what they were told. */
    public enum Standing {
        ACCEPTED,
        /** Nothing yet. */
        OPEN,
        REFUSED
    }

    /** Whose an address is that several want: one that was refused may have been refused because of just that. */
    static final Comparator<Claim> BY_RIGHT =
            Comparator.comparing(Claim::standing).thenComparing(Claim::since).thenComparing(Claim::vip);

    public Claim {
        wanted = List.copyOf(wanted);
        told = List.copyOf(told);
        pools = Map.copyOf(pools);
    }

    /** The same but for these addresses. */
    public Claim without(Set<Address> others) {
        return new Claim(
                vip,
                wanted.stream().filter(address -> !others.contains(address)).toList(),
                told.stream().filter(address -> !others.contains(address)).toList(),
                pools,
                standing,
                since);
    }

    /** The pool from which an address was assigned; empty if that is not recorded. */
    public String pool(Address address) {
        return pools.getOrDefault(address, "");
    }

    /** Whether the VirtualIP has the address in its spec, or still has it in the agents. */
    public boolean has(Address address) {
        return wanted.contains(address) || told.contains(address);
    }
}
