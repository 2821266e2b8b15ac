package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LinkTable;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.SubnetList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Lists the subnets of this machine's interfaces. */
final class LocalSubnets {
    private LocalSubnets() {}

    /** Single addresses (/32, /128), such as virtual IPs, have no subnet and are skipped. */
    static SubnetList read(LinkTable links, AddressTable addresses) {
        try {
            List<BoundAddress> own = addresses.list().stream()
                    .filter(address -> address.prefixLength() > 0)
                    .filter(address -> address.prefixLength() < address.ip().getAddress().length * Byte.SIZE)
                    .toList();
            Map<String, List<String>> subnets = new HashMap<>();
            for (Link link : links.list()) {
                subnets.put(
                        link.name(),
                        own.stream()
                                .filter(address -> address.interfaceIndex() == link.index())
                                .map(address -> IpText.of(new VipAddress(address.ip(), address.prefixLength()).subnet())
                                        + "/" + address.prefixLength())
                                .distinct()
                                .toList());
            }
            return new SubnetList(subnets);
        } catch (IOException e) {
            throw new UncheckedIOException("the interfaces cannot be listed", e);
        }
    }
}
