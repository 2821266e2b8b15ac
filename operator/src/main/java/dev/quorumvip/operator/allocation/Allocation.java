package dev.quorumvip.operator.allocation;

import java.util.List;

/** What came of an {@link AllocationRequest}. */
public sealed interface Allocation {
    /** The addresses that the Service has from now on. */
    List<Address> addresses();

    /**
     * It has what it asked for.
     *
     * @param addresses in the order of its families
     * @param pool the one that the first of them is of
     */
    record Given(List<Address> addresses, String pool) implements Allocation {
        public Given {
            addresses = List.copyOf(addresses);
        }
    }

    /**
     * It has not, or not all of it.
     *
     * @param message a sentence for people
     * @param addresses what it has until then: those that it had, as far as there is nothing better for it
     * @param pool the one that the first of them was taken from; empty if there is none
     */
    record Refused(Refusal why, String message, List<Address> addresses, String pool) implements Allocation {
        public Refused {
            addresses = List.copyOf(addresses);
        }
    }
}
