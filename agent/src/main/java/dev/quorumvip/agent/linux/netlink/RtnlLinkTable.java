package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LinkTable;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The kernel's interfaces over rtnetlink(7). Needs no privilege. */
public final class RtnlLinkTable implements LinkTable, AutoCloseable {
    private static final int LONGEST_NAME = 15; // linux/if.h: IFNAMSIZ, less the zero at the end

    /** Callers ask only the first few that are not members or VIPs. */
    static final int MOST_NEIGHBOURS = 8_192;

    private final NetlinkChannel channel;

    private RtnlLinkTable(NetlinkChannel channel) {
        this.channel = channel;
    }

    /** Opens the table of the calling thread's network namespace. */
    public static RtnlLinkTable open() throws NetlinkException {
        return new RtnlLinkTable(NetlinkChannel.open());
    }

    @Override
    public Optional<Link> byName(String name) throws NetlinkException {
        if (name.isEmpty() || name.getBytes(StandardCharsets.UTF_8).length > LONGEST_NAME) {
            return Optional.empty(); // the kernel answers EINVAL or ERANGE
        }
        NetlinkWriter request = LinkMessage.writeQuery(
                        new NetlinkWriter(Rtnetlink.RTM_GETLINK, Netlink.NLM_F_REQUEST | Netlink.NLM_F_ACK))
                .attributeText(Rtnetlink.IFLA_IFNAME, name);
        try {
            return links(request, "look up interface " + name).stream().findFirst();
        } catch (NetlinkException e) {
            if (e.isNoSuchInterface()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public List<Link> list() throws NetlinkException {
        return links(LinkMessage.writeQuery(NetlinkWriter.dump(Rtnetlink.RTM_GETLINK)), "list interfaces");
    }

    @Override
    public List<InetAddress> neighbours(int interfaceIndex) throws NetlinkException {
        List<InetAddress> found = new ArrayList<>();
        for (boolean stale : List.of(false, true)) {
            found.addAll(NeighborTable.resolved(
                    channel,
                    entry -> entry.ip()
                            .filter(ip -> entry.interfaceIndex() == interfaceIndex
                                    && entry.isStale() == stale
                                    && (entry.isRouter() || !ip.isLinkLocalAddress())),
                    MOST_NEIGHBOURS - found.size()));
        }
        return found;
    }

    /** Closes the socket. Later calls fail with EBADF. */
    @Override
    public void close() {
        channel.close();
    }

    private List<Link> links(NetlinkWriter request, String what) throws NetlinkException {
        return channel.exchange(
                request, what, payload -> LinkMessage.parse(payload).toLink());
    }
}
