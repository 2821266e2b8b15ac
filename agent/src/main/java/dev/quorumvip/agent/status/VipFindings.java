package dev.quorumvip.agent.status;

import static dev.quorumvip.api.Severity.CRITICAL;
import static dev.quorumvip.api.Severity.INFO;
import static dev.quorumvip.api.Severity.WARNING;

import dev.quorumvip.agent.model.state.Stay;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.api.AddressConflictStatus;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.HolderStatus;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.Severity;
import dev.quorumvip.api.StayStatus;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The findings about VIPs. VIPs with the same trouble share one. */
public final class VipFindings {
    /** A finding without its VIPs. Its cause is their names, the verb and the rest; its next step has {@code %s} for a name. */
    private record Kind(Severity severity, String code, String verb, String rest, String nextStep) {}

    private static final String OR = ". Or ";

    private final List<MemberStatus> members;
    private final Set<String> explained;
    private final Map<Kind, List<String>> found = new LinkedHashMap<>();

    private VipFindings(List<MemberStatus> members, Set<String> explained) {
        this.members = members;
        this.explained = explained;
    }

    /**
     * The findings about these VIPs.
     *
     * @param members none if they are not known
     * @param explained members that have reported their failing health checks themselves
     */
    public static List<Finding> of(List<VipStatus> vips, List<MemberStatus> members, Set<String> explained) {
        VipFindings findings = new VipFindings(members, explained);
        vips.stream().filter(vip -> !vip.beingDeleted()).forEach(findings::examine);
        return findings.found.entrySet().stream()
                .map(entry -> finding(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static Finding finding(Kind kind, List<String> vips) {

        return new Finding(
                kind.severity,
                kind.code,
                Names.listed(vips),
                vips,
                Names.vips(vips) + " " + Names.agreeing(vips, kind.verb) + " " + kind.rest,
                kind.nextStep.replace("%s", Names.argument(vips)));
    }

    private void add(VipStatus vip, Severity severity, String code, String verb, String rest, String nextStep) {
        found.computeIfAbsent(new Kind(severity, code, verb, rest, nextStep), kind -> new ArrayList<>())
                .add(vip.name());
    }

    private void examine(VipStatus vip) {
        AddressConflictStatus conflict = vip.addressConflict();
        if (conflict != null) {
            conflict(vip, conflict);
        }
        HolderStatus holder = vip.holder();
        if (vip.state() == VipState.UNASSIGNED && conflict == null) {
            unassigned(vip);
        } else if (vip.state() == VipState.HELD && holder != null) {
            held(vip, holder.name());
        } else if (holder != null) {
            add(
                    vip,
                    WARNING,
                    "VIP_MOVING",
                    "is",
                    (vip.state() == VipState.RELEASING ? "moving away from node " : "moving to node ") + holder.name(),
                    "if this persists, read the agent's log on node " + holder.name());
        }
        unknownNames(vip);
    }

    private void conflict(VipStatus vip, AddressConflictStatus conflict) {
        add(
                vip,
                CRITICAL,
                "ADDRESS_CONFLICT",
                "has",
                "an address conflict: node " + conflict.node() + " noticed that " + conflict.address()
                        + " is also in use by " + conflict.claimant(),
                conflict.remedy() == null
                        ? "remove the address from that machine, or choose another address"
                        : "on node " + conflict.member() + ", run '" + conflict.remedy() + "'");
    }

    private void unassigned(VipStatus vip) {
        if (isPaused(vip)) {
            add(
                    vip,
                    CRITICAL,
                    "VIP_UNASSIGNED",
                    "is",
                    "on no machine: the virtual IP is paused",
                    "run 'quorumvip vip resume %s'");
            return;
        }
        Map<Obstacle, List<String>> obstacles = obstacles(vip, "");
        add(
                vip,
                CRITICAL,
                "VIP_UNASSIGNED",
                "is",
                "on no machine: " + (obstacles.isEmpty() ? "no live member has been assigned yet" : text(obstacles)),
                obstacles.isEmpty() ? "if this persists, run 'quorumvip doctor' on the members" : remedies(obstacles));
    }

    private void held(VipStatus vip, String holder) {
        Optional<Stay> stay = stay(vip, holder);
        stay.ifPresent(why -> stays(vip, holder, why));
        if (stay.isEmpty() && isPaused(vip)) {
            add(vip, WARNING, "VIP_PAUSED", "is", "paused: there is no failover", "run 'quorumvip vip resume %s'");
        }
        List<MemberStatus> standbys = members.stream()
                .filter(member -> !member.name().equals(holder))
                .filter(member -> Obstacle.exclusion(member, vip).isEmpty())
                .toList();
        if (standbys.isEmpty() && members.size() > 1) {
            add(
                    vip,
                    INFO,
                    "NO_STANDBY",
                    "has",
                    "no standby: the definition excludes every member except node " + holder,
                    "to allow failover, change 'nodes' or 'nodeSelector' with 'quorumvip vip edit %s'");
        }
        for (MemberStatus standby : standbys) {
            Optional<Obstacle> reported = Obstacle.reported(standby.name(), vip);
            reported.filter(obstacle -> reported.equals(Obstacle.of(standby, vip)))
                    .filter(obstacle -> !obstacle.equals(Obstacle.UNCHECKED))
                    .filter(obstacle -> !(obstacle.equals(Obstacle.UNHEALTHY) && explained.contains(standby.name())))
                    .ifPresent(obstacle -> add(
                            vip,
                            WARNING,
                            "STANDBY_UNABLE",
                            "cannot",
                            "fail over to node " + standby.name() + ": the node " + obstacle.text(),
                            obstacle.remedyFor(List.of(standby.name()))));
        }
    }

    /** The placement's reason. Below feature level 3 the log has none, so the plain cases are derived here. */
    private Optional<Stay> stay(VipStatus vip, String holder) {
        StayStatus recorded = vip.stay();
        if (recorded != null) {
            return known(TransitionReason.values(), recorded.despite())
                    .flatMap(despite ->
                            known(Stay.Reason.values(), recorded.reason()).map(why -> new Stay(despite, why)));
        }
        boolean unhealthy = Obstacle.reported(holder, vip)
                .filter(Obstacle.UNHEALTHY::equals)
                .isPresent();
        boolean stuck = unhealthy
                && (isPaused(vip)
                        || members.stream()
                                .allMatch(member -> Obstacle.of(member, vip).isPresent()));
        return stuck
                ? Optional.of(new Stay(
                        TransitionReason.UNHEALTHY, isPaused(vip) ? Stay.Reason.PAUSED : Stay.Reason.NO_SUCCESSOR))
                : Optional.empty();
    }

    /** Empty for a word of a newer agent. */
    private static <E extends Enum<E>> Optional<E> known(E[] words, String word) {
        return Stream.of(words).filter(each -> each.name().equals(word)).findFirst();
    }

    private void stays(VipStatus vip, String holder, Stay stay) {
        Optional<Obstacle> own =
                Obstacle.reported(holder, vip).filter(obstacle -> !obstacle.equals(Obstacle.UNCHECKED));
        Map<Obstacle, List<String>> others =
                stay.reason() == Stay.Reason.NO_SUCCESSOR ? obstacles(vip, holder) : Map.of();
        List<String> steps = new ArrayList<>();
        own.or(() -> Optional.of(Obstacle.UNHEALTHY).filter(any -> stay.despite() == TransitionReason.UNHEALTHY))
                .ifPresent(obstacle -> steps.add(obstacle.remedyFor(List.of(holder))));
        if (stay.reason() == Stay.Reason.PAUSED) {
            steps.add("run 'quorumvip vip resume %s' to allow the move");
        } else if (stay.despite() == TransitionReason.MOVED) {
            steps.add("wait, or keep the virtual IP where it is with 'quorumvip vip move %s --to " + holder + "'");
        } else if (steps.isEmpty()) {
            steps.add(others.isEmpty() ? "add a member that can hold the virtual IP" : remedies(others));
        }
        add(
                vip,
                own.isPresent() ? CRITICAL : WARNING,
                "VIP_STAYS",
                "stays",
                "on node " + holder + " although " + stay.problem() + ": " + stay.obstacle()
                        + (others.isEmpty() ? "" : ". " + Obstacle.capitalized(text(others))),
                String.join(OR, steps));
    }

    private void unknownNames(VipStatus vip) {
        if (members.isEmpty()) {
            return;
        }
        unknownNames(
                vip,
                "'priorities'",
                Objects.requireNonNullElse(vip.spec().priorities(), Map.<String, Integer>of())
                        .keySet());
        unknownNames(vip, "'nodes'", Objects.requireNonNullElse(vip.spec().nodes(), List.of()));
        for (Object check : Objects.requireNonNullElse(vip.spec().healthChecks(), List.of())) {
            String nodes = Json.fields(check).get("nodes");
            if (nodes != null) {
                // A JSON array of node names, which need no escapes.
                unknownNames(
                        vip,
                        "the 'nodes' of a health check",
                        List.of(nodes.replaceAll("[\\[\\]\"]", "").split(",", -1)));
            }
        }
    }

    private void unknownNames(VipStatus vip, String field, Collection<String> names) {
        SortedSet<String> unknown = new TreeSet<>(names);
        members.forEach(member -> unknown.remove(member.name()));
        if (!unknown.isEmpty()) {
            add(
                    vip,
                    WARNING,
                    "UNKNOWN_MEMBER",
                    "refers",
                    "to a node that is not a member: " + Names.with(unknown, "is", "are") + " listed in " + field,
                    "check the names with 'quorumvip members list', and correct the definition with 'quorumvip vip edit %s'");
        }
    }

    /** The members other than {@code except} by what is in their way. */
    private Map<Obstacle, List<String>> obstacles(VipStatus vip, String except) {
        Map<String, Optional<Obstacle>> byNode = new TreeMap<>();
        vip.unable().forEach(unable -> byNode.put(unable.node(), Obstacle.reported(unable.node(), vip)));
        members.forEach(member -> byNode.put(member.name(), Obstacle.of(member, vip)));
        byNode.remove(except);
        Map<Obstacle, List<String>> obstacles = new LinkedHashMap<>();
        byNode.forEach((node, obstacle) -> obstacle.ifPresent(
                it -> obstacles.computeIfAbsent(it, any -> new ArrayList<>()).add(node)));
        return obstacles;
    }

    private static String text(Map<Obstacle, List<String>> obstacles) {
        return obstacles.entrySet().stream()
                .map(entry -> entry.getKey().textFor(entry.getValue()))
                .reduce((before, next) -> before + ". " + Obstacle.capitalized(next))
                .orElse("");
    }

    private static String remedies(Map<Obstacle, List<String>> obstacles) {
        return obstacles.entrySet().stream()
                .map(entry -> entry.getKey().remedyFor(entry.getValue()))
                .distinct()
                .collect(Collectors.joining(OR));
    }

    private static boolean isPaused(VipStatus vip) {
        return Boolean.TRUE.equals(vip.spec().paused());
    }
}
