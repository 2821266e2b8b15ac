package dev.quorumvip.agent.status.catalogue;

import dev.quorumvip.agent.placement.eligibility.EligibilityReporter;
import dev.quorumvip.api.Obstacle;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Why nodes cannot hold a VIP, and what to do about it. */
public final class ObstacleText {
    static final String OR = ". Or ";
    static final String END_ROLE = "stop or demote the service on each node that should not have the role";

    private ObstacleText() {}

    /** The answer to a move that would not happen. */
    public static String refusedMove(String vip, boolean owned, String node, Obstacle obstacle) {
        return "node " + node + " cannot hold virtual IP " + vip + " now: the node " + obstacle.predicate(1) + ". "
                + Names.capitalized(remedy(obstacle, List.of(node), new VipCommands(List.of(vip), owned)));
    }

    static String allowAddresses(String nodes) {
        return "allow the virtual IP's addresses in the port security of " + nodes
                + " (OpenStack: allowed address pairs; Proxmox: IP filter; switches: ARP inspection)";
    }

    static String causes(Map<Obstacle, List<String>> obstacles) {
        return obstacles.entrySet().stream()
                .map(entry -> Names.nodes(entry.getValue()) + " "
                        + entry.getKey().predicate(entry.getValue().size()))
                .reduce((before, next) -> before + ". " + Names.capitalized(next))
                .orElse("");
    }

    static String remedies(Map<Obstacle, List<String>> obstacles, VipCommands commands) {
        return obstacles.entrySet().stream()
                .map(entry -> remedy(entry.getKey(), entry.getValue(), commands))
                .distinct()
                .collect(Collectors.joining(OR));
    }

    static String remedy(Obstacle obstacle, List<String> names, VipCommands commands) {
        String nodes = Names.nodes(names);

        return switch (obstacle) {
            case LEAVING -> "add a member that can hold the virtual IP";
            case OLDER_RELEASE -> "if this persists, upgrade " + nodes + ", or open the cluster's UDP port there";
            case UNREPORTED, BACKING_OFF -> "if this persists, read the agent's log on " + nodes;
            case ISOLATED -> "check the switch, and the switch port of " + nodes;
            case REACH_UNKNOWN ->
                "check the switch port of " + nodes + ", unless the network isolates the members from each other";
            case NOT_LIVE, FENCE_FAILING, CANNOT_BIND, CANNOT_ANNOUNCE, UNITS_UNUSABLE, UNIT_FAILED ->
                "see what 'quorumvip status' says about " + nodes;
            case UNITS_NOT_LISTED ->
                "list the units under 'services' in the configuration file on " + nodes + ", and restart the agent";
            case DRAINED -> "run 'quorumvip node undrain " + names.getFirst() + "'" + Names.andTheOthers(names);
            case NOT_LISTED, NOT_SELECTED -> "change the definition " + commands.byEditing();
            case NOT_READY -> "run 'quorumvip doctor' on " + nodes;
            case UNCHECKED -> "wait for the checks on " + nodes;
            case UNHEALTHY -> "run 'quorumvip health' on " + nodes + ", and fix what it reports";
            case NO_ROLE -> "give one node the role, or see what 'quorumvip health' says on " + nodes;
            case ROLE_CONFLICT -> END_ROLE;
            case ROLE_DISPUTED ->
                "let the agent on the other node run for " + EligibilityReporter.SERVICE_STARTS_WITHIN.toSeconds()
                        + " s. If that node is gone for good, run 'quorumvip members remove NAME'";
            case ROLE_MAY_RETURN ->
                "wait up to " + EligibilityReporter.SERVICE_STARTS_WITHIN.toSeconds()
                        + " s. If the other node was demoted on purpose, end the wait with "
                        + commands.move(names.getFirst());
            case ROLE_UNCONFIRMED -> "wait for the checks on the other nodes";
            case OTHER_TIMING -> "change failover-profile on " + nodes;
            case NO_INTERFACE ->
                "repair the interface on " + nodes + ", or exclude " + nodes + " from the virtual IP's nodes";
            case CUT_OFF -> "check the switch port of " + nodes;
            case UNANSWERED -> allowAddresses(nodes) + ". Then try it with " + commands.move(names.getFirst());
            case NO_BGP_SESSION ->
                "run 'birdc show protocols' or 'vtysh -c \"show bgp summary\"' on " + nodes
                        + ". If the session is established, check the link to the router";
            case NO_PROVIDER -> "set 'provider' in the configuration file on " + nodes + ", and restart the agent";
            case PROVIDER_FAILING -> "look for 'the provider program failed' in the agent's log on " + nodes;
            case SUBNET_ELSEWHERE -> "put all addresses of the /64 into one virtual IP " + commands.byEditing();
            case BIND_FAILED, ADVERTISE_FAILED, OTHER -> "read the agent's log on " + nodes;
        };
    }
}
