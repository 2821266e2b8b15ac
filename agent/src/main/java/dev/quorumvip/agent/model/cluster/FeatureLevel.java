package dev.quorumvip.agent.model.cluster;

/**
 * What the agents of a cluster can read, as one number: in the log, in snapshots and in datagrams. The cluster's level
 * is in the log and only rises. Nothing that needs a higher level is written before. Release 0.N.0 has level N.
 *
 * <p><b>To add a field or a command that the previous release cannot read</b>: if {@link #NEWEST} is the level of a release
 * that is out, add a level. A new field of a virtual IP gets a line in {@code VipDefinition.laterFields()}. For anything else,
 * the command's {@code neededLevel()} returns the level. All checks follow from these two. A new field must be omitted when it
 * is unused ({@code @LeftOutWhenEmpty}), so that the previous release can read everything that does not use it.
 *
 * @param value 1 or more
 */
public record FeatureLevel(int value) implements Comparable<FeatureLevel> {
    /** The level of a log that has never been raised. */
    public static final FeatureLevel FIRST = new FeatureLevel(1);

    /** Every agent behaves as at this level or a higher one. Lower levels occur only in stored data. */
    public static final FeatureLevel BASE = new FeatureLevel(5);

    public static final FeatureLevel SIXTH = new FeatureLevel(6);

    /** The highest level that this program can read. New clusters start at it. */
    public static final FeatureLevel NEWEST = SIXTH;

    public FeatureLevel {
        if (value < 1) {
            throw new IllegalArgumentException("feature level " + value + " is below 1");
        }
    }

    /** Whether who can read this level can read {@code other}. */
    public boolean covers(FeatureLevel other) {
        return value >= other.value;
    }

    @Override
    public int compareTo(FeatureLevel other) {
        return Integer.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Integer.toString(value);
    }
}
