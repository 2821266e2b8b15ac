package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The node that has a virtual IP, or has been promised it.
 *
 * @param id the member's number
 * @param name the member's name
 * @param interfaceName where the address is bound; null while that is not known here
 * @param mac the interface's MAC address, {@code aa:bb:cc:dd:ee:ff}; null while that is not known here
 * @param since when it was bound, by the holder's wall clock; null while it is not known to be bound
 * @param grant the number of this assignment, for use as a fencing token: each later holder has a higher one. Null if
 *     an agent before 0.3.0 reports it
 */
public record HolderStatus(
        long id,
        String name,
        @JsonProperty("interface") @Nullable String interfaceName,

        @Nullable String mac,
        @Nullable Instant since,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long grant) {
    /** The constructor of 0.2.0. */
    public HolderStatus(
            long id, String name, @Nullable String interfaceName, @Nullable String mac, @Nullable Instant since) {
        this(id, name, interfaceName, mac, since, null);
    }
}
