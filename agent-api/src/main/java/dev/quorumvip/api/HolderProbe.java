package dev.quorumvip.api;

import org.jspecify.annotations.Nullable;

/**
 * Whether this node holds a virtual IP now.
 *
 * @param holder True with the status 200, and false with 503.
 * @param grant The fencing token. Null unless this node holds the virtual IP.
 */
public record HolderProbe(
        boolean holder, @Nullable @Schema(min = 1) Long grant) {
    public static final HolderProbe NO = new HolderProbe(false, null);
}
