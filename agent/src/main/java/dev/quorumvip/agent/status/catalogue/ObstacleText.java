package dev.quorumvip.agent.status.catalogue;

import dev.quorumvip.agent.model.finding.Obstacle;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Why nodes cannot hold a VIP, and what to do about it. */
public final class ObstacleText {
    static final String OR = ". Or ";

    private ObstacleText() {}

    /** The answer to a move that would not happen. */
    public static String refusedMove(String vip, boolean owned, String node, Obstacle obstacle) {
        return "node " + node + " cannot hold virtual IP " + vip + " now: the node " + predicate(obstacle, 1) + ". "
                + Names.capitalized(remedy(obstacle, List.of(node), new VipCommands(List.of(vip), owned)));
    }

    static String causes(Map<Obstacle, List<String>> obstacles) {
        return obstacles.entrySet().stream()
                .map(entry -> Names.nodes(entry.getValue()) + " "
                        + predicate(entry.getKey(), entry.getValue().size()))
                .reduce((before, next) -> before + ". " + Names.capitalized(next))
                .orElse("");
    }

    static String remedies(Map<Obstacle, List<String>> obstacles, VipCommands commands) {
        return obstacles.entrySet().stream()
                .map(entry -> remedy(entry.getKey(), entry.getValue(), commands))
                .distinct()
                .collect(Collectors.joining(OR));
    }

    /** What follows that many nodes as the subject of a sentence. */
    static String predicate(Obstacle obstacle, int nodes) {
        String is = nodes == 1 ? "is" : "are";
        String has = nodes == 1 ? "has" : "have";
        String does = nodes == 1 ? "does" : "do";
        String s = nodes == 1 ? "s" : "";
        return switch (obstacle) {
            case Obstacle.Plain.SILENT -> does + " not answer";
            case Obstacle.Plain.DRAINED -> is + " drained";
            case Obstacle.NotListed(var listed) ->
                is + " not in the virtual IP's list of nodes (" + String.join(", ", listed) + ")";
            case Obstacle.Plain.NOT_SELECTED -> does + " not match the nodeSelector";
            case Obstacle.Plain.INELIGIBLE ->
                "cannot take virtual IPs (possible causes: witness role, shutdown, slow network, no usable interface)";
            case Obstacle.Plain.UNCHECKED -> has + " no health check result yet";
            case Obstacle.Plain.UNHEALTHY -> "fail" + s + " a health check";
            case Obstacle.Plain.OTHER_TIMING -> "run" + s + " with a different failover profile";
            case Obstacle.Plain.NO_INTERFACE ->
                has + " no usable interface for the virtual IP (missing, down or without carrier)";
            case Obstacle.Plain.CUT_OFF -> "cannot reach any other machine on the network segment";
            case Obstacle.Plain.BIND_FAILED -> "could not bind the address";
            case Obstacle.Plain.NO_BGP_SESSION -> has + " no established BGP session";
            case Obstacle.Plain.NO_PROVIDER -> has + " no provider configured";
            case Obstacle.Plain.PROVIDER_FAILING -> has + " a failing provider program, or the provider's API is down";
            case Obstacle.Plain.SUBNET_ELSEWHERE ->
                "lack" + s + " another virtual IP of the same /64, which the provider attaches as a whole";
            case Obstacle.Plain.ADVERTISE_FAILED -> "could not advertise the address";
            case Obstacle.Unrecognised(var reason) -> "report" + s + " " + reason;
        };
    }

    static String remedy(Obstacle obstacle, List<String> names, VipCommands commands) {
        String nodes = Names.nodes(names);

        return switch (obstacle) {
            case Obstacle.Plain.SILENT -> "see what 'quorumvip status' says about " + nodes;
            case Obstacle.Plain.DRAINED ->
                "run 'quorumvip node undrain " + names.getFirst() + "'" + Names.andTheOthers(names);
            case Obstacle.NotListed _ -> "change the definition " + commands.byEditing();
            case Obstacle.Plain.NOT_SELECTED -> "change the definition " + commands.byEditing();
            case Obstacle.Plain.INELIGIBLE -> "run 'quorumvip doctor' on " + nodes;
            case Obstacle.Plain.UNCHECKED -> "wait for the checks on " + nodes;
            case Obstacle.Plain.UNHEALTHY -> "run 'quorumvip health' on " + nodes + ", and fix what it reports";
            case Obstacle.Plain.OTHER_TIMING -> "change failover-profile on " + nodes;
            case Obstacle.Plain.NO_INTERFACE ->
                "repair the interface on " + nodes + ", or exclude " + nodes + " from the virtual IP's nodes";
            case Obstacle.Plain.CUT_OFF -> "check the switch port of " + nodes;
            case Obstacle.Plain.NO_BGP_SESSION ->
                "run 'birdc show protocols' or 'vtysh -c \"show bgp summary\"' on " + nodes
                        + ". If the session is established, check the link to the router";
            case Obstacle.Plain.NO_PROVIDER ->
                "set 'provider' in the configuration file on " + nodes + ", and restart the agent";
            case Obstacle.Plain.PROVIDER_FAILING ->
                "look for 'the provider program failed' in the agent's log on " + nodes;
            case Obstacle.Plain.SUBNET_ELSEWHERE ->
                "put all addresses of the /64 into one virtual IP " + commands.byEditing();
            case Obstacle.Plain.BIND_FAILED, Obstacle.Plain.ADVERTISE_FAILED -> "read the agent's log on " + nodes;
            case Obstacle.Unrecognised _ -> "read the agent's log on " + nodes;
        };
    }
}
