package dev.quorumvip.operator.leadership;

/** What a replica does while it leads. */
public interface Term extends AutoCloseable {
    /** Begins; returns soon. */
    void start();

    /** Whether all that it began still runs. */
    boolean live();

    /** Ends because this replica stops, and not because another one leads. */
    default void shutDown() {
        close();
    }

    /** Ends, and lets go of everything. */
    @Override
    void close();
}
