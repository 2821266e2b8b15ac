package dev.quorumvip.agent.model.definition;

import dev.quorumvip.agent.model.cluster.Network;
import java.net.InetAddress;
import java.util.List;

/**
 * What leaves with a virtual IP as its source, of all that containers and other machines send through its holder.
 *
 * @param from the senders
 * @param except where to they keep their own source
 */
public record Egress(List<Network> from, List<Network> except) {
    /** Everything keeps its source. */
    public static final Egress NONE = new Egress(List.of(), List.of());

    public Egress {
        from = List.copyOf(from);
        except = List.copyOf(except);
    }

    /** Only what is of this address's family. */
    public Egress like(InetAddress ip) {
        return new Egress(like(ip, from), like(ip, except));
    }

    private static List<Network> like(InetAddress ip, List<Network> networks) {
        return networks.stream()
                .filter(network -> network.ip().getClass() == ip.getClass())
                .toList();
    }
}
