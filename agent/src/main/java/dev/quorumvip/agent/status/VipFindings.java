package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.VipTrouble;
import dev.quorumvip.agent.model.finding.VipTrouble.NodeList;
import dev.quorumvip.agent.model.state.Stay;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.status.catalogue.Catalogue;
import dev.quorumvip.api.AddressConflictStatus;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.HolderStatus;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.Obstacle;
import dev.quorumvip.api.StayStatus;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.api.VipTransition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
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

/** The findings about VIPs. VIPs with the same problem share one finding. */
public final class VipFindings {
    private static final Set<Obstacle> ROLE_NOT_SEEN = Set.of(Obstacle.NOT_LIVE, Obstacle.UNCHECKED, Obstacle.NO_ROLE);

    private record Kind(boolean owned, VipTrouble trouble) {}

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
     * @param members empty if the members are unknown
     * @param explained members that have reported their failing health checks themselves
     */
    public static List<Finding> of(List<VipStatus> vips, List<MemberStatus> members, Set<String> explained) {
        VipFindings findings = new VipFindings(members, explained);
        vips.stream().filter(vip -> !vip.beingDeleted()).forEach(findings::examine);
        vips.stream()
                .filter(vip -> !vip.beingDeleted() && vip.spec().antiAffinity() != null)
                .collect(Collectors.groupingBy(
                        vip -> Objects.requireNonNull(vip.spec().antiAffinity()), TreeMap::new, Collectors.toList()))
                .forEach(findings::examineGroup);
        return findings.found.entrySet().stream()
                .map(entry -> Catalogue.describe(
                        new Diagnostic.OfVips(entry.getValue(), entry.getKey().owned, entry.getKey().trouble)))
                .toList();
    }

    private void add(VipStatus vip, VipTrouble trouble) {
        found.computeIfAbsent(new Kind(vip.spec().owner() != null, trouble), any -> new ArrayList<>())
                .add(vip.name());
    }

    private void examine(VipStatus vip) {
        AddressConflictStatus conflict = vip.addressConflict();
        if (conflict != null) {
            add(vip, new VipTrouble.Conflict(conflict));
        }
        roleConflict(vip);
        HolderStatus holder = vip.holder();
        if (vip.state() == VipState.UNASSIGNED && conflict == null) {
            add(vip, isPaused(vip) ? new VipTrouble.Paused(false) : new VipTrouble.Unassigned(obstacles(vip, "")));
        } else if (vip.state() == VipState.HELD && holder != null) {
            held(vip, holder.name());
        } else if (holder != null) {
            add(
                    vip,
                    stranded(holder)
                            .orElseGet(() -> new VipTrouble.Moving(holder.name(), vip.state() == VipState.RELEASING)));
        }
        unknownNames(vip);
    }

    /** The last holder has no obstacle for a conflict, so it counts unless its own check is in doubt. */
    private void roleConflict(VipStatus vip) {
        Map<String, Set<Obstacle>> obstacles = vip.obstaclesByNode();
        Set<String> nodes = new TreeSet<>(obstacles.keySet());
        nodes.removeIf(node -> !obstacles.getOrDefault(node, Set.of()).contains(Obstacle.ROLE_CONFLICT));
        Optional<String> lastHolder = Optional.ofNullable(vip.lastTransition())
                .map(VipTransition::to)
                .filter(node -> members.isEmpty()
                        || members.stream().map(MemberStatus::name).anyMatch(node::equals));
        lastHolder
                .filter(node -> obstacles.getOrDefault(node, Set.of()).stream()
                        .noneMatch(obstacle -> obstacle.isIntended() || ROLE_NOT_SEEN.contains(obstacle)))
                .ifPresent(nodes::add);
        if (nodes.size() > 1) {
            add(vip, new VipTrouble.RoleConflict(List.copyOf(nodes), lastHolder));
        }
    }

    /** Without the members, it is not known whether the VIPs could be further apart. */
    private void examineGroup(String group, List<VipStatus> vips) {
        if (members.isEmpty()) {
            return;
        }
        Set<String> meant = new HashSet<>();
        Map<String, List<VipStatus>> byHolder = new TreeMap<>();
        for (VipStatus vip : vips) {
            Map<String, Set<Obstacle>> obstacles = vip.obstaclesByNode();
            members.stream()
                    .map(MemberStatus::name)
                    .filter(node -> obstacles.getOrDefault(node, Set.of()).stream()
                            .noneMatch(obstacle -> obstacle.isIntended() || obstacle == Obstacle.NOT_READY))
                    .forEach(meant::add);
            HolderStatus holder = vip.holder();
            if (holder != null && vip.state() == VipState.HELD) {
                byHolder.computeIfAbsent(holder.name(), first -> new ArrayList<>())
                        .add(vip);
            }
        }
        int share = Math.ceilDiv(vips.size(), Math.max(meant.size(), 1));
        byHolder.forEach((holder, held) -> {
            if (held.size() > 1) {
                // The advice names no command, so VIPs with and without an owner share the finding.
                found.put(
                        new Kind(false, new VipTrouble.NotApart(group, holder, held.size() <= share)),
                        held.stream().map(VipStatus::name).toList());
            }
        });
    }

    private Optional<VipTrouble> stranded(HolderStatus holder) {
        boolean silent =
                members.stream().anyMatch(member -> member.id() == holder.id() && Boolean.FALSE.equals(member.live()));
        return Optional.of(ProofViews.votersThatStopTheLog(members))
                .filter(unwritable -> silent && !unwritable.isEmpty())
                .map(unwritable -> new VipTrouble.Stranded(holder.name(), unwritable));
    }

    private void held(VipStatus vip, String holder) {
        Map<String, Set<Obstacle>> obstacles = vip.obstaclesByNode();
        Set<Obstacle> own = obstacles.getOrDefault(holder, Set.of());
        Optional<Stay> stay = stay(vip, own.contains(Obstacle.UNHEALTHY) || own.contains(Obstacle.NO_ROLE));
        stay.ifPresent(why -> add(
                vip,
                new VipTrouble.Stays(
                        holder,
                        why,
                        own.stream()
                                .filter(Obstacle::needsAction)
                                .filter(Obstacle::isInability)
                                .findFirst(),
                        why.reason() == Stay.Reason.NO_SUCCESSOR ? obstacles(vip, holder) : Map.of())));
        if (stay.isEmpty() && isPaused(vip)) {
            add(vip, new VipTrouble.Paused(true));
        }
        if (own.contains(Obstacle.UNITS_NOT_LISTED)) {
            add(vip, new VipTrouble.WithoutUnits(holder));
        }
        if (own.contains(Obstacle.UNANSWERED)) {
            add(vip, new VipTrouble.Unanswered(holder));
        }
        own.stream()
                .filter(Obstacle::isOnlyDoubt)
                .forEach(doubt -> add(vip, new VipTrouble.ReachUnknown(holder, doubt)));
        List<String> standbys = members.stream()
                .map(MemberStatus::name)
                .filter(node -> !node.equals(holder))
                .filter(node -> obstacles.getOrDefault(node, Set.of()).stream().noneMatch(Obstacle::isIntended))
                .toList();
        if (standbys.isEmpty() && members.size() > 1) {
            add(vip, new VipTrouble.NoStandby(holder));
        }
        for (String standby : standbys) {
            // A member that can hold no VIP at all has a finding of its own.
            obstacles.getOrDefault(standby, Set.of()).stream()
                    .filter(Obstacle::needsAction)
                    .findFirst()
                    .filter(Obstacle::isInability)
                    .filter(obstacle -> obstacle != Obstacle.NO_ROLE)
                    .filter(obstacle -> !(obstacle == Obstacle.UNHEALTHY && explained.contains(standby)))
                    .ifPresent(obstacle -> add(vip, new VipTrouble.StandbyUnable(standby, obstacle)));
        }
    }

    /** Why the VIP stays, according to placement. Until the log has the reason, simple cases are derived here. */
    private Optional<Stay> stay(VipStatus vip, boolean unhealthy) {
        StayStatus recorded = vip.stay();
        if (recorded != null) {
            return known(TransitionReason.values(), recorded.despite())
                    .flatMap(despite ->
                            known(Stay.Reason.values(), recorded.reason()).map(why -> new Stay(despite, why)));
        }
        boolean stuck = unhealthy && (isPaused(vip) || vip.obstaclesByNode().size() >= members.size());
        return stuck
                ? Optional.of(new Stay(
                        TransitionReason.UNHEALTHY, isPaused(vip) ? Stay.Reason.PAUSED : Stay.Reason.NO_SUCCESSOR))
                : Optional.empty();
    }

    /** Looks up a constant by name. Empty for a value that only a newer agent knows. */
    private static <E extends Enum<E>> Optional<E> known(E[] words, String word) {
        return Stream.of(words).filter(each -> each.name().equals(word)).findFirst();
    }

    private void unknownNames(VipStatus vip) {
        if (members.isEmpty()) {
            return;
        }
        unknownNames(
                vip,
                NodeList.PRIORITIES,
                Objects.requireNonNullElse(vip.spec().priorities(), Map.<String, Integer>of())
                        .keySet());
        unknownNames(vip, NodeList.NODES, Objects.requireNonNullElse(vip.spec().nodes(), List.of()));
        for (Object check : Objects.requireNonNullElse(vip.spec().healthChecks(), List.of())) {
            String nodes = Json.fields(check).get("nodes");
            if (nodes != null) {
                // A JSON array of node names, which need no escapes.
                unknownNames(
                        vip,
                        NodeList.HEALTH_CHECK,
                        List.of(nodes.replaceAll("[\\[\\]\"]", "").split(",", -1)));
            }
        }
    }

    private void unknownNames(VipStatus vip, NodeList list, Collection<String> names) {
        SortedSet<String> unknown = new TreeSet<>(names);
        members.forEach(member -> unknown.remove(member.name()));
        if (!unknown.isEmpty()) {
            add(vip, new VipTrouble.UnknownMembers(list, List.copyOf(unknown)));
        }
    }

    /** The members other than {@code except}, grouped by their first obstacle. */
    private Map<Obstacle, List<String>> obstacles(VipStatus vip, String except) {
        Map<String, Set<Obstacle>> byNode = vip.obstaclesByNode();
        byNode.remove(except);
        Map<Obstacle, List<String>> obstacles = new LinkedHashMap<>();
        byNode.forEach((node, all) -> all.stream()
                .filter(obstacle -> !obstacle.isOnlyDoubt())
                .findFirst()
                .ifPresent(first -> obstacles
                        .computeIfAbsent(first, any -> new ArrayList<>())
                        .add(node)));
        return obstacles;
    }

    private static boolean isPaused(VipStatus vip) {
        return Boolean.TRUE.equals(vip.spec().paused());
    }
}
