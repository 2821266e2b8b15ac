package dev.quorumvip.e2e.stored;

import java.util.Locale;

/** How a stored cluster came to its end. */
enum Situation {
    /**
     * Three voters and a spare were killed while they held VIPs. After the last snapshot, the log has the changes whose effect
     * depends on the feature level. The leader's log ends with an uncommitted entry.
     */
    CRASH,

    /** One voter of {@link #CRASH} recovered the cluster alone, and was killed. */
    RECOVERED,

    /** Three agents were stopped one after the other. Under 0.3.0, that leaves the last one as the only voter. */
    SHUTDOWN,

    /** The voters of the first release's {@link #CRASH} were upgraded, and killed. The dead spare kept the feature level down. */
    HELD_BACK;

    /** The name in files and on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
