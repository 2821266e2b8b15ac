package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.serving.address.AddressOnLink;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.LinkTable;
import dev.quorumvip.api.IpText;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes addresses that an earlier run of this agent has left on the interfaces, before a new session is opened. These
 * are the addresses with the agent's protocol number and those recorded in the data directory, with any prefix. Those
 * of other agents on this machine stay.
 */
public final class StaleAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(StaleAddresses.class);

    private StaleAddresses() {}

    /** An address that an earlier run may have bound. */
    public record Recorded(String interfaceName, InetAddress ip, int prefixLength) {}

    /**
     * Removes all these addresses.
     *
     * @param recorded from the data directory
     * @param ofOtherAgents addresses that have the protocol number too
     * @throws IOException if an address cannot be removed or the addresses cannot be listed. The agent must not
     *     continue then
     */
    public static void clear(
            AddressTable addresses, LinkTable links, Collection<Recorded> recorded, Set<InetAddress> ofOtherAgents)
            throws IOException {
        List<AddressOnLink> left = new ArrayList<>(addresses.listOurs().stream()
                .filter(address -> !ofOtherAgents.contains(address.ip()))
                .map(BoundAddress::place)
                .toList());
        for (Recorded record : recorded) {
            links.byName(record.interfaceName())
                    .ifPresent(link -> left.add(AddressOnLink.single(link.index(), record.ip())));
        }
        for (AddressOnLink address : addresses.underEveryPrefix(left)) {
            if (addresses.unbind(address.interfaceIndex(), address.ip(), address.prefixLength())) {
                LOG.atWarn()
                        .addKeyValue("address", IpText.of(address.ip()) + "/" + address.prefixLength())
                        .addKeyValue("interface_index", address.interfaceIndex())
                        .log("removed an address left by a previous run of this agent");
            }
        }
    }
}
