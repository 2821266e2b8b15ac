package dev.quorumvip.agent.runtime;

/** Finds the original cause of an exception, which usually has the most useful message. */
public final class RootCause {
    /** Causes can form a cycle. */
    private static final int DEEPEST = 100;

    private RootCause() {}

    public static Throwable of(Throwable thrown) {
        Throwable root = thrown;
        for (int depth = 0; depth < DEEPEST && root.getCause() != null; depth++) {
            root = root.getCause();
        }
        return root;
    }
}
