package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.events.EventLog;
import dev.quorumvip.agent.model.state.Command.ExpectVip;
import dev.quorumvip.agent.model.state.VipChangeSet;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.api.ClusterStanding;
import dev.quorumvip.api.HealthReport;
import dev.quorumvip.api.HolderProbe;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.RebalancePolicy;
import dev.quorumvip.api.SubnetList;
import dev.quorumvip.api.VipList;
import dev.quorumvip.api.VipStatus;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * What the REST API asks of the agent. Any number of threads may call it at once.
 *
 * <p>Reads answer from memory. They throw {@link ClusterUnavailableException} if this node does not know the cluster's state and no
 * other node tells it, and instead of denying that something exists if no quorum confirms that.
 *
 * <p>Changes return when they are committed to the log. They throw {@link ClusterUnavailableException} if no majority of the voters
 * answers, and {@link ConflictException} if the cluster's state does not allow them. After an exception nothing has changed,
 * except that a change that timed out may still be committed. After {@link HttpLimits#HANDLING} the server itself answers
 * 503, and interrupts the call.
 *
 * <p>A change with a condition that is not met throws {@link ConflictException} with the reason {@code PRECONDITION_FAILED}.
 *
 * <p>{@code idOrName} is a member's number in decimal, or its name. If both match, the number wins.
 */
public interface ControlPlane extends Probes {
    /** How much longer than {@link HttpLimits#HANDLING} a change may take, because the cluster's disks are slow. */
    default Duration slowDiskAllowance() {
        return Duration.ZERO;
    }

    /** All that this node can confirm. */
    NodeStatus status();

    /** The state of this node itself, always from memory. */
    ClusterStanding standing();

    /** All VIPs, sorted by name. */
    VipList vips() throws ClusterUnavailableException;

    Optional<VipStatus> vip(String name) throws ClusterUnavailableException;

    /**
     * Creates a VIP, or replaces the one with the same name. Setting the same definition again changes nothing.
     *
     * @param takeOver whether to replace it also if it has another owner, or a newer version from the same owner
     * @return warnings for the user
     * @throws ConflictException if, for example, another VIP has one of its addresses
     * @throws InvalidRequestException if a field is wrong that only the agent can check
     */
    List<String> putVip(String name, VipDefinition definition, boolean takeOver, Optional<ExpectVip> condition)
            throws ClusterUnavailableException, ConflictException, InvalidRequestException;

    /**
     * Makes all of these changes, or none.
     *
     * @param dryRun whether to stop after the checks
     * @return warnings for the user
     */
    List<String> apply(VipChangeSet changes, List<ExpectVip> conditions, boolean dryRun) throws ControlPlaneException;

    /** Which of these changes would leave a served VIP without a node, as texts for the user. It changes nothing. */
    List<String> outages(VipChangeSet changes) throws ClusterUnavailableException;

    /**
     * Moves a VIP to a member.
     *
     * @throws ConflictException if that member may not have it, or cannot have it now
     */
    void moveVip(String name, String idOrName)
            throws UnknownNameException, ClusterUnavailableException, ConflictException;

    /**
     * Sets whether VIPs are spread evenly over the members, or stay where they are.
     *
     * @param together how many may move at the same time. It has no effect with {@link RebalancePolicy#NEVER}
     */
    void rebalance(RebalancePolicy policy, int together) throws ClusterUnavailableException;

    /**
     * Ends the downgrade window: raises the feature level to the newest one, unless it is there already.
     *
     * @throws ConflictException if a member does not answer or runs an older release
     */
    void finishUpgrade() throws ClusterUnavailableException, ConflictException;

    /**
     * Deletes a VIP.
     *
     * @return false if there was none with this name
     * @throws ConflictException if its owner is not the one in {@code claim}
     */
    boolean deleteVip(String name, DeleteClaim claim, Optional<ExpectVip> condition)
            throws ClusterUnavailableException, ConflictException;

    /** All members, sorted by number. */
    List<MemberStatus> members() throws ClusterUnavailableException;

    /**
     * Removes a member. It releases its VIPs, and can return only as a new member.
     *
     * @throws ConflictException if the cluster needs it
     */
    void removeMember(String idOrName) throws UnknownNameException, ClusterUnavailableException, ConflictException;

    /** Drains a member, which then hands over its VIPs and gets no others, or ends that. */
    void drainMember(String idOrName, boolean drained) throws UnknownNameException, ClusterUnavailableException;

    /**
     * Replaces a member's labels, also those from its own configuration.
     *
     * @param expected the labels that it must have now
     */
    void labelMember(String idOrName, SortedMap<String, String> labels, Optional<SortedMap<String, String>> expected)
            throws UnknownNameException, ClusterUnavailableException, ConflictException;

    /**
     * Tells this node to found a cluster or to join one. When this returns, the instruction is on disk.
     *
     * @throws InvalidRequestException if the addresses do not match this node's own
     * @throws ConflictException if the node already has another instruction, or belongs to a cluster
     * @throws ClusterUnavailableException if it was not written in time. It may still be written
     */
    void instruct(Instruction instruction)
            throws InvalidRequestException, ConflictException, ClusterUnavailableException;

    RecoveryPlane recovery();

    /** The results of the health checks that this node runs. */
    HealthReport health();

    /** Runs a health check more often for a few seconds. Returns false if this node does not run that check. */
    boolean expedite(String vip, String check);

    /** Whether this node holds the VIP at this moment. It asks no other node. */
    HolderProbe holds(String name);

    /** The subnets of this machine. */
    SubnetList subnets();

    /**
     * The cluster's latest events.
     *
     * @throws ClusterUnavailableException if this node has no current copy of the log
     */
    EventLog events() throws ClusterUnavailableException;

    /** The nodes' own addresses, which no VIP may have. */
    Set<InetAddress> nodeAddresses() throws ClusterUnavailableException;
}
