package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * dqlite-vip's virtual IP: the one named default.
 *
 * @param vip An address with its prefix length. Empty if the virtual IP is not set.
 */
public record DqliteVip(@JsonProperty(required = true) String vip) {
    /** The name under {@code /v1/vips} of the one virtual IP that dqlite-vip knows. */
    public static final String NAME = "default";

    /** No virtual IP is set. */
    public static final DqliteVip NONE = new DqliteVip("");
}
