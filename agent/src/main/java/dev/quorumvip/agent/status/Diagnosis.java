package dev.quorumvip.agent.status;

import static dev.quorumvip.api.Severity.CRITICAL;
import static dev.quorumvip.api.Severity.INFO;
import static dev.quorumvip.api.Severity.WARNING;

import dev.quorumvip.agent.serving.local.CpuStarvation;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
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
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Derives the findings and the verdict from a status, and from what the members have reported about their own machines. */
public final class Diagnosis {
    /** The code of a finding about ports that members cannot reach. */
    public static final String PORT_BLOCKED = "PORT_BLOCKED";

    private static final String MEMBER_SILENT = "MEMBER_SILENT";
    private static final String CLUSTER = "cluster";

    private Diagnosis() {}

    /**
     * The status with its verdict.
     *
     * @param reported the members' own findings, each with the member's name as its subject
     */
    public static NodeStatus of(NodeStatus status, List<Finding> reported) {
        List<Finding> ofMachines = merged(
                reported.stream().map(finding -> onHolder(finding, status)).toList());
        Set<String> explained = reported.stream()
                .filter(finding -> finding.code().equals(MachineFindings.CHECK_FAILS))
                .map(Finding::subject)
                .collect(Collectors.toSet());
        List<Finding> findings = new ArrayList<>();
        if (!isConfirmed(status) && reported.stream().noneMatch(finding -> finding.severity() == CRITICAL)) {
            findings.add(unconfirmed(status));
        }
        findings.addAll(VipFindings.of(status.vips(), status.members(), explained));
        findings.addAll(ofPorts(Objects.requireNonNullElse(status.blockedPorts(), List.of())));
        findings.addAll(ofSilent(status.members()));
        findings.addAll(ofMachines);
        findings.addAll(ofCluster(status));
        findings.replaceAll(finding -> blamingCpu(finding, reported));
        // Without a quorum, whatever else is known may be outdated.
        findings.sort(Comparator.comparing(Finding::severity)
                .reversed()
                .thenComparing(finding -> !finding.code().equals(MachineFindings.NO_QUORUM)));
        return status.withVerdict(verdict(status, findings, ofMachines), findings);
    }

    /** The status itself if it has a verdict. That of an agent before 0.3.0 gets one here, with its warnings as findings. */
    public static NodeStatus ensured(NodeStatus status) {
        if (status.verdict() != null && status.findings() != null) {
            return status;
        }
        Set<String> derived =
                ofSilent(status.members()).stream().map(Finding::sentence).collect(Collectors.toSet());
        return of(
                status,
                status.warnings().stream()
                        .filter(warning -> !derived.contains(warning))
                        .map(warning -> Finding.of(WARNING, "AGENT_WARNING", warning, "")
                                .about(status.node().name()))
                        .toList());
    }

    /** One finding for each port that members cannot reach. */
    public static List<Finding> ofPorts(List<BlockedPort> blocked) {
        return blocked.stream()
                .map(port -> {
                    String from = blocked.stream()
                            .filter(other -> other.address().equals(port.address())
                                    && other.protocol().equals(port.protocol()))
                            .map(BlockedPort::from)
                            .sorted()
                            .collect(Collectors.joining(", "));
                    return Finding.of(
                                    WARNING,
                                    PORT_BLOCKED,
                                    from + " cannot reach " + port.to() + " at " + port.address() + " over "
                                            + port.protocol(),
                                    "open " + port.protocol() + " port "
                                            + ClusterAddress.parse(port.address())
                                                    .port() + " in the firewalls between these machines")
                            .about(port.to());
                })
                .distinct()
                .toList();
    }

    /** One finding for each member that does not answer. */
    public static List<Finding> ofSilent(List<MemberStatus> members) {
        return members.stream()
                .filter(member -> Boolean.FALSE.equals(member.live()))
                .map(member -> Finding.of(
                                WARNING,
                                MEMBER_SILENT,
                                "member " + member.name() + " at " + member.address() + " does not answer",
                                "start it again, or remove it with 'quorumvip members remove " + member.name() + "'")
                        .about(member.name()))
                .toList();
    }

    private static boolean isConfirmed(NodeStatus status) {
        return status.state() == MembershipState.MEMBER && status.quorum().state() == QuorumState.CONFIRMED;
    }

    /** For an agent that does not say itself why it confirms nothing. */
    private static Finding unconfirmed(NodeStatus status) {
        String node = status.node().name();
        return status.state() == MembershipState.MEMBER
                ? MachineFindings.noQuorum(node).about(node)
                : Finding.of(
                                CRITICAL,
                                MachineFindings.NO_CLUSTER,
                                node + " is in no cluster: its state is '"
                                        + status.state().name().toLowerCase(Locale.ROOT) + "'",
                                "read the agent's log")
                        .about(node);
    }

    private static List<Finding> ofCluster(NodeStatus status) {
        List<Finding> findings = new ArrayList<>();
        FailureTolerance tolerance = status.failureTolerance();
        if (tolerance != null && tolerance.failures() == 0) {
            findings.add(Finding.of(
                            WARNING,
                            "NO_FAILURE_TOLERANCE",
                            "the cluster " + tolerance.summary(),
                            Objects.requireNonNullElse(tolerance.advice(), ""))
                    .about(CLUSTER));
        }
        for (MemberStatus member : status.members()) {
            if (member.drained()) {
                findings.add(Finding.of(
                                INFO,
                                "MEMBER_DRAINED",
                                member.name() + " is drained: no virtual IPs are assigned to it",
                                "after the maintenance, run 'quorumvip node undrain " + member.name() + "'")
                        .about(member.name()));
            }
        }
        FeatureLevelStatus level = status.featureLevel();
        for (LaggingMember member : level == null ? List.<LaggingMember>of() : level.keptDownBy()) {
            if (!member.reason().equals("SILENT")) {
                findings.add(Finding.of(
                                INFO,
                                "OLDER_RELEASE",
                                member.name() + " runs an older release: newer features are not available",
                                "upgrade " + member.name())
                        .about(member.name()));
            }
        }
        return findings;
    }

    /** An agent that gets no CPU time looks as if it were stopped or cut off. Advice about the network would mislead. */
    private static Finding blamingCpu(Finding finding, List<Finding> reported) {
        if (!Set.of(MachineFindings.NO_QUORUM, MEMBER_SILENT, PORT_BLOCKED).contains(finding.code())) {
            return finding;
        }
        return reported.stream()
                .filter(cpu -> cpu.code().equals(CpuStarvation.CODE)
                        && cpu.subject().equals(finding.subject()))
                .findFirst()
                .map(cpu -> new Finding(
                        finding.severity(),
                        finding.code(),
                        finding.subject(),
                        finding.vips(),
                        finding.cause() + ". The agent on " + cpu.subject() + " gets too little CPU time",
                        cpu.nextStep()))
                .orElse(finding);
    }

    /** A kernel setting that would silence a VIP is a risk on a standby, and an outage on the holder. */
    private static Finding onHolder(Finding finding, NodeStatus status) {
        boolean outage = finding.code().equals(KernelSettings.BLOCKS_VIP)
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

    /** Machines with the same finding share one. */
    private static List<Finding> merged(List<Finding> reported) {
        Map<Finding, SortedSet<String>> machines = new LinkedHashMap<>();
        reported.forEach(
                finding -> machines.computeIfAbsent(finding.about("").forVips(List.of()), any -> new TreeSet<>())
                        .add(finding.subject()));
        return machines.entrySet().stream()
                .map(entry -> entry.getKey()
                        .about(Names.listed(entry.getValue()))
                        .forVips(reported.stream()
                                .filter(finding ->
                                        finding.cause().equals(entry.getKey().cause()))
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
        String title = worst.cause().split(": ", 2)[0];
        boolean needsSubject = ofMachines.contains(worst) && !title.startsWith(worst.subject() + " ");
        return new Verdict(
                worst.severity(),
                (needsSubject ? located(title, worst.subject()) : title)
                        + (problems.size() > 1 ? " (and " + (problems.size() - 1) + " more)" : ""),
                summary(status));
    }

    /** Names the nodes in the title of a finding that they made about themselves. */
    private static String located(String title, String nodes) {
        boolean several = nodes.contains(", ");
        return !several && title.contains("this node")
                ? title.replace("this node", "node " + nodes)
                : (several ? "on nodes " : "on node ") + nodes + ", " + title.replace("this node", "the node");
    }

    private static String summary(NodeStatus status) {
        if (status.state() != MembershipState.MEMBER) {
            return "This node holds no virtual IP.";
        } else if (!isConfirmed(status)) {
            return "This node has no quorum, so it cannot tell where the virtual IPs are. Members that still reach a "
                    + "majority continue to serve their virtual IPs.";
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
                + (members == 0
                        ? ""
                        : " " + live + " of " + members + (members == 1 ? " machine answers." : " machines answer."))
                + (tolerance == null ? "" : " The cluster " + tolerance.summary() + ".");
    }
}
