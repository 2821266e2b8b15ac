package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All defined virtual IPs, sorted by name.
 *
 * @param confirmed Whether a quorum confirms that the list is current and complete. Agents before 0.4.0 omit it.
 */
public record VipList(
        List<VipStatus> vips,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean confirmed) {
    public VipList {
        vips = List.copyOf(vips);
    }

    /** As in 0.3.0. */
    public VipList(List<VipStatus> vips) {
        this(vips, null);
    }
}
