package dev.quorumvip.agent.serving.address;

/**
 * An interface with its newest state. Keep this object for longer use instead of a {@link Link}, whose MAC address
 * and name may be outdated.
 */
public final class LiveLink {
    private volatile Link now;

    public LiveLink(Link now) {
        this.now = now;
    }

    /** Its present state. An interface that was removed is down. */
    public Link now() {
        return now;
    }

    /** The kernel has reported a change. */
    public void is(Link changed) {
        now = changed;
    }
}
