package dev.quorumvip.agent.status.catalogue;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.PeerState;
import dev.quorumvip.agent.model.cluster.SecretAnswer;
import dev.quorumvip.agent.model.finding.Denial;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.DiskState;
import dev.quorumvip.agent.model.finding.FenceFault;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic.Harm;
import dev.quorumvip.agent.model.finding.Outage;
import dev.quorumvip.agent.model.finding.VipTrouble;
import dev.quorumvip.agent.model.state.Stay;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.api.AddressConflictStatus;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.Obstacle;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A sample for each wording in the catalogue. The manual shows the first one of each code. */
final class CatalogueSamples {
    private static final ClusterAddress ADDRESS = ClusterAddress.parse("192.0.2.12:8800");
    private static final InetAddress VIP = InetAddress.ofLiteral("192.0.2.5");
    private static final List<String> WEB = List.of("web");
    private static final String ERROR = "Operation not permitted";

    private CatalogueSamples() {}

    static List<Diagnostic> diagnostics() {
        List<Diagnostic> all = new ArrayList<>(ofCluster());
        troubles().forEach(trouble -> all.add(new Diagnostic.OfVips(WEB, false, trouble)));
        all.add(new Diagnostic.OfVips(List.of("db", "web"), false, new VipTrouble.Paused(true)));
        all.add(new Diagnostic.OfVips(WEB, true, new VipTrouble.Paused(true)));
        all.add(new Diagnostic.OfVips(WEB, true, new VipTrouble.NoStandby("a")));
        all.addAll(ofMachine());
        return all;
    }

    private static List<Diagnostic> ofCluster() {
        List<Diagnostic> all = new ArrayList<>(List.of(
                noQuorum(Outage.Kind.NO_MAJORITY, List.of("a"), List.of("b", "c")),
                noQuorum(Outage.Kind.NO_MAJORITY, List.of(), List.of("c")),
                noQuorum(Outage.Kind.ELECTING, List.of("a", "b"), List.of("c")),
                noQuorum(Outage.Kind.STALLED, List.of("a"), List.of("b")),
                noQuorum(Outage.Kind.STALLED, List.of("a"), List.of()),
                new Diagnostic.NoQuorum("a", Optional.empty()),
                new Diagnostic.NoFailureTolerance(
                        new FailureTolerance(0, false, "add a third machine with 'quorumvip members add'")),
                new Diagnostic.NotAdmitted(List.of(ADDRESS), false, Optional.empty()),
                new Diagnostic.NotAdmitted(List.of(ADDRESS), true, Optional.of("another member is named 'a'")),
                new Diagnostic.SecretWithheld(ADDRESS, SecretAnswer.TOKEN_NEEDED),
                new Diagnostic.SecretWithheld(ADDRESS, SecretAnswer.TOKEN_EXPIRED),
                new Diagnostic.SecretWithheld(ADDRESS, SecretAnswer.TOKEN_INVALID),
                new Diagnostic.SecretWithheld(ADDRESS, SecretAnswer.NO_ANSWER),
                new Diagnostic.SecretMayBeOutdated(ADDRESS),
                new Diagnostic.OutsideCluster("a", MembershipState.JOINING),
                new Diagnostic.ClusterReplaced(ADDRESS),
                new Diagnostic.Removed(),
                new Diagnostic.NameNotChanged("a", "b"),
                new Diagnostic.MemberSilent("b", ADDRESS.toString()),
                new Diagnostic.VoterWithoutLog(),
                new Diagnostic.StatusUnknown("a"),
                new Diagnostic.StateNearlyFull(32 << 20),
                new Diagnostic.VoterDistant("c", List.of("a", "b"), Duration.ofSeconds(2)),
                new Diagnostic.VoterDistant("c", List.of("a"), Duration.ofSeconds(4)),
                new MachineDiagnostic.DiskTrouble(DiskState.SLOW, ""),
                new MachineDiagnostic.DiskTrouble(
                        DiskState.FULL, "/var/lib/quorumvip/rehearsal: No space left on device"),
                new MachineDiagnostic.DiskTrouble(
                        DiskState.READ_ONLY, "/var/lib/quorumvip/rehearsal: Read-only file system"),
                new MachineDiagnostic.DiskTrouble(
                        DiskState.FAILING, "/var/lib/quorumvip/rehearsal: Input/output error"),
                new MachineDiagnostic.DiskTrouble(DiskState.HUNG, ""),
                new MachineDiagnostic.DiskReserveInUse(),
                new Diagnostic.MemberDrained("b"),
                new Diagnostic.OlderRelease("b"),
                new Diagnostic.UpgradeBlocked(List.of("b")),
                new Diagnostic.PortBlocked(List.of("a"), "b", ADDRESS, "UDP"),
                new Diagnostic.JoinBlocked("b", ADDRESS)));
        all.addAll(List.of(Diagnostic.Awaits.values()));
        Stream.of(PeerState.values())
                .forEach(state -> all.add(new Diagnostic.MemberRuns("b", ADDRESS.toString(), state)));
        all.add(new Diagnostic.JoinerOfOtherCluster("b", ADDRESS));
        Stream.of(Outage.Kind.OTHER_SECRET, Outage.Kind.TCP_ONLY, Outage.Kind.ADDRESS_LOST)
                .forEach(kind -> all.add(noQuorum(kind, List.of("a"), List.of("b", "c"))));
        all.add(new Diagnostic.NoQuorumThoughRunning(
                "a",
                new Outage(Outage.Kind.NO_MAJORITY, List.of("a"), List.of("b", "c", "d")),
                Map.of("b", PeerState.OTHER_CLUSTER, "c", PeerState.OTHER_SECRET)));
        return all;
    }

    private static Diagnostic noQuorum(Outage.Kind kind, List<String> answering, List<String> silent) {
        return new Diagnostic.NoQuorum("a", Optional.of(new Outage(kind, answering, silent)));
    }

    private static List<VipTrouble> troubles() {
        List<VipTrouble> all = new ArrayList<>(List.of(
                conflict(null, null),
                conflict("b", "ip address del 192.0.2.5/24 dev eth0"),
                new VipTrouble.Paused(false),
                new VipTrouble.Paused(true),
                new VipTrouble.Unassigned(Map.of()),
                new VipTrouble.Unassigned(Map.of(Obstacle.NOT_LISTED, List.of("a"))),
                new VipTrouble.Stranded("a", List.of("c")),
                new VipTrouble.Moving("b", false),
                new VipTrouble.Moving("a", true),
                stays(TransitionReason.DRAINED, Stay.Reason.PAUSED, Map.of()),
                stays(TransitionReason.DRAINED, Stay.Reason.NO_SUCCESSOR, Map.of()),
                stays(TransitionReason.DRAINED, Stay.Reason.NO_SUCCESSOR, Map.of(Obstacle.DRAINED, List.of("b"))),
                stays(TransitionReason.MOVED, Stay.Reason.NO_SUCCESSOR, Map.of()),
                stays(TransitionReason.UNHEALTHY, Stay.Reason.NO_PREEMPTION, Map.of()),
                new VipTrouble.Stays(
                        "a",
                        new Stay(TransitionReason.UNHEALTHY, Stay.Reason.NO_SUCCESSOR),
                        Optional.of(Obstacle.UNHEALTHY),
                        Map.of()),
                new VipTrouble.NoStandby("a"),
                new VipTrouble.Unanswered("a"),
                new VipTrouble.WithoutUnits("a"),
                new VipTrouble.StandbyUnable("b", Obstacle.CUT_OFF),
                new VipTrouble.StandbyUnable("b", Obstacle.UNANSWERED),
                new VipTrouble.ReachUnknown("a", Obstacle.ISOLATED),
                new VipTrouble.ReachUnknown("a", Obstacle.REACH_UNKNOWN),
                new VipTrouble.RoleConflict(List.of("a", "b"), Optional.of("a")),
                new VipTrouble.RoleConflict(List.of("a", "b"), Optional.empty()),
                new VipTrouble.NotApart("dns", "a", false),
                new VipTrouble.NotApart("dns", "a", true),
                new VipTrouble.KeptWithoutQuorum()));
        Stream.of(VipTrouble.NodeList.values())
                .forEach(list -> all.add(new VipTrouble.UnknownMembers(list, List.of("x"))));
        Stream.of(Obstacle.values())
                .forEach(obstacle -> all.add(new VipTrouble.Unassigned(Map.of(obstacle, List.of("a", "b")))));
        return all;
    }

    private static VipTrouble conflict(@Nullable String member, @Nullable String remedy) {
        return new VipTrouble.Conflict(new AddressConflictStatus(
                "192.0.2.5",
                "02:00:00:00:00:09",
                "BEFORE_CLAIM",
                "a",
                Instant.EPOCH,
                member,
                member == null ? null : "eth0",
                remedy));
    }

    private static VipTrouble stays(TransitionReason despite, Stay.Reason reason, Map<Obstacle, List<String>> others) {
        return new VipTrouble.Stays("a", new Stay(despite, reason), Optional.empty(), others);
    }

    private static List<Diagnostic> ofMachine() {
        List<Diagnostic> all = new ArrayList<>(List.of(
                new MachineDiagnostic.NoKernelFence(false, ERROR),
                new MachineDiagnostic.NoKernelFence(true, "switched off by --kernel-fence off"),
                new MachineDiagnostic.PortsNotLimited(Optional.of(ERROR)),
                new MachineDiagnostic.NoEgress(ERROR),
                new MachineDiagnostic.InterfaceDown("eth0"),
                sysctl("ipv4.conf.eth0.proxy_arp", 1, Harm.PROXY_ARP),
                sysctl("ipv4.conf.eth0.proxy_arp_pvlan", 1, Harm.PROXY_ARP_PVLAN),
                sysctl("ipv6.conf.eth0.proxy_ndp", 1, Harm.PROXY_NDP),
                sysctl("ipv4.conf.eth0.arp_ignore", 8, Harm.NO_ARP),
                sysctl("ipv4.conf.eth0.arp_ignore", 2, Harm.NO_ARP_OUTSIDE_SUBNET),
                sysctl("ipv6.conf.eth0.disable_ipv6", 1, Harm.IPV6_DISABLED),
                sysctl("ipv4.conf.eth0.rp_filter", 1, Harm.STRICT_REVERSE_PATH),
                sysctl("ipv4.conf.eth0.arp_filter", 1, Harm.ARP_FILTER),
                sysctl("ipv4.conf.eth0.drop_gratuitous_arp", 1, Harm.ANNOUNCEMENTS_IGNORED),
                sysctl("ipv4.icmp_echo_ignore_all", 1, Harm.PING_IGNORED),
                new MachineDiagnostic.NoIpv6("eth0", List.of()),
                new MachineDiagnostic.FenceUsesTransactions(FenceFault.LOOPBACK_WITHOUT_ARP),
                fenceFails("IPv4", FenceFault.LOOPBACK_WITHOUT_ARP),
                fenceFails("IPv4", FenceFault.LOOPBACK_DOWN),
                fenceFails("IPv4", FenceFault.FILTERED),
                fenceFails("IPv6", FenceFault.IPV6_DISABLED),
                new MachineDiagnostic.FenceFails("IPv4", Optional.empty(), Optional.empty(), List.of("web")),
                new MachineDiagnostic.CannotBind(
                        "eth0", Optional.of("net.ipv6.conf.eth0.disable_ipv6 is set"), List.of("web")),
                new MachineDiagnostic.CannotBind("eth0", Optional.empty(), List.of("web")),
                new MachineDiagnostic.CannotAnnounce("eth0", Optional.of("No buffer space available"), List.of("web")),
                new MachineDiagnostic.AddressNotAdded("web", VIP, Optional.of(new MacAddress(9))),
                new MachineDiagnostic.AddressNotAdded("web", VIP, Optional.empty()),
                new MachineDiagnostic.WrongReturnPath("web", "eth0", Optional.empty(), "eth1", Optional.empty()),
                new MachineDiagnostic.WrongReturnPath(
                        "web", "eth0", Optional.of(ADDRESS.ip()), "eth1", Optional.of(ERROR)),
                new MachineDiagnostic.ForeignSubnet("192.0.2.0/24", WEB),
                new MachineDiagnostic.OtherSecret(ADDRESS.ip()),
                new MachineDiagnostic.FormerSecretAccepted(List.of("n2")),
                new MachineDiagnostic.FormerSecretAccepted(List.of()),
                new MachineDiagnostic.HandshakeFailed(ADDRESS.ip(), true, "certificate_unknown"),
                new MachineDiagnostic.HandshakeFailed(ADDRESS.ip(), false, "certificate_unknown"),
                new MachineDiagnostic.TlsMismatch(ADDRESS.ip(), true),
                new MachineDiagnostic.TlsMismatch(ADDRESS.ip(), false),
                new MachineDiagnostic.CheckFails("app", WEB, Optional.of("connection refused"), true),
                new MachineDiagnostic.CheckFails("app", WEB, Optional.empty(), false),
                new MachineDiagnostic.MembershipFails(Optional.empty()),
                new MachineDiagnostic.MembershipFails(Optional.of("Unauthorized")),
                new MachineDiagnostic.HookFailed("web", "/bin/false", "MASTER", "exit status 1"),
                new MachineDiagnostic.TaskFailed("connections", "IllegalStateException"),
                new MachineDiagnostic.HooksOfUnknownVips(List.of("x")),
                new MachineDiagnostic.UnitsOfUnknownVips(List.of("x")),
                new MachineDiagnostic.UnitsUnusable("web", "nginx.service is missing, masked or invalid"),
                new MachineDiagnostic.UnitsNeedLevel(List.of("web")),
                new MachineDiagnostic.UnitFailed("web", "nginx.service did not start"),
                new MachineDiagnostic.UnitsWait("web"),
                new MachineDiagnostic.ProviderFails("web", false),
                new MachineDiagnostic.ProviderFails("web", true),
                new MachineDiagnostic.ProviderContested("web", true),
                new MachineDiagnostic.ProviderContested("web", false),
                new MachineDiagnostic.RouterRedirects(List.of(InetAddress.ofLiteral("192.0.2.1"))),
                new MachineDiagnostic.AnyProgramAllowed(List.of(List.of("/bin/true"))),
                new MachineDiagnostic.RestartNeeded(List.of("max-voters")),
                new MachineDiagnostic.ReloadInvalid(List.of("log-level: 'loud' is unknown")),
                new MachineDiagnostic.ReloadUnchecked("the agent's event loop is not responding"),
                new MachineDiagnostic.ReloadLosesVip("web", Optional.empty()),
                new MachineDiagnostic.ReloadLosesVip("web", Optional.of("app"))));
        all.addAll(List.of(MachineDiagnostic.Plain.values()));
        return all;
    }

    private static Diagnostic sysctl(String name, int value, Harm harm) {
        return new MachineDiagnostic.HarmfulSysctl("net." + name, value, harm, "eth0", WEB);
    }

    static List<Denial> denials() {
        List<Denial> all = new ArrayList<>(List.of(
                new Denial.AlreadyMember(new UUID(1, 2)),
                new Denial.WasRemoved(true),
                new Denial.WasRemoved(false),
                new Denial.OtherFamily(ClusterAddress.parse("[2001:db8::1]:8800"), ADDRESS),
                new Denial.NotAmongFounders(ADDRESS),
                new Denial.Instructed(true, List.of(ADDRESS)),
                new Denial.Instructed(false, List.of(ADDRESS)),
                new Denial.SuccessorAnswers(ADDRESS),
                new Denial.QuorumElsewhere(ADDRESS),
                new Denial.VotersAnswer(2, 3),
                new Denial.ClusterHidden(new Outage(Outage.Kind.OTHER_SECRET, List.of("a"), List.of("b"))),
                new Denial.FounderSilent(ADDRESS)));
        all.addAll(List.of(Denial.Plain.values()));
        return all;
    }

    private static MachineDiagnostic fenceFails(String family, FenceFault fault) {
        return new MachineDiagnostic.FenceFails(family, Optional.of(fault), Optional.empty(), List.of("web"));
    }
}
