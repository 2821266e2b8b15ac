package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An address conflict: a machine other than the holder has an address of the virtual IP.
 *
 * @param address The address, without a prefix.
 * @param mac The MAC address that claims the address.
 * @param occasion BEFORE_CLAIM: a machine had the address before the cluster first claimed it. WHILE_HELD: another machine
 *     claims an address that a node holds. SEEN_BY_WITNESS: a machine other than the holder answered a probe, or a member
 *     found the address on its own interface.
 * @param node Name of the member that detected the conflict.
 * @param since When the cluster recorded the conflict.
 * @param member Name of the member with that MAC address. Omitted if the machine is not a member.
 * @param interfaceName The member's interface that has the address. Omitted until the member has reported it.
 * @param remedy The command that removes the address. Run the command as root on that member. Omitted while the interface is
 *     unknown.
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

    /** Who has it, such as {@code node-3 on eth0 (02:00:00:00:00:03)}, or the MAC address alone. */
    public String claimant() {
        if (member == null) {
            return mac;
        }
        return member + (interfaceName == null ? "" : " on " + interfaceName) + " (" + mac + ")";
    }
}
