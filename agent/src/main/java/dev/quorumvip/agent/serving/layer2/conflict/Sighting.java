package dev.quorumvip.agent.serving.layer2.conflict;

import dev.quorumvip.agent.model.cluster.MacAddress;
import java.net.InetAddress;
import java.util.Set;

/**
 * The machines that have answered for an address, as seen from this node.
 *
 * @param vip the name of the VIP with this address
 * @param macs the MAC addresses of all that answered one request
 * @param holder the holder's MAC addresses, as far as they were known. One of them should have answered
 * @param sinceNanos since when the same machines have answered all requests, as a clock reading
 * @param askedNanos the time of the last request, which is the age of this information
 */
public record Sighting(
        String vip,
        InetAddress address,
        Set<MacAddress> macs,
        Set<MacAddress> holder,
        long sinceNanos,
        long askedNanos) {

    /** The result. */
    public enum Verdict {
        /** No machine answered. */
        NOBODY,
        /** Only the holder answered, perhaps with several of its interfaces. */
        HOLDER,
        /** A single machine answered that is not the holder, or the holder is not known. */
        ANOTHER,
        /** Two or more machines answered. */
        SEVERAL
    }

    public Sighting {
        macs = Set.copyOf(macs);
        holder = Set.copyOf(holder);
    }

    /** The same sighting with other MAC addresses for the holder. */
    public Sighting with(Set<MacAddress> nowHolder) {
        return new Sighting(vip, address, macs, nowHolder, sinceNanos, askedNanos);
    }

    /** The result. */
    public Verdict verdict() {
        if (macs.isEmpty()) {
            return Verdict.NOBODY;
        }
        if (holder.containsAll(macs)) {
            return Verdict.HOLDER;
        }
        return macs.size() == 1 ? Verdict.ANOTHER : Verdict.SEVERAL;
    }
}
