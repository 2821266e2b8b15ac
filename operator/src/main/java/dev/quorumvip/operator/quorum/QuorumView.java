package dev.quorumvip.operator.quorum;

import dev.quorumvip.api.Finding;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.Severity;
import dev.quorumvip.api.TimingStatus;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.operator.runtime.Cause;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What is known of the agents' cluster at one moment.
 *
 * @param reach how much can be seen; VIPs and members are there only with {@link Reach#CONFIRMED}
 * @param detail why it is no more than that, for people; empty when all is well
 * @param confirmedAt when an agent last confirmed what it said, by this machine's wall clock; empty if none has
 * @param vips what the cluster says of each VIP, by name
 * @param members the cluster's members, by name
 * @param roster which members vote; empty without a quorum
 * @param timings the failover timings that agents run with, each once
 * @param agents what each agent said
 * @param findings the agents' findings, worst first; empty without a quorum
 * @param causes what keeps agents from serving; the most important first
 */
public record QuorumView(
        Reach reach,
        String detail,
        Optional<Instant> confirmedAt,
        Map<String, VipStatus> vips,
        Map<String, MemberStatus> members,
        Optional<Roster> roster,
        List<TimingStatus> timings,
        List<AgentSight> agents,
        Optional<List<Finding>> findings,
        List<Cause> causes) {
    /** Before the agents had time to answer. Nothing follows from it, not even that they cannot be reached. */
    public static final QuorumView NOTHING = new QuorumView(
            Reach.UNREACHABLE,
            "no agent has been queried yet",
            Optional.empty(),
            Map.of(),
            Map.of(),
            Optional.empty(),
            List.of(),
            List.of(),
            Optional.empty());

    public QuorumView {
        vips = Collections.unmodifiableMap(new TreeMap<>(vips));
        members = Collections.unmodifiableMap(new TreeMap<>(members));
        timings = List.copyOf(timings);
        agents = List.copyOf(agents);
        causes = List.copyOf(causes);
    }

    /** A view without causes. */
    public QuorumView(
            Reach reach,
            String detail,
            Optional<Instant> confirmedAt,
            Map<String, VipStatus> vips,
            Map<String, MemberStatus> members,
            Optional<Roster> roster,
            List<TimingStatus> timings,
            List<AgentSight> agents,
            Optional<List<Finding>> findings) {
        this(reach, detail, confirmedAt, vips, members, roster, timings, agents, findings, List.of());
    }

    /** The text, followed by a line for each cause. */
    public String withCauses(String text) {
        return causes.stream().map(cause -> "\n" + cause.message()).collect(Collectors.joining("", text, ""));
    }

    /**
     * The warnings and critical findings about a VIP, and those about no VIP in particular. Single VIPs are read more often than
     * the findings, so those about a state that soon passes count only while the VIP is in it.
     */
    public List<Finding> findingsOf(String name) {
        boolean unassigned =
                vip(name).filter(vip -> vip.state() == VipState.UNASSIGNED).isPresent();
        return findings.orElse(List.of()).stream()
                .filter(finding ->
                        finding.severity() != Severity.INFO && !finding.code().equals("VIP_MOVING"))
                .filter(finding -> unassigned || !finding.code().equals("VIP_UNASSIGNED"))
                .filter(finding -> finding.vips().isEmpty() || finding.vips().contains(name))
                .toList();
    }

    /** Whether what it says of VIPs holds now. */
    public boolean confirmed() {
        return reach == Reach.CONFIRMED;
    }

    /** What the cluster says of a VIP; empty if it has none of that name, or cannot say. */
    public Optional<VipStatus> vip(String name) {
        return Optional.ofNullable(vips.get(name));
    }

    /** Whether it says the same as another view, but for when that was confirmed. */
    boolean sameAs(QuorumView other) {
        return saysTheSameOfAll(other) && vips.equals(other.vips) && findings.equals(other.findings);
    }

    /** Whether what concerns every VIP is the same. */
    public boolean saysTheSameOfAll(QuorumView other) {
        return reach == other.reach
                && detail.equals(other.detail)
                && causes.equals(other.causes)
                && members.equals(other.members)
                && roster.equals(other.roster)
                && findings.isPresent() == other.findings.isPresent()
                && timings.equals(other.timings);
    }
}
