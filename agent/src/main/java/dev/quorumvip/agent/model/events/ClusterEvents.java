package dev.quorumvip.agent.model.events;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Assignment;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Stay;
import dev.quorumvip.agent.model.state.Transition;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.TransitionTiming;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.model.state.VipChanges;
import dev.quorumvip.agent.model.state.VipChanges.Changed;
import dev.quorumvip.agent.model.state.VipConflict;
import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.EventType;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.TransitionTimes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Derives what one log entry did from the states before and after it: first members, then voters, then VIPs. */
public final class ClusterEvents {
    private final long index;
    private final ClusterState before;
    private final ClusterState after;
    private final List<ClusterEvent> events = new ArrayList<>();
    private final List<Changed> changedVips;
    private final @Nullable Instant at;

    private ClusterEvents(long index, Optional<Instant> time, ClusterState before, ClusterState after) {
        this.index = index;
        this.before = before;
        this.after = after;
        this.changedVips = VipChanges.between(before, after);
        this.at = assignedAt().or(() -> time).orElse(null);
    }

    /**
     * The events of one entry, in an order that is the same on every node.
     *
     * @param index of the entry
     * @param time of the entry, if it has one
     * @param before the state that it was applied to
     * @param after the state that it led to
     */
    public static List<ClusterEvent> between(
            long index, Optional<Instant> time, ClusterState before, ClusterState after) {
        ClusterEvents entry = new ClusterEvents(index, time, before, after);
        entry.members();
        if (!before.voters().equals(after.voters())) {
            after.voters().ifPresent(entry::voters);
        }
        entry.changedVips.forEach(vip -> entry.vip(vip.name(), vip.before(), vip.after()));
        return entry.events;
    }

    /** The same in the form of the REST API. */
    public static TransitionTimes times(TransitionTiming timing) {
        return new TransitionTimes(
                0,
                timing.closedMillis().orElse(null),
                timing.committedMillis(),
                timing.boundMillis(),
                timing.announcedMillis().orElse(null),
                timing.detectionMillis().orElse(null),
                timing.clientOutageMillis().orElse(null));
    }

    private void members() {
        SortedSet<NodeId> all = new TreeSet<>(before.members().keySet());
        all.addAll(after.members().keySet());
        for (NodeId node : all) {
            @Nullable Member was = before.members().get(node);
            @Nullable Member is = after.members().get(node);
            if (was == null) {
                aboutMember(
                        EventType.MEMBER_JOINED,
                        node,
                        "at " + Objects.requireNonNull(is).address());
            } else if (is == null) {
                aboutMember(EventType.MEMBER_REMOVED, node, null);
            } else {
                if (is.leaving() && !was.leaving()) {
                    aboutMember(EventType.MEMBER_LEAVING, node, null);
                }
                if (is.drained() != was.drained()) {
                    aboutMember(is.drained() ? EventType.MEMBER_DRAINED : EventType.MEMBER_UNDRAINED, node, null);
                }
                if (was.open() && !is.open()) {
                    aboutMember(EventType.SESSION_EXPIRED, node, "session " + was.lastEpoch());
                }
            }
        }
    }

    private void voters(VoterSet now) {
        String names = now.members().keySet().stream().map(this::name).collect(Collectors.joining(", "));
        add(
                EventType.VOTERS_CHANGED,
                null,
                null,
                null,
                null,
                "version " + now.version().value() + ": " + names);
    }

    private void vip(String name, Optional<Vip> was, Optional<Vip> is) {
        Optional<Assignment> held = was.flatMap(Vip::assignment);
        Optional<Assignment> holds = is.flatMap(Vip::assignment);
        if (is.isPresent() && !sameDefinition(was, is.get())) {
            add(EventType.VIP_DEFINED, name, null, null, null, text(is.get().definition()));
        }
        if (held.isPresent() && holds.isEmpty()) {
            String because = is.flatMap(Vip::unassignedBecause)
                    .or(() -> held.get().revokedBecause())
                    .orElse(TransitionReason.VIP_DELETED)
                    .name();
            add(EventType.RELEASED, name, null, name(held.get().session().node()), because, null);
        }
        if (was.isPresent() && is.isEmpty()) {
            add(EventType.VIP_DELETED, name, null, null, null, null);
        }
        conflict(name, was.flatMap(Vip::conflict), is.flatMap(Vip::conflict));
        boolean assigned = holds.isPresent() && !grant(holds).equals(grant(held));
        if (!assigned) {
            holds.filter(now -> !now.revoked()).ifPresent(now -> stay(name, held.flatMap(Assignment::stay), now));
        }
        is.flatMap(Vip::lastTransition).ifPresent(transition -> {
            if (assigned) {
                moved(EventType.TRANSITION, name, transition, null);
            }
            boolean told = !assigned
                    && was.flatMap(Vip::lastTransition)
                            .flatMap(Transition::timing)
                            .isPresent();
            transition
                    .timing()
                    .filter(timing -> !told)
                    .ifPresent(timing -> moved(EventType.VIP_TIMING, name, transition, times(timing)));
        });
    }

    private void stay(String vip, Optional<Stay> was, Assignment now) {
        if (!was.equals(now.stay())) {
            String holder = name(now.session().node());
            now.stay()
                    .ifPresentOrElse(
                            stay -> add(
                                    EventType.VIP_STAYS,
                                    vip,
                                    holder,
                                    null,
                                    stay.reason().name(),
                                    "the virtual IP stays on its node although " + StayText.reasons(stay)),
                            () -> add(EventType.VIP_STAY_OVER, vip, holder, null, null, null));
        }
    }

    private void conflict(String vip, Optional<VipConflict> was, Optional<VipConflict> is) {
        if (was.equals(is)) {
            return;
        }
        is.ifPresentOrElse(
                now -> add(
                        EventType.ADDRESS_CONFLICT,
                        vip,
                        name(now.reporter()),
                        null,
                        now.kind().name(),
                        now.mac() + " has " + IpText.of(now.address())),
                () -> add(EventType.ADDRESS_CONFLICT_OVER, vip, null, null, null, null));
    }

    /**
     * Whether there is no new definition. A VIP that is being deleted and is set again has a new one. The event for a
     * deletion comes when the VIP has disappeared.
     */
    private static boolean sameDefinition(Optional<Vip> was, Vip is) {
        return is.deleted()
                || was.filter(v -> !v.deleted() && v.number().equals(is.number()))
                        .isPresent();
    }

    private static String text(VipDefinition definition) {
        InterfaceChoice choice = definition.interfaceChoice();
        return definition.addresses().stream()
                .collect(Collectors.groupingBy(
                        address -> choice.forAddress(address.ip()),
                        LinkedHashMap::new,
                        Collectors.mapping(VipAddress::toString, Collectors.joining(", "))))
                .entrySet()
                .stream()
                .map(group -> group.getValue()
                        + switch (group.getKey()) {
                            case InterfaceChoice.NodeDefault() -> "";
                            case InterfaceChoice.BySubnet() -> " on the interface of its subnet";
                            case InterfaceChoice named -> " on " + named.text();
                        })
                .collect(Collectors.joining("; "));
    }

    private static Optional<GrantNumber> grant(Optional<Assignment> assignment) {
        return assignment.map(Assignment::grant);
    }

    private void moved(EventType type, String vip, Transition transition, @Nullable TransitionTimes times) {
        events.add(new ClusterEvent(
                nextId(),
                Instant.ofEpochMilli(transition.atEpochMillis()),
                type,
                vip,
                null,
                transition.from().map(this::name).orElse(null),
                name(transition.to()),
                transition.reason().name(),
                times,
                null));
    }

    private void aboutMember(EventType type, NodeId node, @Nullable String detail) {
        add(type, null, name(node), null, null, detail);
    }

    private void add(
            EventType type,
            @Nullable String vip,
            @Nullable String member,
            @Nullable String from,
            @Nullable String reason,
            @Nullable String detail) {
        events.add(new ClusterEvent(nextId(), at, type, vip, member, from, null, reason, null, detail));
    }

    private String nextId() {
        return new EventId(index, events.size() + 1).toString();
    }

    private String name(NodeId node) {
        return after.member(node)
                .or(() -> before.member(node))
                .map(Member::name)
                .orElse("removed node " + node);
    }

    /** The time of the entry's assignments, which its other events share. */
    private Optional<Instant> assignedAt() {
        if (before.lastGrant() == after.lastGrant()) {
            return Optional.empty();
        }
        return changedVips.stream()
                .flatMap(vip -> vip.after().stream())
                .filter(v -> v.assignment()
                        .filter(a -> a.grant().value() > before.lastGrant())
                        .isPresent())
                .flatMap(v -> v.lastTransition().stream())
                .map(t -> Instant.ofEpochMilli(t.atEpochMillis()))
                .findFirst();
    }
}
