package dev.quorumvip.agent.app.findings;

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
 * @param remedy what to do, with {@code NODE} for the member's name
 */
public record Obstacle(String text, String remedy) {
    static final Obstacle UNCHECKED = new Obstacle("no health check result yet", "wait for the checks on NODE");
    static final Obstacle UNHEALTHY =
            new Obstacle("a health check fails", "run 'quorumvip health' on NODE, and repair the service");
    private static final Obstacle SILENT = new Obstacle("does not answer", "start the agent on NODE");
    private static final Obstacle DRAINED = new Obstacle("drained", "run 'quorumvip node undrain NODE'");
    private static final Obstacle INELIGIBLE = new Obstacle(
            "holds no virtual IPs (it is a witness, is stopping, has no usable interface, or is too slow)",
            "run 'quorumvip doctor' on NODE");
    private static final String WIDEN = "change the definition with 'quorumvip vip edit'";

    /** Why a move of the VIP to this member would not happen; empty if it would, or if that is not known yet. */
    public static Optional<String> ofMove(VipStatus vip, MemberStatus to) {
        if (vip.holder() != null && vip.holder().id() == to.id()) {
            return Optional.empty(); // cancels a pending move
        }
        if (Boolean.TRUE.equals(vip.spec().paused())) {
            return Optional.of(vip.name() + " is paused; run 'quorumvip vip resume " + vip.name() + "' first");
        }
        // The log refuses drained and excluded members itself. One with a session is alive, also if this node does not
        // hear it.
        boolean unheard = Boolean.FALSE.equals(to.live()) && to.session() == SessionState.OPEN;
        return unheard || to.drained() || exclusion(to, vip).isPresent()
                ? Optional.empty()
                : of(to, vip)
                        .filter(obstacle -> !obstacle.equals(UNCHECKED))
                        .map(obstacle -> to.name() + " cannot hold " + vip.name() + " now: " + obstacle.text + "; "
                                + obstacle.remedyFor(List.of(to.name())));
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
                    new Obstacle("not in the virtual IP's list of nodes (" + String.join(", ", nodes) + ")", WIDEN));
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
                new Obstacle("it runs with a different failover profile", "change failover-profile on NODE");
            case "NO_INTERFACE" ->
                new Obstacle(
                        "the interface is missing, down or without carrier",
                        "repair the interface on NODE, or exclude NODE from the virtual IP's nodes");
            case "CUT_OFF" ->
                new Obstacle(
                        "it cannot reach any other machine on the network segment", "check the switch port of NODE");
            case "BIND_FAILED" -> new Obstacle("the address could not be bound", log);
            case "NO_BGP_SESSION" ->
                new Obstacle(
                        "it has no established BGP session",
                        "run 'birdc show protocols' or 'vtysh -c \"show bgp summary\"' on NODE");
            case "NO_PROVIDER" ->
                new Obstacle(
                        "no provider is configured",
                        "set 'provider' in the configuration file on NODE, and restart the agent");
            case "ADVERTISE_FAILED" -> new Obstacle("the address could not be advertised", log);
            default -> new Obstacle(reason, log);
        };
    }

    String remedyFor(List<String> nodes) {
        return remedy.replace("NODE'", Names.argument(nodes) + "'").replace("NODE", Names.listed(nodes));
    }
}
