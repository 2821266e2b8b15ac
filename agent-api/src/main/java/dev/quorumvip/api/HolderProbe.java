package dev.quorumvip.api;

import org.jspecify.annotations.Nullable;

/**
 * Body of {@code GET /holder/NAME}: 200 on the node that holds the virtual IP, 503 on all others.
 *
 * @param holder whether this node holds it now
 * @param grant the fencing token, as in {@link HolderStatus}; null unless this node holds it
 */
public record HolderProbe(boolean holder, @Nullable Long grant) {
    public static final HolderProbe NO = new HolderProbe(false, null);
}
