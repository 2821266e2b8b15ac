package dev.quorumvip.agent.storage;

/** The numbers of this node's sessions. They grow, and none is used twice, even after crashes. */
public final class SessionSequence {
    private final DurableRecord<StoredCounter> record;

    SessionSequence(DurableRecord<StoredCounter> record) {
        this.record = record;
    }

    /** The last number; 0 if there was none yet. */
    public long last() {
        return record.value().orElseThrow().count();
    }

    /**
     * Returns the next number, after it was written to disk. If the write fails, the same number may be returned later,
     * because it was never used.
     */
    public synchronized long next() {
        long next = Math.addExact(last(), 1);
        record.write(new StoredCounter(next));
        return next;
    }
}
