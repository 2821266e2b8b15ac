package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All defined virtual IPs, sorted by name.
 *
 * @param confirmed Whether a quorum confirms that the list is current and complete.
 */
public record VipList(
        List<VipStatus> vips,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean confirmed) {
    public VipList {
        vips = List.copyOf(vips);
    }

    /** A list that does not say whether it is confirmed. */
    public VipList(List<VipStatus> vips) {
        this(vips, null);
    }
}
