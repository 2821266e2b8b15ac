package dev.quorumvip.agent.status;

import static dev.quorumvip.api.Severity.CRITICAL;
import static dev.quorumvip.api.Severity.INFO;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.PeerState;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.status.catalogue.Catalogue;
import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.agent.status.catalogue.Names;
import dev.quorumvip.api.BlockedPort;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.LaggingMember;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.QuorumState;
import dev.quorumvip.api.Severity;
import dev.quorumvip.api.Verdict;
import dev.quorumvip.api.VipState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the findings and the verdict from a status, and from what the members have reported about their own machines. */
public final class Diagnosis {
    private Diagnosis() {}

    /**
     * Returns the status with its verdict.
     *
     * @param reported the members' own findings, each with the member's name as its subject
     */
    public static NodeStatus of(NodeStatus status, List<Finding> reported) {
        return of(status, reported, Map.of());
    }

    /** @param running the silent members whose agents are known to run, by name */
    public static NodeStatus of(NodeStatus status, List<Finding> reported, Map<String, PeerState> running) {
        List<Finding> ofMachines = merged(
                reported.stream().map(finding -> onHolder(finding, status)).toList());
        Set<String> explained = reported.stream()
                .filter(FindingCode.HEALTH_CHECK_FAILS::matches)
                .map(Finding::subject)
                .collect(Collectors.toSet());
        List<Finding> findings = new ArrayList<>();
        if (!isConfirmed(status) && reported.stream().noneMatch(finding -> finding.severity() == CRITICAL)) {
            findings.add(unconfirmed(status));
        } else if (isConfirmed(status) && isUnknown(status)) {
            findings.add(Catalogue.describe(
                    new Diagnostic.StatusUnknown(status.node().name())));
        }
        findings.addAll(VipFindings.of(status.vips(), status.members(), explained));
        findings.addAll(ofPorts(Objects.requireNonNullElse(status.blockedPorts(), List.of())));
        findings.addAll(ofSilent(status.members(), running));
        findings.addAll(ofMachines);
        findings.addAll(ofCluster(status));
        findings.replaceAll(finding -> blamingCpu(finding, reported));
        // Without a quorum, all other findings may be outdated.
        findings.sort(Comparator.comparing(Finding::severity)
                .reversed()
                .thenComparing(finding -> !FindingCode.NO_QUORUM.matches(finding)));
        return status.withVerdict(verdict(status, findings, ofMachines), findings);
    }

    /** One finding for each port that members cannot reach. */
    public static List<Finding> ofPorts(List<BlockedPort> blocked) {
        return blocked.stream()
                .map(port -> new Diagnostic.PortBlocked(
                        blocked.stream()
                                .filter(other -> other.address().equals(port.address())
                                        && other.protocol().equals(port.protocol()))
                                .map(BlockedPort::from)
                                .sorted()
                                .toList(),
                        port.to(),
                        ClusterAddress.parse(port.address()),
                        port.protocol()))
                .distinct()
                .map(Catalogue::describe)
                .toList();
    }

    /** One finding for each member that does not answer. */
    public static List<Finding> ofSilent(List<MemberStatus> members, Map<String, PeerState> running) {
        return members.stream()
                .filter(member -> Boolean.FALSE.equals(member.live()))
                .map(member -> Catalogue.describe(Optional.ofNullable(running.get(member.name()))
                        .<Diagnostic>map(state -> new Diagnostic.MemberRuns(member.name(), member.address(), state))
                        .orElseGet(() -> new Diagnostic.MemberSilent(member.name(), member.address()))))
                .toList();
    }

    private static boolean isConfirmed(NodeStatus status) {
        return status.state() == MembershipState.MEMBER && status.quorum().state() == QuorumState.CONFIRMED;
    }

    /** The lease is this node's own. The members and VIPs may come from the leader, or from a moment without a lease. */
    private static boolean isUnknown(NodeStatus status) {
        return status.members().stream().allMatch(member -> member.live() == null)
                || status.vips().stream().anyMatch(vip -> vip.state() == VipState.UNKNOWN);
    }

    /** The fallback finding for an agent that does not report why its status is unconfirmed. */
    private static Finding unconfirmed(NodeStatus status) {
        String node = status.node().name();
        return Catalogue.describe(
                status.state() == MembershipState.MEMBER
                        ? new Diagnostic.NoQuorum(node, Optional.empty())
                        : new Diagnostic.OutsideCluster(node, status.state()));
    }

    private static List<Finding> ofCluster(NodeStatus status) {
        List<Diagnostic> found = new ArrayList<>();
        FailureTolerance tolerance = status.failureTolerance();
        if (tolerance != null && tolerance.failures() == 0) {
            found.add(new Diagnostic.NoFailureTolerance(tolerance));
        }
        for (MemberStatus member : status.members()) {
            if (member.drained()) {
                found.add(new Diagnostic.MemberDrained(member.name()));
            }
        }
        found.addAll(ProofViews.distantVoters(status.members()));
        FeatureLevelStatus level = status.featureLevel();
        for (LaggingMember member : level == null ? List.<LaggingMember>of() : level.keptDownBy()) {
            if (!member.reason().equals("SILENT")) {
                found.add(new Diagnostic.OlderRelease(member.name()));
            }
        }
        return found.stream().map(Catalogue::describe).toList();
    }

    private static Finding blamingCpu(Finding finding, List<Finding> reported) {
        boolean starved = Stream.of(FindingCode.NO_QUORUM, FindingCode.MEMBER_SILENT, FindingCode.PORT_BLOCKED)
                        .anyMatch(code -> code.matches(finding))
                && reported.stream()
                        .anyMatch(cpu -> FindingCode.CPU_STARVED.matches(cpu)
                                && cpu.subject().equals(finding.subject()));
        return starved ? Catalogue.causedByCpu(finding) : finding;
    }

    /** A kernel setting that would block a VIP is a risk on a standby, and an outage on the holder. */
    private static Finding onHolder(Finding finding, NodeStatus status) {
        boolean outage = FindingCode.SYSCTL_BLOCKS_VIP.matches(finding)
                && status.vips().stream()
                        .filter(vip ->
                                vip.holder() != null && vip.holder().name().equals(finding.subject()))
                        .anyMatch(vip ->
                                finding.vips().isEmpty() || finding.vips().contains(vip.name()));
        return outage
                ? new Finding(
                        CRITICAL,
                        finding.code(),
                        finding.subject(),
                        finding.vips(),
                        finding.cause(),
                        finding.nextStep())
                : finding;
    }

    /** Merges identical findings of different machines. */
    private static List<Finding> merged(List<Finding> reported) {
        Map<Finding, List<Finding>> alike = reported.stream()
                .collect(Collectors.groupingBy(
                        finding -> finding.about("").forVips(List.of()), LinkedHashMap::new, Collectors.toList()));
        return alike.entrySet().stream()
                .map(entry -> entry.getKey()
                        .about(Names.listed(entry.getValue().stream()
                                .map(Finding::subject)
                                .distinct()
                                .sorted()
                                .toList()))
                        .forVips(entry.getValue().stream()
                                .flatMap(finding -> finding.vips().stream())
                                .distinct()
                                .toList()))
                .toList();
    }

    private static Verdict verdict(NodeStatus status, List<Finding> findings, List<Finding> ofMachines) {
        List<Finding> problems =
                findings.stream().filter(finding -> finding.severity() != INFO).toList();
        if (problems.isEmpty()) {
            return new Verdict(Severity.OK, "all is well", summary(status));
        }
        Finding worst = problems.getFirst();

        return new Verdict(
                worst.severity(),
                (ofMachines.contains(worst) ? AgentText.locatedTitle(worst) : AgentText.title(worst))
                        + (problems.size() > 1 ? " (and " + (problems.size() - 1) + " more)" : ""),
                summary(status));
    }

    private static String summary(NodeStatus status) {
        if (status.state() != MembershipState.MEMBER) {
            return "This node holds no virtual IP.";
        } else if (!isConfirmed(status)) {
            return "This node has no quorum, so it cannot tell where the virtual IPs are. Members that still reach a "
                    + "majority continue to serve their virtual IPs.";
        } else if (isUnknown(status)) {
            return "This node cannot tell at the moment where the virtual IPs are, or which machines answer.";
        }
        int vips = status.vips().size();
        long held = status.vips().stream()
                .filter(vip -> vip.state() == VipState.HELD)
                .count();
        int members = status.members().size();
        long live = status.members().stream()
                .filter(member -> Boolean.TRUE.equals(member.live()))
                .count();
        FailureTolerance tolerance = status.failureTolerance();
        return (vips == 0
                                ? "No virtual IP is set. "
                                : (held == vips ? "" : held + " of ") + vips
                                        + (vips == 1 ? " virtual IP" : " virtual IPs") + " held.")
                        .strip()
                + " " + live + " of " + members + (members == 1 ? " machine answers." : " machines answer.")
                + (tolerance == null ? "" : " The cluster " + tolerance.summary() + ".");
    }
}
