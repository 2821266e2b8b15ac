package dev.quorumvip.agent.serving.address;

import java.net.InetAddress;

/** A route that a VIP needs so that its answers reach their clients. */
public sealed interface VipRoute {
    /** The kernel's number of the interface by which answers leave. */
    int interfaceIndex();

    /**
     * To the VIP's own subnet, without a router. For all that the machine sends there; any other route to that subnet
     * comes first.
     *
     * @param subnet its address with all host bits zero
     * @param prefixLength in bits
     */
    record OnLink(int interfaceIndex, InetAddress subnet, int prefixLength) implements VipRoute {
        @Override
        public String toString() {
            return subnet.getHostAddress() + "/" + prefixLength + " on interface " + interfaceIndex;
        }
    }

    /** For what the VIP sends to wherever the machine has no route but its default route. */
    record ByGateway(int interfaceIndex, InetAddress vip, InetAddress gateway) implements VipRoute {
        @Override
        public String toString() {
            return "from " + vip.getHostAddress() + " by gateway " + gateway.getHostAddress() + " on interface "
                    + interfaceIndex;
        }
    }
}
