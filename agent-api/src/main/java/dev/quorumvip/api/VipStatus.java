package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What the answering node can confirm about one virtual IP. A holder is always named in the state HELD, and never in the
 * states UNASSIGNED and UNKNOWN.
 *
 * @param revision A number that increases with each change of spec.
 * @param addresses The addresses with their prefix lengths. The holder has all of these addresses.
 * @param keptWithoutQuorum True if the answering node keeps the virtual IP without a quorum, because of onQuorumLoss: keep.
 *     Another node may also hold the virtual IP.
 * @param unable Nodes that cannot serve the virtual IP now, as far as the answering node knows.
 * @param addressConflict Null if no conflict is known.
 * @param seen The MAC addresses that answered this node's last probe for the virtual IP. Empty on the holder.
 * @param lastTransition Null if the holder has never changed.
 * @param transitions The number of times the virtual IP has been assigned.
 * @param obstacles The reasons against members as the holder. Members that are not listed can hold the virtual IP. Absent
 *     without a quorum.
 */
public record VipStatus(
        @Schema(ref = Schema.VIP_NAME) String name,
        @Schema(min = 1) long revision,
        List<String> addresses,
        VipSpec spec,
        VipState state,
        @Nullable HolderStatus holder,
        boolean keptWithoutQuorum,
        List<InabilityStatus> unable,
        @Nullable AddressConflictStatus addressConflict,
        List<SightingStatus> seen,
        @Nullable VipTransition lastTransition,
        @Schema(min = 0) long transitions,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable StayStatus stay,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<ObstacleStatus> obstacles) {

    /**
     * Refuses contradictions.
     *
     * @throws IllegalArgumentException when a holder is named in a state without one, or none is in {@link
     *     VipState#HELD}, or one is kept without a quorum in a state that a quorum confirms
     */
    public VipStatus {
        addresses = List.copyOf(addresses);
        unable = List.copyOf(unable);
        seen = List.copyOf(seen);
        obstacles = obstacles == null ? null : List.copyOf(obstacles);
        if (holder != null && !state.namesHolder()) {
            throw new IllegalArgumentException("a virtual IP in the state " + state + " cannot have a holder");
        }
        if (keptWithoutQuorum && state != VipState.UNKNOWN) {
            throw new IllegalArgumentException(
                    "a virtual IP that stays on its holder without a quorum must be in the state UNKNOWN");
        }
        if (holder == null && state == VipState.HELD) {
            throw new IllegalArgumentException("a virtual IP in the state HELD must have a holder");
        }
    }

    /** A status without what only a quorum can tell: the reason to stay, and the obstacles. */
    public VipStatus(
            String name,
            long revision,
            List<String> addresses,
            VipSpec spec,
            VipState state,
            @Nullable HolderStatus holder,
            boolean keptWithoutQuorum,
            List<InabilityStatus> unable,
            @Nullable AddressConflictStatus addressConflict,
            List<SightingStatus> seen,
            @Nullable VipTransition lastTransition,
            long transitions) {
        this(
                name,
                revision,
                addresses,
                spec,
                state,
                holder,
                keptWithoutQuorum,
                unable,
                addressConflict,
                seen,
                lastTransition,
                transitions,
                null,
                null);
    }

    /** What another node tells, without what only that one has seen. */
    public VipStatus withoutSightings() {
        return withSeen(List.of());
    }

    /** The same, with other sightings. */
    public VipStatus withSeen(List<SightingStatus> sightings) {
        return new VipStatus(
                name,
                revision,
                addresses,
                spec,
                state,
                holder,
                keptWithoutQuorum,
                unable,
                addressConflict,
                sightings,
                lastTransition,
                transitions,
                stay,
                obstacles);
    }

    /**
     * The obstacles of each member that has any, by its name, the most fundamental one first.
     */
    public Map<String, Set<Obstacle>> obstaclesByNode() {
        Map<String, Set<Obstacle>> byNode = new TreeMap<>();
        BiConsumer<String, Obstacle> add =
                (node, obstacle) -> byNode.computeIfAbsent(node, first -> EnumSet.noneOf(Obstacle.class))
                        .add(obstacle);
        if (obstacles == null) {
            unable.forEach(each -> add.accept(each.node(), Obstacle.named(each.reason())));
        } else {
            for (ObstacleStatus each : obstacles) {
                Obstacle obstacle = Obstacle.named(each.reason());
                each.nodes().forEach(node -> add.accept(node, obstacle));
            }
        }
        return byNode;
    }

    /** Whether it was deleted, and its holder has not released it yet: that one is named no more. */
    public boolean beingDeleted() {
        return state == VipState.RELEASING && holder == null;
    }

    /** The same, kept by the answering node without a quorum. */
    public VipStatus withKeptWithoutQuorum() {
        return new VipStatus(
                name,
                revision,
                addresses,
                spec,
                VipState.UNKNOWN,
                null,
                true,
                List.of(),
                addressConflict,
                seen,
                lastTransition,
                transitions);
    }

    /** Whether the quorum, or the answering node's own valid lease, confirms the state. */
    @JsonProperty(value = "confirmed", access = JsonProperty.Access.READ_ONLY)
    public boolean confirmed() {
        return state != VipState.UNKNOWN;
    }
}
