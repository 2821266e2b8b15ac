package dev.quorumvip.agent.serving.address;

/**
 * An interface with its latest state. Keep a reference to this object instead of a {@link Link}, whose MAC address and name may
 * become stale.
 */
public final class LiveLink {
    private volatile Link now;

    public LiveLink(Link now) {
        this.now = now;
    }

    /** The current state. A removed interface is down. */
    public Link now() {
        return now;
    }

    /** Records a change that the kernel has reported. */
    public void is(Link changed) {
        now = changed;
    }
}
