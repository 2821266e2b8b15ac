package dev.quorumvip.agent.serving.layer2.conflict;

import dev.quorumvip.agent.model.cluster.MacAddress;
import java.net.InetAddress;

/**
 * A machine outside the cluster claims an address that this node holds.
 *
 * @param mac the MAC address of the latest claim
 * @param firstSeenNanos when the first claim was heard, as a clock reading
 * @param lastSeenNanos when the latest claim was heard
 * @param count the number of claims
 */
public record AddressConflict(
        InetAddress address, MacAddress mac, long firstSeenNanos, long lastSeenNanos, long count) {

    static AddressConflict began(InetAddress address, MacAddress mac, long now) {
        return new AddressConflict(address, mac, now, now, 1);
    }

    AddressConflict again(MacAddress claimant, long now) {
        return new AddressConflict(address, claimant, firstSeenNanos, now, count + 1);
    }
}
