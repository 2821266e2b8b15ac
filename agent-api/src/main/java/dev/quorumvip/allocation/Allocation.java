package dev.quorumvip.allocation;

import java.util.List;

/** The result of an {@link AllocationRequest}. */
public sealed interface Allocation {
    /** The addresses that the Service has from now on, in the order of its families. */
    List<Address> addresses();

    /** The pools of these addresses in the same order, each once. The first pool's template applies. */
    List<String> pools();

    /** The Service has what it requested. */
    record Given(List<Address> addresses, List<String> pools) implements Allocation {
        public Given {
            addresses = List.copyOf(addresses);
            pools = List.copyOf(pools);
        }
    }

    /**
     * The request cannot be met, or not completely. The Service keeps the addresses for which there is no replacement.
     *
     * @param message a sentence for users
     */
    record Refused(Refusal why, String message, List<Address> addresses, List<String> pools) implements Allocation {
        public Refused {
            addresses = List.copyOf(addresses);
            pools = List.copyOf(pools);
        }
    }
}
