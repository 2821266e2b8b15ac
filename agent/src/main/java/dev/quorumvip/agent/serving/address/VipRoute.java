package dev.quorumvip.agent.serving.address;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;

/** A route that a VIP needs, for its replies or to attract its traffic. */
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

    /**
     * To the VIP itself, for a routing daemon to announce with the metric as its MED. An IPv4 route ends with its address. An
     * IPv6 route ends after {@link #LIFETIME}, unless it is added again.
     */
    record Advertised(int interfaceIndex, InetAddress vip, long metric) implements VipRoute {
        public static final Duration LIFETIME = Duration.ofSeconds(10);

        /** All metrics are above this. FRR's configuration tells them from other programs' by it. */
        public static final long METRIC_FLOOR = 1_000_000;

        /** Falls with each grant, so that routers prefer the newest holder. After 15 million grants it starts over. */
        public static long metricOf(GrantNumber grant) {
            return METRIC_FLOOR + GrantNumber.ROUTE_METRICS - grant.value() % GrantNumber.ROUTE_METRICS;
        }

        @Override
        public String toString() {
            return vip.getHostAddress() + " with metric " + metric + " on interface " + interfaceIndex;
        }
    }

    /**
     * A black hole for a VIP that this machine has just released. The routing daemon announces it, so that routers have a route until
     * the successor's arrives. An IPv6 route ends after {@link Advertised#LIFETIME}.
     *
     * @param gateway by which this machine's own clients get past the black hole, on that interface
     */
    record Handover(int interfaceIndex, InetAddress vip, Optional<InetAddress> gateway) implements VipRoute {
        /** Worse than any holder's. The daemons' configurations recognize the route by it. */
        public static final long METRIC = Advertised.METRIC_FLOOR + GrantNumber.ROUTE_METRICS + 1;

        @Override
        public String toString() {
            return vip.getHostAddress() + " for a handover";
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
