package dev.quorumvip.api;

import java.util.List;

/**
 * Whether the node can take over a virtual IP now, and if not, why.
 *
 * @param reasons One sentence for each obstacle. Empty if the node is ready.
 */
public record Readiness(boolean ready, List<String> reasons) {
    public Readiness {
        reasons = List.copyOf(reasons);
    }

    /** Nothing is in the way. */
    public static Readiness yes() {
        return new Readiness(true, List.of());
    }

    /** Not ready. {@code reasons} should have at least one sentence. */
    public static Readiness no(List<String> reasons) {
        return new Readiness(false, reasons);
    }
}
