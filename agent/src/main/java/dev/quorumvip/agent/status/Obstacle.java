package dev.quorumvip.agent.status;

import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.SessionState;
import dev.quorumvip.api.VipStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Why a member cannot have a VIP now.
 *
 * @param text what follows the member as the subject of a sentence, such as {@code is drained}
 * @param remedy what to do, with {@code NODE} for the member
 */
public record Obstacle(String text, String remedy) {
    static final Obstacle UNCHECKED = new Obstacle("has no health check result yet", "wait for the checks on NODE");
    static final Obstacle UNHEALTHY =
            new Obstacle("fails a health check", "run 'quorumvip health' on NODE, and fix what it reports");
    private static final Obstacle SILENT = new Obstacle("does not answer", "start the agent on NODE");
    private static final Obstacle DRAINED = new Obstacle("is drained", "run 'quorumvip node undrain NODE'");
    private static final Obstacle INELIGIBLE = new Obstacle(
            "cannot take virtual IPs (possible causes: witness role, shutdown, slow network, no usable interface)",
            "run 'quorumvip doctor' on NODE");
    private static final String WIDEN = "change the definition with 'quorumvip vip edit'";

    /** Why a move of the VIP to this member would not happen; empty if it would, or if that is not known yet. */
    public static Optional<String> ofMove(VipStatus vip, MemberStatus to) {
        if (vip.holder() != null && vip.holder().id() == to.id()) {
            return Optional.empty(); // cancels a pending move
        }
        if (Boolean.TRUE.equals(vip.spec().paused())) {
            return Optional.of(
                    "virtual IP " + vip.name() + " is paused: run 'quorumvip vip resume " + vip.name() + "' first");
        }
        // The log refuses drained and excluded members itself. One with a session is alive, also if this node does not
        // hear it.
        boolean unheard = Boolean.FALSE.equals(to.live()) && to.session() == SessionState.OPEN;
        return unheard || to.drained() || exclusion(to, vip).isPresent()
                ? Optional.empty()
                : of(to, vip)
                        .filter(obstacle -> !obstacle.equals(UNCHECKED))
                        .map(obstacle ->
                                "node " + to.name() + " cannot hold virtual IP " + vip.name() + " now: the node "
                                        + obstacle.text + ". " + capitalized(obstacle.remedyFor(List.of(to.name()))));
    }

    static Optional<Obstacle> of(MemberStatus member, VipStatus vip) {
        if (Boolean.FALSE.equals(member.live()) || member.session() == SessionState.NONE) {
            return Optional.of(SILENT);
        } else if (member.drained()) {
            return Optional.of(DRAINED);
        }
        return exclusion(member, vip)
                .or(() -> Optional.of(INELIGIBLE).filter(any -> Boolean.FALSE.equals(member.eligible())))
                .or(() -> reported(member.name(), vip));
    }

    /** Why the VIP's definition excludes the member. */
    static Optional<Obstacle> exclusion(MemberStatus member, VipStatus vip) {
        List<String> nodes = vip.spec().nodes();
        if (nodes != null && !nodes.contains(member.name())) {
            return Optional.of(
                    new Obstacle("is not in the virtual IP's list of nodes (" + String.join(", ", nodes) + ")", WIDEN));
        }
        Map<String, String> selector = Objects.requireNonNullElse(vip.spec().nodeSelector(), Map.of());
        return member.labels().entrySet().containsAll(selector.entrySet())
                ? Optional.empty()
                : Optional.of(new Obstacle("does not match the nodeSelector", WIDEN));
    }

    /** What the node itself has reported. */
    static Optional<Obstacle> reported(String node, VipStatus vip) {
        return vip.unable().stream()
                .filter(unable -> unable.node().equals(node))
                .findFirst()
                .map(unable -> ofReason(unable.reason()));
    }

    private static Obstacle ofReason(String reason) {
        String log = "read the agent's log on NODE";
        return switch (reason) {
            case "UNCHECKED" -> UNCHECKED;
            case "UNHEALTHY" -> UNHEALTHY;
            case "OTHER_TIMING" ->
                new Obstacle("runs with a different failover profile", "change failover-profile on NODE");
            case "NO_INTERFACE" ->
                new Obstacle(
                        "has no usable interface for the virtual IP (missing, down or without carrier)",
                        "repair the interface on NODE, or exclude NODE from the virtual IP's nodes");
            case "CUT_OFF" ->
                new Obstacle("cannot reach any other machine on the network segment", "check the switch port of NODE");
            case "BIND_FAILED" -> new Obstacle("could not bind the address", log);
            case "NO_BGP_SESSION" ->
                new Obstacle(
                        "has no established BGP session",
                        "run 'birdc show protocols' or 'vtysh -c \"show bgp summary\"' on NODE");
            case "NO_PROVIDER" ->
                new Obstacle(
                        "has no provider configured",
                        "set 'provider' in the configuration file on NODE, and restart the agent");
            case "PROVIDER_FAILING" ->
                new Obstacle(
                        "has a failing provider program, or the provider's API is down",
                        "look for 'the provider program failed' in the agent's log on NODE");
            case "SUBNET_ELSEWHERE" ->
                new Obstacle(
                        "lacks another virtual IP of the same /64, which the provider attaches as a whole",
                        "put all addresses of the /64 into one virtual IP with 'quorumvip vip edit'");
            case "ADVERTISE_FAILED" -> new Obstacle("could not advertise the address", log);
            default -> new Obstacle("reports " + reason, log);
        };
    }

    /** The sentence about these nodes. */
    String textFor(List<String> nodes) {
        return Names.nodes(nodes) + " " + Names.agreeing(nodes, text);
    }

    String remedyFor(List<String> nodes) {
        // A command takes one node.
        String others = nodes.size() == 1 ? "" : ", and the same for " + Names.listed(nodes.subList(1, nodes.size()));
        return remedy.replace("NODE'", nodes.getFirst() + "'" + others).replace("NODE", Names.nodes(nodes));
    }

    static String capitalized(String sentence) {
        return Character.toUpperCase(sentence.charAt(0)) + sentence.substring(1);
    }
}
