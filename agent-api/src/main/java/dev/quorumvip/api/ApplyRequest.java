package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Changes that take effect together or not at all.
 *
 * @param set The virtual IPs to create or replace, by name. If a new virtual IP uses an address of a virtual IP under
 *     delete, the change is a rename.
 * @param delete The names of the virtual IPs to delete. These virtual IPs must not have an owner.
 * @param dryRun Whether to check the changes without making them. Default: false.
 * @param ifRevisions The revision that each named virtual IP must have, or 0 if it must not exist.
 */
public record ApplyRequest(
        Map<String, VipSpec> set,
        List<String> delete,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean dryRun,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Map<String, @Schema(min = 0) Long> ifRevisions) {
    /** Without conditions. */
    public ApplyRequest(Map<String, VipSpec> set, List<String> delete, @Nullable Boolean dryRun) {
        this(set, delete, dryRun, null);
    }
}
