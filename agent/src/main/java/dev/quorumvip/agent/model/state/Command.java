package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.ReconfigurationEpoch;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.json.LeftOutWhenEmpty;
import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;

/**
 * The commands in the log. {@link ClusterState#apply} accepts or refuses each, with the same result on every node. A
 * refused one changes nothing.
 *
 * <p>Log files and snapshots have the names of these records and their components, so they must not be renamed.
 */
public sealed interface Command {
    /**
     * The feature level that a cluster must have for this to be in its log; {@link FeatureLevel} says how to add one.
     * The leader refuses commands that need a higher level than the cluster has.
     */
    default FeatureLevel neededLevel() {
        return FeatureLevel.BASE;
    }

    /**
     * The first entry of a cluster. The founder is its only member and its only voter.
     *
     * @param numbersAbove after a recovery: all grants and definitions get higher numbers than this
     * @param level the feature level that the cluster starts at. A recovered cluster has none here, because it keeps the level
     *     of the lost one
     * @param handsOutTo opens a {@link FoundingWindow} for these addresses, or for any machine if the list is empty
     */
    record Found(
            UUID clusterId,
            NodeId founder,
            String name,
            ClusterAddress address,
            @LeftOutWhenEmpty Optional<Long> numbersAbove,
            @LeftOutWhenEmpty Optional<FeatureLevel> level,
            @LeftOutWhenEmpty Optional<List<ClusterAddress>> handsOutTo)
            implements Command {

        /** Founds a cluster that hands its secret to nobody without a token. */
        public Found(
                UUID clusterId,
                NodeId founder,
                String name,
                ClusterAddress address,
                Optional<Long> numbersAbove,
                Optional<FeatureLevel> level) {
            this(clusterId, founder, name, address, numbersAbove, level, Optional.empty());
        }
        /** Founds a new cluster, at the newest level. */
        public Found(UUID clusterId, NodeId founder, String name, ClusterAddress address) {
            this(clusterId, founder, name, address, Optional.empty(), Optional.of(FeatureLevel.NEWEST));
        }

        @Override
        public FeatureLevel neededLevel() {
            return level.orElse(FeatureLevel.BASE);
        }
    }

    /** A node gets the cluster secret without a token. It is refused unless the {@link FoundingWindow} admits the node. */
    record HandOutSecret(NodeId node, ClusterAddress address) implements Command {

        @Override
        public FeatureLevel neededLevel() {
            return FeatureLevel.SIXTH;
        }
    }

    /** Records since when there has been no new member. Only {@code node} compares that time with its own clock. */
    record TimeFounding(NodeId node, long atEpochMillis) implements Command {

        @Override
        public FeatureLevel neededLevel() {
            return FeatureLevel.SIXTH;
        }
    }

    /** Ends the {@link FoundingWindow}. */
    record EndFounding() implements Command {

        @Override
        public FeatureLevel neededLevel() {
            return FeatureLevel.SIXTH;
        }
    }

    /**
     * A node becomes a member. If there is a member with the same address and another id, that one has lost its data
     * directory and begins to leave. A node that is already a member may get another name.
     */
    record AddMember(NodeId node, String name, ClusterAddress address) implements Command {}

    /**
     * A node becomes a member in place of {@code former}, which was its own earlier identity. If that is still a
     * member, it begins to leave.
     */
    record SucceedMember(NodeId node, String name, ClusterAddress address, NodeId former) implements Command {}

    /** A member begins to leave: it gets no more VIPs, and can no longer be a voter. */
    record StartRemoval(NodeId node) implements Command {}

    /**
     * A member's description of itself.
     *
     * @param labels its labels, by which VIPs select nodes. They count until a {@link LabelMember} sets others
     * @param macs the MAC addresses of its interfaces
     */
    record DescribeMember(NodeId node, SortedMap<String, String> labels, List<MacAddress> macs) implements Command {
        public DescribeMember {
            macs = List.copyOf(macs);
        }
    }

    /** Sets a member's labels. From then on, the labels in its own configuration do not count. */
    record LabelMember(NodeId node, SortedMap<String, String> labels) implements Command {}

    /** Starts or ends the draining of a member. A drained member gives its VIPs to other nodes and gets no new ones. */
    record DrainMember(NodeId node, boolean drained) implements Command {}

    /** Removes a leaving member that is no voter and holds no VIP. Its id can never be used again. */
    record DropMember(NodeId node) implements Command {}

    /** A node opens a session. Its older session ends, with all assignments to it. */
    record OpenSession(SessionId session) implements Command {}

    /**
     * A session ends because a majority of {@code version}'s voters durably closed it.
     *
     * @param version the voter set under which the closes were counted
     */
    record ExpireSession(SessionId session, VoterSetVersion version) implements Command {}

    /**
     * Creates or changes a VIP. One that has an owner can only be changed by that owner, and not with an older
     * generation than that of the last change.
     */
    record SetVip(String vip, VipDefinition definition) implements Command {
        @Override
        public FeatureLevel neededLevel() {
            return definition.neededLevel();
        }
    }

    /** Creates or changes a VIP, whoever owns it. */
    record TakeVip(String vip, VipDefinition definition) implements Command {
        @Override
        public FeatureLevel neededLevel() {
            return definition.neededLevel();
        }
    }

    /**
     * Gives a VIP without an owner another name and definition. Its holder keeps it, and serves the addresses that stay.
     *
     * @param to a name that no VIP has
     */
    record RenameVip(String vip, String to, VipDefinition definition) implements Command {
        @Override
        public FeatureLevel neededLevel() {
            return definition.neededLevel();
        }
    }

    /**
     * Changes nothing, and is refused unless the VIP is as expected. In a {@link Transaction} it guards a change that was
     * made from a copy. A VIP that is being deleted does not exist.
     *
     * @param revisions it must have one of them; empty if any will do
     */
    record ExpectVip(String vip, boolean exists, List<Long> revisions) implements Command {
        public ExpectVip {
            revisions = List.copyOf(revisions);
        }

        /** @param revision 0 if the VIP must not exist */
        public static ExpectVip at(String vip, long revision) {
            return new ExpectVip(vip, revision != 0, revision == 0 ? List.of() : List.of(revision));
        }

        /** @param revision empty if there is no such VIP */
        public boolean isMetBy(Optional<Long> revision) {
            return exists
                    ? revision.filter(now -> revisions.isEmpty() || revisions.contains(now))
                            .isPresent()
                    : revision.isEmpty();
        }
    }

    /** Like {@link ExpectVip}, for all labels of a member. */
    record ExpectLabels(NodeId node, SortedMap<String, String> labels) implements Command {}

    /** Applies all commands in order, or none if one of them is refused. */
    record Transaction(List<Command> commands) implements Command {
        public Transaction {
            commands = List.copyOf(commands);
        }

        @Override
        public FeatureLevel neededLevel() {
            return commands.stream()
                    .map(Command::neededLevel)
                    .max(FeatureLevel::compareTo)
                    .orElse(FeatureLevel.BASE);
        }
    }

    /**
     * A change that is refused if it grows the state beyond a {@linkplain StateSize size}. The limit is in the entry, so that agents
     * with different heaps decide alike.
     */
    record Limited(Command change, long mostBytes) implements Command {
        @Override
        public FeatureLevel neededLevel() {
            return Collections.max(List.of(FeatureLevel.SIXTH, change.neededLevel()));
        }
    }

    /** Deletes a VIP without an owner. It disappears when its holder has released it. */
    record DeleteVip(String vip) implements Command {}

    /** Deletes a VIP of that owner. */
    record DeleteOwnedVip(String vip, String owner) implements Command {}

    /** Deletes a VIP, whoever owns it. */
    record DeleteTakenVip(String vip) implements Command {}

    /**
     * Assigns a VIP to a session. This is the only way to become its holder.
     *
     * @param reason the reason, for display only
     * @param atEpochMillis the proposer's wall-clock time, for display only
     * @param passedOver the requested node, if the proposer knew of the request and chose another node. Any other request
     *     arrived after the choice, and remains
     */
    record Assign(
            String vip,
            SessionId session,
            TransitionReason reason,
            long atEpochMillis,
            @LeftOutWhenEmpty Optional<NodeId> passedOver)
            implements Command {
        public Assign(String vip, SessionId session, TransitionReason reason, long atEpochMillis) {
            this(vip, session, reason, atEpochMillis, Optional.empty());
        }

        @Override
        public FeatureLevel neededLevel() {
            return passedOver.isPresent() ? FeatureLevel.SIXTH : FeatureLevel.BASE;
        }
    }

    /** Moves a VIP to a node as soon as that can hold it. */
    record MoveVip(String vip, NodeId to) implements Command {}

    /**
     * Spreads VIPs evenly over the nodes that can hold them, once.
     *
     * @param together how many may move at the same time; 0 stops it
     */
    record Rebalance(int together) implements Command {}

    /**
     * Keeps VIPs spread evenly from now on.
     *
     * @param together how many may move at the same time; 0 stops it, and also a running {@link Rebalance}
     */
    record KeepEven(int together) implements Command {}

    /** Asks the holder to remove the addresses and to release the VIP. */
    record Revoke(String vip, GrantNumber grant, TransitionReason reason) implements Command {}

    /** The holder has removed the addresses and will never bind them under this grant again. */
    record Release(String vip, GrantNumber grant, SessionId session, TransitionReason reason) implements Command {}

    /**
     * The holder has removed the addresses that the VIP lost up to this amendment, and does not bind them again unless a later
     * one adds them.
     *
     * @param unbound the added addresses that it has not bound yet
     */
    record ConfirmAmendment(String vip, GrantNumber grant, DefinitionNumber revision, List<InetAddress> unbound)
            implements Command {
        public ConfirmAmendment {
            unbound = List.copyOf(unbound);
        }
    }

    /**
     * The holder is about to start the VIP's units. Refused unless all claims that precede this one are abandoned and listed.
     *
     * @param stopped the abandoned claims for whose stop time the holder has waited
     */
    record ClaimUnits(UnitClaim claim, List<GrantNumber> stopped) implements Command {
        public ClaimUnits {
            stopped = List.copyOf(stopped);
        }

        @Override
        public FeatureLevel neededLevel() {
            return FeatureLevel.SIXTH;
        }
    }

    /** Replaces the names of the VIPs for which a member's configuration lists units. */
    record ListUnits(NodeId node, List<String> vips) implements Command {
        public ListUnits {
            vips = List.copyOf(vips);
        }

        @Override
        public FeatureLevel neededLevel() {
            return FeatureLevel.SIXTH;
        }
    }

    /** After a recovery: the lost cluster's units may run for this long, so the first claim has to wait. */
    record AwaitLostUnits(long stopMillis) implements Command {
        @Override
        public FeatureLevel neededLevel() {
            return FeatureLevel.SIXTH;
        }
    }

    /** Records how long the move with this grant took, for display. */
    record RecordTiming(String vip, GrantNumber grant, TransitionTiming timing) implements Command {}

    /** Records that the addresses were bound under this grant, so that the next holder need not probe them. */
    record RecordClaim(String vip, GrantNumber grant) implements Command {}

    /** Records why a VIP stays on a holder that it should leave, or that this is over. It is for display only. */
    record RecordStay(String vip, GrantNumber grant, Optional<Stay> stay) implements Command {}

    /** Adds to {@link Observations#separate}, unless the definition has changed. */
    record RecordSeparateSubnets(String vip, DefinitionNumber definition, List<InetAddress> addresses)
            implements Command {
        public RecordSeparateSubnets {
            addresses = List.copyOf(addresses);
        }

        @Override
        public FeatureLevel neededLevel() {
            return FeatureLevel.SIXTH;
        }
    }

    /** Replaces {@link Observations#unanswered}, while the VIP is assigned under this grant. */
    record RecordUnanswered(String vip, GrantNumber grant, List<Observations.Unanswered> nodes) implements Command {
        public RecordUnanswered {
            nodes = List.copyOf(nodes);
        }

        @Override
        public FeatureLevel neededLevel() {
            return FeatureLevel.SIXTH;
        }
    }

    /**
     * Replaces a VIP's {@linkplain Vip#claimants claimants}.
     *
     * @param before the claimants that the leader knew. If they have changed since, the command is refused
     */
    record RecordClaimants(String vip, List<NodeId> before, List<NodeId> claimants) implements Command {
        public RecordClaimants {
            before = List.copyOf(before);
            claimants = List.copyOf(claimants);
        }

        @Override
        public FeatureLevel neededLevel() {
            return FeatureLevel.SIXTH;
        }
    }

    /**
     * Records that another machine has an address of a VIP, or that this is over. It is for display only.
     *
     * @param definition the definition that it refers to. Reports about an older one are refused
     */
    record ReportConflict(String vip, DefinitionNumber definition, Optional<VipConflict> conflict) implements Command {}

    /**
     * A leader is about to change the Raft group or the voters. Changes that were planned before are refused from now
     * on.
     */
    record OpenReconfiguration(ReconfigurationEpoch epoch) implements Command {}

    /**
     * Adds or removes one voter.
     *
     * @param epoch the epoch in which this was planned
     * @param from the version that is changed
     * @param voters the whole next set
     */
    record ChangeVoters(ReconfigurationEpoch epoch, VoterSetVersion from, SortedMap<NodeId, ClusterAddress> voters)
            implements Command {}

    /**
     * A majority of the voters before {@code version} have promised to acknowledge no more renewals under older
     * versions, and all their earlier acknowledgements have expired.
     */
    record Settled(VoterSetVersion version) implements Command {}

    /**
     * Raises the feature level, because all members support {@code level}. Later entries may need it. Agents that do
     * not support it stop here.
     */
    record RaiseLevel(FeatureLevel level) implements Command {
        @Override
        public FeatureLevel neededLevel() {
            return FeatureLevel.FIRST;
        }
    }
}
