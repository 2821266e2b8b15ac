package dev.quorumvip.agent.model.finding;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.PeerState;
import dev.quorumvip.agent.model.cluster.SecretAnswer;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.MembershipState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A problem, described by typed fields. A field holds text only if another program or agent wrote it. No field is a counter or an
 * age, because each change is sent to the voters.
 */
public sealed interface Diagnostic permits Diagnostic.OfCluster, Diagnostic.OfVips, MachineDiagnostic {
    /** A problem with the cluster, or with a node's membership. */
    sealed interface OfCluster extends Diagnostic {}

    /** VIPs with the same problem share one finding, unless only some of them have an owner. */
    record OfVips(List<String> vips, boolean owned, VipTrouble trouble) implements Diagnostic {}

    /** @param outage empty until a survey has {@linkplain Outage#isExplained explained} it */
    record NoQuorum(String node, Optional<Outage> outage) implements OfCluster {}

    /** There is no quorum, although the agents of some silent voters are running. */
    record NoQuorumThoughRunning(String node, Outage outage, Map<String, PeerState> running) implements OfCluster {}

    record NoFailureTolerance(FailureTolerance tolerance) implements OfCluster {}

    /** The node is in no cluster yet. */
    enum Awaits implements OfCluster {
        INSTRUCTION,
        INITIAL_PEERS,
        /** The other nodes answer, and the founding or the admission is being written. */
        WRITES,
        /** A cluster may still know this address. */
        CONTACT,
        /** The founder of a recovered cluster waits until the old cluster's leases have expired. */
        OLD_LEASES,
        /** A restarted member asks the others whether its disk was rolled back. */
        MEMBERS
    }

    /** @param lastAnswer the text of a member's last answer */
    record NotAdmitted(List<ClusterAddress> contacts, boolean refused, Optional<String> lastAnswer)
            implements OfCluster {}

    /** The member does not hand the cluster secret to this node. */
    record SecretWithheld(ClusterAddress member, SecretAnswer answer) implements OfCluster {}

    /** A restarted only voter cannot ask this member whether its disk was rolled back, because their secrets differ. */
    record SecretMayBeOutdated(ClusterAddress member) implements OfCluster {}

    /** The agent belongs to no cluster, and no other finding says why. */
    record OutsideCluster(String node, MembershipState state) implements OfCluster {}

    record ClusterReplaced(ClusterAddress founder) implements OfCluster {}

    record Removed() implements OfCluster {}

    record NameNotChanged(String name, String wanted) implements OfCluster {}

    record MemberSilent(String member, String address) implements OfCluster {}

    /** The member is silent, but an agent runs at its address. */
    record MemberRuns(String member, String address, PeerState state) implements OfCluster {}

    /** A node asks to join, although it belongs to another cluster. */
    record JoinerOfOtherCluster(String node, ClusterAddress address) implements OfCluster {}

    /** @param leaseNeeded the lease duration with which the round trip would be short enough */
    record VoterDistant(String voter, List<String> from, Duration leaseNeeded) implements OfCluster {}

    /** The finding's subject acknowledges leases, but its log does not follow. */
    record VoterWithoutLog() implements OfCluster {}

    /** The node has a lease, but no current view of the members and VIPs. */
    record StatusUnknown(String node) implements OfCluster {}

    /** The state has four fifths of the size that this agent accepts, or more. */
    record StateNearlyFull(long limitBytes) implements OfCluster {}

    record MemberDrained(String member) implements OfCluster {}

    record OlderRelease(String member) implements OfCluster {}

    /** These members run a release that does not support the base level, so this node waits. */
    record UpgradeBlocked(List<String> members) implements OfCluster {}

    /** @param protocol {@code TCP} or {@code UDP} */
    record PortBlocked(List<String> from, String to, ClusterAddress address, String protocol) implements OfCluster {}

    /** A node keeps asking to join, and does not react to the answers. */
    record JoinBlocked(String node, ClusterAddress address) implements OfCluster {}
}
