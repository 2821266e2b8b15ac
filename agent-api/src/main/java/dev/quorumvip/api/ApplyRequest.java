package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /v1/apply}: changes that take effect together or not at all.
 *
 * @param set the virtual IPs to create or replace, by name. A new one that has an address of a deleted one is a rename
 * @param delete the names of virtual IPs without an owner
 * @param dryRun whether to check the changes without making them; default: false
 * @param ifRevisions the revision that each named virtual IP must have, or 0 if it must not exist. Agents before 0.4.0
 *     refuse the field
 */
public record ApplyRequest(
        Map<String, VipSpec> set,
        List<String> delete,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean dryRun,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Map<String, Long> ifRevisions) {
    /** Without conditions. */
    public ApplyRequest(Map<String, VipSpec> set, List<String> delete, @Nullable Boolean dryRun) {
        this(set, delete, dryRun, null);
    }
}
