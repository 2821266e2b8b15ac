package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Body of {@code GET /v1/vips}.
 *
 * @param vips every virtual IP that is set, by name
 * @param confirmed whether a quorum confirms that the list is current and complete; null from agents before 0.4.0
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
