package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The node that holds the virtual IP or is about to hold it. Null if the answering node does not know the holder.
 *
 * @param interfaceName The interface that has the addresses, or the first of interfaces. Null if unknown.
 * @param mac The interface's MAC address. Null if unknown.
 * @param since When the addresses were bound, according to the holder's clock. Null until they are known to be bound.
 * @param grant The number of this assignment. Each later assignment has a higher number, so the number can be used as a
 *     fencing token.
 * @param interfaces All interfaces that have addresses, by name. Present only if there are several.
 */
public record HolderStatus(
        @Schema(min = 1, max = Schema.MAX_ID) long id,
        String name,
        @JsonProperty("interface") @Nullable String interfaceName,

        @Nullable @Schema(pattern = "^[0-9a-f]{2}(:[0-9a-f]{2}){5}$")
        String mac,

        @Nullable Instant since,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable @Schema(min = 1, nullable = true)
        Long grant,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> interfaces) {
    public HolderStatus {
        interfaces = interfaces == null ? null : List.copyOf(interfaces);
    }

    /** A holder with at most one interface. */
    public HolderStatus(
            long id,
            String name,
            @Nullable String interfaceName,
            @Nullable String mac,
            @Nullable Instant since,
            @Nullable Long grant) {
        this(id, name, interfaceName, mac, since, grant, null);
    }

    /** The names of all interfaces, for display. Null if unknown. */
    public @Nullable String interfaceNames() {
        return interfaces == null ? interfaceName : String.join(", ", interfaces);
    }
}
