package dev.quorumvip.agent.model.finding;

import dev.quorumvip.agent.model.state.Stay;
import dev.quorumvip.api.AddressConflictStatus;
import dev.quorumvip.api.Obstacle;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A problem with a VIP. Each obstacle map lists the nodes that have each obstacle. */
public sealed interface VipTrouble {
    record Conflict(AddressConflictStatus conflict) implements VipTrouble {}

    record Unassigned(Map<Obstacle, List<String>> obstacles) implements VipTrouble {}

    record Paused(boolean held) implements VipTrouble {}

    record Moving(String node, boolean away) implements VipTrouble {}

    /** The holder is silent, and too few voters can write to record a failover. */
    record Stranded(String holder, List<String> unwritable) implements VipTrouble {}

    /** @param own why the holder itself cannot serve the VIP */
    record Stays(String holder, Stay stay, Optional<Obstacle> own, Map<Obstacle, List<String>> others)
            implements VipTrouble {}

    /** No other machine answers the holder on the VIP's segment, and no other member is known to be better. */
    record ReachUnknown(String holder, Obstacle obstacle) implements VipTrouble {}

    /** Several nodes pass the role check. */
    record RoleConflict(List<String> nodes, Optional<String> lastHolder) implements VipTrouble {}

    /** @param unavoidable whether the group has more VIPs than nodes, and this node has no more than its share */
    record NotApart(String group, String holder, boolean unavoidable) implements VipTrouble {}
    /** Other members get answers from the holder for its own address, but not for the VIP. */
    record Unanswered(String holder) implements VipTrouble {}

    /** Only other members list units for the VIP. */
    record WithoutUnits(String holder) implements VipTrouble {}

    record NoStandby(String holder) implements VipTrouble {}

    record StandbyUnable(String node, Obstacle obstacle) implements VipTrouble {}

    record UnknownMembers(NodeList list, List<String> names) implements VipTrouble {}

    /** The parts of a definition that name nodes. */
    enum NodeList {
        PRIORITIES,
        NODES,
        HEALTH_CHECK
    }

    record KeptWithoutQuorum() implements VipTrouble {}
}
