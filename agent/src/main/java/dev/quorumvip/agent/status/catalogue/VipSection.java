package dev.quorumvip.agent.status.catalogue;

import dev.quorumvip.agent.model.events.StayText;
import dev.quorumvip.agent.model.finding.VipTrouble;
import dev.quorumvip.agent.model.state.Stay;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.Obstacle;
import dev.quorumvip.api.Severity;
import java.util.ArrayList;
import java.util.List;

/** Findings about VIPs. */
final class VipSection {
    private VipSection() {}

    static Finding describe(VipCommands commands, VipTrouble trouble) {
        List<String> vips = commands.vips();
        String are = subject(vips, "is", "are");
        return switch (trouble) {
            case VipTrouble.Conflict(var conflict) ->
                FindingCode.ADDRESS_CONFLICT.of(
                        subject(vips, "has", "have") + " an address conflict: node " + conflict.node()
                                + " noticed that " + conflict.address() + " is also in use by " + conflict.claimant(),
                        conflict.remedy() == null
                                ? "remove the address from that machine, or choose another address"
                                : "on node " + conflict.member() + ", run '" + conflict.remedy() + "'");
            case VipTrouble.Unassigned(var obstacles) ->
                obstacles.isEmpty()
                        ? FindingCode.VIP_UNASSIGNED.of(
                                are + " on no machine: no live member has been assigned yet",
                                "if this persists, run 'quorumvip doctor' on the members")
                        : FindingCode.VIP_UNASSIGNED.of(
                                are + " on no machine: " + ObstacleText.causes(obstacles),
                                ObstacleText.remedies(obstacles, commands));
            case VipTrouble.Paused(var held) ->
                held
                        ? FindingCode.VIP_PAUSED.of(are + " paused: there is no failover", commands.resume())
                        : FindingCode.VIP_UNASSIGNED.of(
                                are + " on no machine: the virtual IP is paused", commands.resume());
            case VipTrouble.Stranded(var holder, var unwritable) ->
                FindingCode.VIP_UNASSIGNED.of(
                        subject(vips, "does", "do") + " not fail over: the holder " + holder + " does not answer, and "
                                + Names.nodes(unwritable) + " cannot write to disk",
                        "repair the disk of " + Names.nodes(unwritable) + ", or start the agent on node " + holder);
            case VipTrouble.Moving(var node, var away) ->
                FindingCode.VIP_MOVING.of(
                        are + (away ? " moving away from node " : " moving to node ") + node,
                        "if this persists, read the agent's log on node " + node);
            case VipTrouble.Stays stays ->
                FindingCode.VIP_STAYS.of(
                        stays.own().isPresent() ? Severity.CRITICAL : Severity.WARNING,
                        subject(vips, "stays", "stay") + " on node " + stays.holder() + " although "
                                + StayText.reasons(stays.stay())
                                + (stays.others().isEmpty()
                                        ? ""
                                        : ". " + Names.capitalized(ObstacleText.causes(stays.others()))),
                        advice(stays, commands));
            case VipTrouble.ReachUnknown(var holder, var obstacle) ->
                FindingCode.VIP_REACH_UNKNOWN.of(
                        obstacle == Obstacle.ISOLATED ? Severity.WARNING : Severity.INFO,
                        "clients may not reach " + Names.vips(vips) + " on node " + holder + ": the node "
                                + obstacle.predicate(1),
                        ObstacleText.remedy(obstacle, List.of(holder), commands));
            case VipTrouble.RoleConflict(var nodes, var lastHolder) ->
                FindingCode.ROLE_CONFLICT.of(
                        "several nodes have the role of " + Names.vips(vips) + ": " + Names.nodes(nodes)
                                + " pass the role check, so "
                                + lastHolder
                                        .map(node -> "only the last holder, node " + node + ", may hold it")
                                        .orElse("no node may hold it"),
                        ObstacleText.END_ROLE);
            case VipTrouble.NotApart(var group, var holder, var unavoidable) ->
                FindingCode.VIPS_NOT_APART.of(
                        unavoidable ? Severity.INFO : Severity.WARNING,
                        "node " + holder + " holds several virtual IPs of the anti-affinity group " + group + ": "
                                + Names.listed(vips)
                                + (unavoidable ? ". The group has more virtual IPs than nodes" : ""),
                        unavoidable
                                ? "to keep them all apart, add a node"
                                : "make another node eligible for one of them. They separate ten seconds later, unless they are paused or were moved there");
            case VipTrouble.Unanswered(var holder) ->
                FindingCode.VIP_UNANSWERED.of(
                        "clients cannot reach " + Names.vips(vips) + " on node " + holder
                                + ": other members get answers from the node, but not for that address. Port security"
                                + " probably drops its frames",
                        ObstacleText.allowAddresses("every member"));
            case VipTrouble.WithoutUnits(var holder) ->
                FindingCode.UNITS_UNUSABLE.of(
                        Severity.CRITICAL,
                        "the units of " + Names.vips(vips) + " do not run: other members list them, but the holder "
                                + holder + " does not",
                        ObstacleText.remedy(Obstacle.UNITS_NOT_LISTED, List.of(holder), commands));
            case VipTrouble.NoStandby(var holder) ->
                FindingCode.NO_STANDBY.of(
                        subject(vips, "has", "have") + " no standby: the definition excludes every member except node "
                                + holder,
                        "to allow failover, change 'nodes' or 'nodeSelector' " + commands.byEditing());
            case VipTrouble.StandbyUnable(var node, var obstacle) ->
                FindingCode.STANDBY_UNABLE.of(
                        Names.vips(vips) + " cannot fail over to node " + node + ": the node " + obstacle.predicate(1),
                        ObstacleText.remedy(obstacle, List.of(node), commands));
            case VipTrouble.UnknownMembers(var list, var names) ->
                FindingCode.UNKNOWN_MEMBER.of(
                        subject(vips, "refers", "refer") + " to a node that is not a member: "
                                + Names.with(names, "is", "are") + " listed in " + field(list),
                        "check the names with 'quorumvip members list', and correct the definition "
                                + commands.byEditing());
            case VipTrouble.KeptWithoutQuorum() ->
                FindingCode.KEPT_WITHOUT_QUORUM.of(
                        are + " kept without a quorum (onQuorumLoss: keep): another node may also hold it",
                        "restore the quorum");
        };
    }

    private static String subject(List<String> vips, String singular, String plural) {
        return Names.vips(vips) + " " + (vips.size() == 1 ? singular : plural);
    }

    private static String field(VipTrouble.NodeList list) {
        return switch (list) {
            case PRIORITIES -> "'priorities'";
            case NODES -> "'nodes'";
            case HEALTH_CHECK -> "the 'nodes' of a health check";
        };
    }

    private static String advice(VipTrouble.Stays stays, VipCommands commands) {
        Stay stay = stays.stay();
        List<String> steps = new ArrayList<>();
        if (stays.own().isPresent() || stay.despite() == TransitionReason.UNHEALTHY) {
            steps.add(ObstacleText.remedy(stays.own().orElse(Obstacle.UNHEALTHY), List.of(stays.holder()), commands));
        }
        if (stay.reason() == Stay.Reason.PAUSED) {
            steps.add(commands.resume() + " to allow the move");
        } else if (stay.despite() == TransitionReason.MOVED) {
            steps.add("wait, or keep the virtual IP where it is with " + commands.move(stays.holder()));
        } else if (steps.isEmpty()) {
            steps.add(
                    stays.others().isEmpty()
                            ? "add a member that can hold the virtual IP"
                            : ObstacleText.remedies(stays.others(), commands));
        }
        return String.join(ObstacleText.OR, steps);
    }
}
