package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.model.definition.AnnouncementSchedule;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/** Settings for the holder from the VIPs' definitions, by name. VIPs that are not known here have the defaults. */
public interface HolderRules {
    /** The defaults for every VIP. */
    HolderRules DEFAULTS = new HolderRules() {};

    /** When the VIP is announced. */
    default AnnouncementSchedule announcement(String vip) {
        return VipDefinition.DEFAULT_ANNOUNCEMENT;
    }

    /** Whether the holder keeps the VIP when its lease has expired because no majority of the voters answers. */
    default boolean staysWithoutQuorum(String vip) {
        return false;
    }

    /** How the VIP is advertised; empty if it is not known here. */
    default Optional<Advertise> advertise(String vip) {
        return Optional.empty();
    }

    /** The routers for replies to clients in other subnets; at most one for IPv4 and one for IPv6. */
    default List<InetAddress> gateways(String vip) {
        return List.of();
    }
}
