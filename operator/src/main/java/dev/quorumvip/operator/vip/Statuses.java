package dev.quorumvip.operator.vip;

import com.fasterxml.jackson.databind.EnumNamingStrategies.UpperCamelCaseStrategy;
import dev.quorumvip.api.AddressConflictStatus;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.Obstacle;
import dev.quorumvip.api.TransitionTimes;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.api.VipTransition;
import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.crd.HolderStatus;
import dev.quorumvip.crd.LastSeen;
import dev.quorumvip.crd.NodeStatus;
import dev.quorumvip.crd.QuorumStatus;
import dev.quorumvip.crd.TransitionStatus;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.crd.VirtualIPStatus;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.quorum.Reach;
import dev.quorumvip.operator.quorum.Roster;
import dev.quorumvip.operator.vip.Conditions.Word;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Computes a VirtualIP's status from what the agents report. It claims nothing that no quorum confirms. */
final class Statuses {
    /** Limits the size of a status. */
    private static final int FINDINGS_SHOWN = 5;

    private static final int NODES_SHOWN = 100;

    private Statuses() {}

    /**
     * The status now.
     *
     * @param vip the resource with its earlier status
     * @param acceptance whether the agents accept its spec
     * @param programmed whether the agents have exactly this definition
     */
    static VirtualIPStatus of(VirtualIP vip, QuorumView view, Acceptance acceptance, boolean programmed, Instant now) {
        VirtualIPStatus before = Optional.ofNullable(vip.getStatus()).orElse(nothing());
        Optional<VipStatus> told = view.vip(vip.getMetadata().getName()).filter(status -> belongs(status, vip));
        List<NodeStatus> nodes =
                told.map(status -> nodes(status, view.members().values())).orElse(List.of());
        List<String> eligible = nodes.stream()
                .filter(node -> Boolean.TRUE.equals(node.eligible()))
                .map(NodeStatus::name)
                .toList();
        Map<String, Word> words = words(vip.getSpec(), view, told, acceptance, programmed);
        words.putIfAbsent(ConditionType.HEALTHY, findings(vip, view));
        List<String> addresses =
                told.map(VipStatus::addresses).orElse(vip.getSpec().addresses());
        long generation = vip.getMetadata().getGeneration();
        return new VirtualIPStatus(
                generation,
                told.map(VipStatus::revision).orElse(null),
                addresses,
                String.join(",", addresses),
                told.filter(status -> status.state() == VipState.HELD)
                        .map(VipStatus::holder)
                        .map(h -> new HolderStatus(h.name(), h.interfaceNames(), h.mac(), h.since()))
                        .orElse(null),
                eligible,
                told.map(VipStatus::transitions).orElse(before.transitions()),
                told.flatMap(status -> Optional.ofNullable(status.lastTransition()))
                        .map(Statuses::transition)
                        .orElse(before.lastTransition()),
                nodes,
                lastSeen(view, before),
                Conditions.of(Conditions.TYPES, words, before.conditions(), generation, now),
                told.flatMap(Statuses::lastFailoverAt).orElse(before.lastFailoverAt()),
                view.roster().map(Statuses::voters).orElse(null));
    }

    /** The status when no operator is left to keep it current. */
    static VirtualIPStatus unobserved(VirtualIP vip, Instant now) {
        VirtualIPStatus before = Optional.ofNullable(vip.getStatus()).orElse(nothing());
        Word unknown =
                Word.unknown("OperatorStopped", "no operator is running, so the state of the agents is not known");
        Map<String, Word> words = new HashMap<>();
        Conditions.TYPES.forEach(type -> words.put(type, unknown));
        // Keeps Accepted: it decides between VirtualIPs with the same address, and does not become stale.
        Conditions.current(vip, ConditionType.ACCEPTED)
                .ifPresent(was -> words.put(
                        ConditionType.ACCEPTED, new Word(was.getStatus(), was.getReason(), was.getMessage())));
        long generation = vip.getMetadata().getGeneration();
        return new VirtualIPStatus(
                generation,
                null,
                before.addresses(),
                before.addressSummary(),
                null,
                List.of(),
                before.transitions(),
                before.lastTransition(),
                List.of(),
                before.holder() == null
                        ? before.lastSeen()
                        : new LastSeen(before.holder().node(), now),
                Conditions.of(Conditions.TYPES, words, before.conditions(), generation, now),
                before.lastFailoverAt(),
                null);
    }

    /** Neither the first assignment nor a reassignment to the same node is a failover. */
    private static Optional<Instant> lastFailoverAt(VipStatus vip) {
        return Optional.ofNullable(vip.lastTransition())
                .filter(last -> vip.transitions() > 1 && !Objects.equals(last.from(), last.to()))
                .map(last -> Objects.requireNonNullElse(transition(last).boundAt(), last.at()));
    }

    private static QuorumStatus voters(Roster roster) {
        return new QuorumStatus(
                roster.tolerance().failures(),
                roster.voters(),
                roster.spares().stream().limit(NODES_SHOWN).toList());
    }

    private static Word faultTolerant(FailureTolerance tolerance) {
        String message = tolerance.summary() + (tolerance.advice() == null ? "" : ": " + tolerance.advice());
        return tolerance.failures() > 0 ? Word.yes("SurvivesFailures", message) : Word.no("SurvivesNoFailure", message);
    }

    /** The status of a new object. */
    static VirtualIPStatus nothing() {
        return new VirtualIPStatus(
                null, null, List.of(), null, null, List.of(), null, null, List.of(), null, List.of(), null, null);
    }

    /** Whether the agents' VIP belongs to this object. */
    static boolean belongs(VipStatus status, VirtualIP vip) {
        return ControlPlaneVips.isMirror(vip)
                ? ControlPlaneVips.isMirrored(status)
                : VipSpecs.owner(vip).equals(status.spec().owner());
    }

    private static Map<String, Word> words(
            VirtualIPSpec spec, QuorumView view, Optional<VipStatus> told, Acceptance acceptance, boolean programmed) {
        Map<String, Word> words = new HashMap<>();
        words.put(ConditionType.ACCEPTED, accepted(acceptance));
        words.put(ConditionType.QUORUM_AVAILABLE, quorum(view));
        if (!view.confirmed()) {
            Word unknown = Word.unknown(unreachable(view.reach()), view.withCauses(view.detail()));
            Conditions.TYPES.forEach(type -> words.putIfAbsent(type, unknown));
            return words;
        }
        words.put(ConditionType.PROGRAMMED, programmed(programmed, told, acceptance));
        Word ready = ready(spec, told, acceptance, view.members());
        words.put(
                ConditionType.READY,
                lacksAgents(view, told, acceptance)
                        ? new Word(ready.status(), ready.reason(), view.withCauses(ready.message()))
                        : ready);
        words.put(ConditionType.HOLDER_HEALTHY, healthy(told));
        words.put(ConditionType.ADDRESS_CONFLICT, conflict(told));
        view.roster().ifPresent(roster -> words.put(ConditionType.FAULT_TOLERANT, faultTolerant(roster.tolerance())));
        return words;
    }

    /** Whether the view's causes may be why the VIP is not served. */
    static boolean lacksAgents(VirtualIP vip, QuorumView view, Acceptance acceptance) {
        return lacksAgents(
                view, view.vip(vip.getMetadata().getName()).filter(status -> belongs(status, vip)), acceptance);
    }

    private static boolean lacksAgents(QuorumView view, Optional<VipStatus> told, Acceptance acceptance) {
        return !view.confirmed()
                || told.map(status -> status.state() == VipState.UNASSIGNED
                                && status.addressConflict() == null
                                && !Boolean.TRUE.equals(status.spec().paused())
                                && !isAssignable(
                                        obstacles(status, view.members().values())))
                        .orElse(acceptance instanceof Acceptance.Open);
    }

    private static boolean isAssignable(Map<String, List<Obstacle>> obstacles) {
        return obstacles.values().stream().anyMatch(Set.of(List.of(), List.of(Obstacle.UNREPORTED))::contains);
    }

    private static Word accepted(Acceptance acceptance) {
        return switch (acceptance) {
            case Acceptance.Accepted accepted -> Word.yes("Accepted", "");
            case Acceptance.Told told ->
                Word.unknown("Pending", "the agents have accepted the spec, but have not applied it yet");
            case Acceptance.Refused(String reason, String message) -> Word.no(reason, message);
            case Acceptance.Open(String message) -> Word.unknown("Pending", message == null ? "" : message);
        };
    }

    private static Word quorum(QuorumView view) {
        return switch (view.reach()) {
            case CONFIRMED -> Word.yes("MajorityAnswers", "");
            case NO_QUORUM -> Word.no("QuorumLost", view.withCauses(view.detail()));
            case NO_AGENTS, UNFORMED, UNREACHABLE, SPLIT ->
                Word.unknown(unreachable(view.reach()), view.withCauses(view.detail()));
        };
    }

    private static String unreachable(Reach reach) {
        return switch (reach) {
            case NO_AGENTS -> "NoAgents";
            case UNFORMED -> "NotFormed";
            case UNREACHABLE -> "AgentsUnreachable";
            case NO_QUORUM -> "QuorumLost";
            case SPLIT -> "SeveralClusters";
            case CONFIRMED -> throw new IllegalArgumentException("the cluster is reachable");
        };
    }

    private static Word programmed(boolean programmed, Optional<VipStatus> told, Acceptance acceptance) {
        if (programmed) {
            return Word.yes("Programmed", "");
        }
        String message = told.isPresent()
                ? "the agents still use a different definition of this VIP"
                : "the agents have no definition of this VIP";
        return Word.no(acceptance instanceof Acceptance.Refused ? "NotAccepted" : "Pending", message);
    }

    private static Word ready(
            VirtualIPSpec spec, Optional<VipStatus> told, Acceptance acceptance, Map<String, MemberStatus> members) {
        if (told.isEmpty()) {
            return acceptance instanceof Acceptance.Refused(String reason, String message)
                    ? Word.no("NotAccepted", message)
                    : Word.no("Pending", "the agents have no definition of this VIP yet");
        }
        VipStatus status = told.get();
        return switch (status.state()) {
            case HELD -> Word.yes("Held", "");
            case ASSIGNED -> Word.no("Binding", holder(status) + " is about to bind the VIP");
            case RELEASING -> Word.no("Moving", holder(status) + " is releasing the VIP");
            case UNKNOWN -> Word.unknown("QuorumLost", "the holder cannot be confirmed without a quorum");
            case UNASSIGNED -> nowhere(spec, status, members);
        };
    }

    /** Why no node has the VIP. Names the problem that has to be solved first. */
    private static Word nowhere(VirtualIPSpec spec, VipStatus status, Map<String, MemberStatus> members) {
        AddressConflictStatus conflict = status.addressConflict();
        if (conflict != null) {
            return Word.no("AddressConflict", text(conflict));
        }
        if (Boolean.TRUE.equals(status.spec().paused())) {
            return Word.no("Paused", "the VIP is paused, so it is not assigned to any node");
        }
        Map<String, List<Obstacle>> obstacles = obstacles(status, members.values());
        if (isAssignable(obstacles)) {
            return Word.no("Unassigned", "no node holds the VIP yet");
        }
        String why = obstacles.entrySet().stream()
                .map(node -> "node " + node.getKey() + " "
                        + node.getValue().stream()
                                .map(each -> Exclusions.predicate(
                                        each,
                                        spec,
                                        Objects.requireNonNull(members.get(node.getKey()))
                                                .labels()))
                                .collect(Collectors.joining(" and ")))
                .limit(8)
                .collect(Collectors.joining("; "));
        return Word.no(
                commonReason(obstacles.values()).orElse("NoEligibleNode"),
                "no node is eligible to hold the VIP: " + (why.isEmpty() ? "the cluster has no nodes" : why));
    }

    /** The reason that all live and selected nodes have in common, such as a missing interface; empty if they differ. */
    private static Optional<String> commonReason(Collection<List<Obstacle>> nodes) {
        List<List<Obstacle>> there = nodes.stream()
                .filter(all -> !all.contains(Obstacle.NOT_LIVE) && all.stream().noneMatch(Obstacle::isIntended))
                .distinct()
                .toList();
        return there.size() == 1 && there.getFirst().size() == 1
                ? Optional.of(camelCase(there.getFirst().getFirst().name()))
                : Optional.empty();
    }

    /** The agents' reasons why each member is not eligible; none if it is. */
    private static Map<String, List<Obstacle>> obstacles(VipStatus vip, Collection<MemberStatus> members) {
        Map<String, Set<Obstacle>> reported = vip.obstaclesByNode();
        Map<String, List<Obstacle>> byNode = new TreeMap<>();
        members.forEach(member -> byNode.put(
                member.name(),
                reported.getOrDefault(member.name(), Set.of()).stream()
                        .filter(each -> !each.isOnlyDoubt())
                        .toList()));
        return byNode;
    }

    private static List<NodeStatus> nodes(VipStatus vip, Collection<MemberStatus> members) {
        Map<String, List<Obstacle>> obstacles = obstacles(vip, members);
        // Only the agent that answered the operator reports which MAC address it sees behind the VIP.
        Optional<String> seen = vip.seen().stream()
                .flatMap(sighting -> sighting.macs().stream())
                .findFirst();
        return members.stream()
                .limit(NODES_SHOWN)
                .map(member -> {
                    List<String> reasons = obstacles.getOrDefault(member.name(), List.of()).stream()
                            .map(each -> camelCase(each.name()))
                            .toList();
                    return new NodeStatus(
                            member.name(), reasons.isEmpty(), reasons, member.self() ? seen.orElse(null) : null);
                })
                .toList();
    }

    /** Converts a code of the agents to Kubernetes' spelling: {@code OTHER_TIMING} to {@code OtherTiming}. */
    private static String camelCase(String code) {
        return UpperCamelCaseStrategy.INSTANCE.convertEnumToExternalName(code);
    }

    private static Word healthy(Optional<VipStatus> told) {
        Optional<String> holder = told.filter(status -> status.state().namesHolder())
                .flatMap(status -> Optional.ofNullable(status.holder()))
                .map(dev.quorumvip.api.HolderStatus::name);
        if (holder.isEmpty()) {
            return Word.unknown("NoHolder", "");
        }
        return told.get().unable().stream()
                .filter(unable -> unable.node().equals(holder.get()))
                .findFirst()
                .map(unable -> Word.no(camelCase(unable.reason()), holder.get() + " cannot serve the VIP"))
                .orElse(Word.yes("Healthy", ""));
    }

    /** The condition {@code Healthy}: the agents' findings about a VIP, its nodes and the cluster. */
    private static Word findings(VirtualIP vip, QuorumView view) {
        if (view.findings().isEmpty()) {
            return Word.unknown("NotReported", "the agents have not reported their findings");
        }
        List<Finding> findings = view.findingsOf(vip.getMetadata().getName());
        if (findings.isEmpty()) {
            return Word.yes("NoFindings", "");
        }
        String shown = findings.stream()
                .limit(FINDINGS_SHOWN)
                .map(finding -> finding.severity() + " [" + finding.subject() + "] " + cause(finding, vip, view)
                        + (finding.nextStep().isEmpty() ? "" : ". Next step: " + finding.nextStep()))
                .collect(Collectors.joining("\n"));
        return Word.no(
                camelCase(findings.getFirst().code()),
                shown
                        + (findings.size() > FINDINGS_SHOWN
                                ? "\nTo see all findings, run 'quorumvip status' in an agent Pod"
                                : ""));
    }

    /** The agents would blame a nodeSelector for node expressions, so the operator explains those itself. */
    private static String cause(Finding finding, VirtualIP vip, QuorumView view) {
        return view.vip(vip.getMetadata().getName())
                .filter(status -> finding.code().equals("VIP_UNASSIGNED")
                        && !vip.getSpec().nodeExpressions().isEmpty())
                .map(status -> nowhere(vip.getSpec(), status, view.members()).message())
                .orElse(finding.cause());
    }

    private static Word conflict(Optional<VipStatus> told) {
        return told.flatMap(status -> Optional.ofNullable(status.addressConflict()))
                .map(conflict -> Word.yes(camelCase(conflict.occasion()), text(conflict)))
                .orElse(Word.no("NoConflict", ""));
    }

    private static String text(AddressConflictStatus conflict) {
        String remedy = conflict.remedy() == null
                ? ""
                : ". To remove the address, run this command on the machine that uses it: " + conflict.remedy();
        return "node " + conflict.node() + " detected that " + conflict.address() + " is in use by "
                + conflict.claimant() + remedy;
    }

    private static String holder(VipStatus status) {
        dev.quorumvip.api.HolderStatus holder = status.holder();
        return holder == null ? "a node" : holder.name();
    }

    /** The last known holder, while no quorum confirms the current one. */
    private static @Nullable LastSeen lastSeen(QuorumView view, VirtualIPStatus before) {
        if (view.confirmed()) {
            return null;
        }
        return before.holder() == null
                ? before.lastSeen()
                : new LastSeen(before.holder().node(), view.confirmedAt().orElse(null));
    }

    private static TransitionStatus transition(VipTransition transition) {
        TransitionTimes times = transition.times();
        Instant detected = times == null
                ? null
                : transition.at().minusMillis(times.closedMillis() == null ? 0 : times.closedMillis());
        return new TransitionStatus(
                transition.from(),
                transition.to(),
                transition.reason(),
                detected == null ? transition.at() : detected,
                detected == null || times == null ? null : detected.plusMillis(times.boundMillis()),
                detected == null || times == null || times.announcedMillis() == null
                        ? null
                        : detected.plusMillis(times.announcedMillis()),
                transition.durationMillis(),
                times == null ? null : times.clientOutageMillis());
    }

    static Optional<Condition> condition(@Nullable VirtualIPStatus status, String type) {
        return status == null ? Optional.empty() : Conditions.find(status.conditions(), type);
    }
}
