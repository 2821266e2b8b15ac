package dev.quorumvip.api;

import java.time.Instant;
import java.util.List;

/**
 * The result of this node's last probe for an address that another node holds.
 *
 * @param address The address, without a prefix length.
 * @param macs The MAC addresses that answered.
 * @param verdict HOLDER: only the holder answered. ANOTHER: the answer came from a MAC address that is not known to belong
 *     to the holder. SEVERAL: two or more MAC addresses answered.
 * @param since When the current set of MAC addresses first answered.
 * @param asked When the last probe was sent.
 */
public record SightingStatus(
        String address,
        List<String> macs,

        @Schema(values = {"NOBODY", "HOLDER", "ANOTHER", "SEVERAL"})
        String verdict,

        Instant since,
        Instant asked) {
    public SightingStatus {
        macs = List.copyOf(macs);
    }
}
