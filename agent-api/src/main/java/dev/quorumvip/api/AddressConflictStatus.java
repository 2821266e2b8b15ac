package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Condition {@code AddressConflict}: a machine has an address of a virtual IP, and should not.
 *
 * @param address which, without a prefix
 * @param mac the MAC address that claims it
 * @param occasion {@code BEFORE_CLAIM}: a machine had it before the cluster claimed it for the first time; {@code
 *     WHILE_HELD}: a stranger claims what a node holds; {@code SEEN_BY_WITNESS}: another machine than the holder answered a
 *     node that asked, or a member found it on an interface of its own
 * @param node name of the member that noticed it
 * @param since when the cluster took note of it
 * @param member name of the member whose MAC address that is; null for a machine that is none
 * @param interfaceName where that member has it, as it said itself; null while it has not
 * @param remedy the command that removes it, for root on that member; null while {@code interfaceName} is
 */
public record AddressConflictStatus(
        String address,
        String mac,
        String occasion,
        String node,
        Instant since,
        @JsonInclude(Include.NON_NULL) @Nullable String member,

        @JsonInclude(Include.NON_NULL) @JsonProperty("interface") @Nullable
        String interfaceName,

        @JsonInclude(Include.NON_NULL) @Nullable String remedy) {

    /** One with a non-member. */
    public AddressConflictStatus(String address, String mac, String occasion, String node, Instant since) {
        this(address, mac, occasion, node, since, null, null, null);
    }

    /** Who has it, such as {@code node-3 on eth0 (02:00:00:00:00:03)}, or the MAC address alone. */
    public String claimant() {
        if (member == null) {
            return mac;
        }
        return member + (interfaceName == null ? "" : " on " + interfaceName) + " (" + mac + ")";
    }
}
