package dev.quorumvip.agent.status.catalogue;

import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.quorum.membership.Tolerance;
import dev.quorumvip.api.DurationText;
import dev.quorumvip.api.FailureTolerance;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Stream;

/** Why a cluster tolerates no failure, and what to do about it. */
public final class ToleranceText {
    static final String CHECK_LOG_PATH =
            "if this persists, check the MTU and the TCP connections between the voters, and read that agent's log";

    private ToleranceText() {}

    public static FailureTolerance of(Tolerance tolerance) {
        return new FailureTolerance(
                tolerance.failures(),
                tolerance.changing(),
                tolerance.limit().map(ToleranceText::advice).orElse(null));
    }

    /** The advice for a voter that is too distant. */
    static String slowerTiming(Duration lease) {
        String settings = Stream.of(FailoverProfile.values())
                .filter(profile -> profile.timing().leaseDuration().equals(lease))
                .map(profile -> "'failover-profile: " + profile.name().toLowerCase(Locale.ROOT) + "'")
                .findFirst()
                .orElse("'lease-duration: " + DurationText.of(lease) + "' and 'renew-interval: "
                        + DurationText.of(lease.dividedBy(LeaseTiming.RENEWALS_PER_LEASE)) + "'");
        return "set " + settings + " on all machines, or add a machine that is closer";
    }

    private static String advice(Tolerance.Limit limit) {
        String only = limit.onlyVoter()
                .map(voter -> "node " + voter + " is the only voter; ")
                .orElse("");
        String nodes = (limit.nodes().size() == 1 ? "node " : "nodes ") + String.join(", ", limit.nodes());
        return switch (limit.cause()) {
            case VOTERS_CHANGING -> "the voters are being changed; wait until the change is complete";
            case ONLY_VOTE_MOVING ->
                only + "its vote is about to move to " + nodes + ". Keep both machines running until then. "
                        + "If the vote has moved recently, that takes up to 5 minutes";
            case LINKS_UNTESTED -> "the links between the members are being tested; wait a few seconds";
            case ONE_VOTER_ALLOWED -> only + "raise --max-voters to 3 or more on all agents";
            case TOO_FEW_MEMBERS ->
                only + "add " + (limit.nodes().size() == 2 ? "a third machine" : "two more machines")
                        + " with 'quorumvip members add'. One of the three machines may be a witness";
            case SMALL_CONTROL_PLANE ->
                only
                        + "only control-plane machines and witnesses vote, so run three in all. 'quorumvip members add' adds a witness";
            case SILENT ->
                nodes
                        + " cannot be reached. Start the agent there and open its cluster port. Alternatively, add a machine";
            case STOPPING ->
                "the agent on " + nodes + " is stopping. Start it again when it has stopped, or add a machine";
            case BLOCKED ->
                "a link between " + nodes + " and a voter is blocked. Open the ports that 'quorumvip status' names";
            case UNPROVEN -> "a failover has not been rehearsed on " + nodes + " yet; wait a few seconds";
            case DISK ->
                "the disk of " + nodes + " cannot be written. Free space there, repair the disk, or add a machine";
            case WITHOUT_LOG -> "the log does not reach " + nodes + ". " + Names.capitalized(CHECK_LOG_PATH);
            case DISTANT ->
                "the round trip to " + nodes + " is too long for a failover. "
                        + Names.capitalized(slowerTiming(limit.leaseNeeded()));
            case DRAINED -> only + "undrain " + nodes + ", or add machines";
            case TOO_FEW_HOLDERS ->
                (limit.nodes().isEmpty() ? "no member" : "only " + nodes)
                        + " can hold virtual IPs. Undrain a member, repair a member's interface, or add a machine";
            case UNEXPLAINED -> only + "check the leader's log to find out why no other member becomes a voter";
        };
    }
}
