package dev.quorumvip.agent.model.cluster;

/**
 * The number of one assignment: unique in the cluster's whole life and growing in log order, also across recoveries.
 *
 * @param value 1 or more
 */
public record GrantNumber(long value) implements Comparable<GrantNumber> {
    /** Routers see only a grant's remainder modulo this, in a route's metric. FRR reads the bits above the low 24 as a distance. */
    public static final long ROUTE_METRICS = 15_000_000;

    public GrantNumber {
        if (value < 1) {
            throw new IllegalArgumentException("grant number " + value + " is below 1");
        }
    }

    @Override
    public int compareTo(GrantNumber other) {
        return Long.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Long.toString(value);
    }
}
