package dev.quorumvip.agent.status.catalogue;

import dev.quorumvip.agent.model.check.AllowedCommands;
import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.model.finding.FenceFault;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic.Plain;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.Severity;
import java.net.InetAddress;
import java.util.List;

/** Findings about the agent's own machine. */
final class MachineSection {
    private static final String FREE_SPACE = "free space on the file system of the data directory";
    private static final String READ_LOG = "read the agent's log";
    private static final String TOO_SLOW = "the kernel answers too slowly for a takeover";

    private MachineSection() {}

    static Finding describe(MachineDiagnostic diagnostic) {
        return switch (diagnostic) {
            case Plain.CPU_STARVED ->
                FindingCode.CPU_STARVED.of(
                        "this node's agent gets too little CPU time: its lease expired while it waited for a CPU",
                        "raise the agent's CPU request or weight, and remove any CPU limit. Or set 'rt-priority', or use a slower failover profile");
            case Plain.FENCE_NOT_ARMED ->
                FindingCode.FENCE_NOT_ARMED.of(
                        "this node cannot take virtual IPs: its kernel fence is not restored yet",
                        "wait until other programs have loaded their nftables rules, and read the agent's log");
            case MachineDiagnostic.NoKernelFence(var intended, var error) ->
                intended
                        ? FindingCode.NO_KERNEL_FENCE.of(
                                Severity.INFO,
                                "the kernel fence is not armed, so failover takes longer: " + error,
                                "remove kernel-fence from the configuration")
                        : FindingCode.NO_KERNEL_FENCE.of(
                                "this node holds no virtual IPs, because its kernel fence cannot be armed: " + error,
                                "run 'quorumvip doctor' on this node. If its kernel has no nftables, set 'kernel-fence: off'");
            case MachineDiagnostic.FenceUsesTransactions(var fault) ->
                FindingCode.FENCE_USES_TRANSACTIONS.of(
                        "this node may lose its virtual IPs while another program loads many nftables rules: "
                                + FenceText.cause(fault),
                        FenceText.remedy(fault));
            case MachineDiagnostic.FenceFails(var family, var fault, var error, var vips) ->
                FindingCode.FENCE_FAILING
                        .of(
                                // Without IPv6, the machine could not serve these VIPs with a working fence either.
                                fault.filter(known -> known != FenceFault.IPV6_DISABLED)
                                                .isPresent()
                                        ? Severity.CRITICAL
                                        : Severity.WARNING,
                                "the kernel fence does not work for " + family + ", so this node cannot hold "
                                        + Names.vips(vips) + ": "
                                        + fault.map(FenceText::cause)
                                                .or(() -> error)
                                                .orElse(TOO_SLOW),
                                fault.map(FenceText::remedy).orElse("check the machine's load, and " + READ_LOG))
                        .forVips(vips);
            case MachineDiagnostic.CannotBind(var iface, var error, var vips) ->
                FindingCode.CANNOT_BIND
                        .of(
                                "this node cannot bind " + Names.vips(vips) + " on " + iface + ": "
                                        + error.orElse(TOO_SLOW),
                                error.isPresent()
                                        ? "correct that setting, or exclude this node from the virtual IP's nodes"
                                        : "look for a program or driver that keeps changing interfaces")
                        .forVips(vips);
            case MachineDiagnostic.CannotAnnounce(var iface, var error, var vips) ->
                FindingCode.CANNOT_ANNOUNCE
                        .of(
                                "this node cannot announce " + Names.vips(vips) + " on " + iface
                                        + ", so clients would be slow to follow a move: " + error.orElse(TOO_SLOW),
                                "check the interface's driver and egress filters")
                        .forVips(vips);
            case MachineDiagnostic.PortsNotLimited(var error) ->
                FindingCode.PORTS_NOT_LIMITED.of(
                        "the port filter could not be set up, so this node cannot hold virtual IPs that need it: "
                                + error.orElse("nftables is not available"),
                        READ_LOG);
            case MachineDiagnostic.NoEgress(var error) ->
                FindingCode.NO_EGRESS.of(
                        "source NAT could not be set up, so outgoing connections do not use virtual IPs as their source address: "
                                + error,
                        READ_LOG);
            case MachineDiagnostic.DiskTrouble disk -> disk(disk);
            case MachineDiagnostic.DiskReserveInUse() ->
                FindingCode.DISK_FAILING.of(
                        "this node's disk is full, so the agent is using its reserve, which lasts for a few failovers",
                        FREE_SPACE);
            case MachineDiagnostic.InterfaceDown(var iface) ->
                FindingCode.INTERFACE_DOWN.of(
                        "interface " + iface + " is missing, down or without carrier: this node cannot hold VIPs",
                        "check the interface with 'ip link', then check its cable and switch port");
            case MachineDiagnostic.NoIpv6(var iface, var vips) ->
                FindingCode.SYSCTL_BLOCKS_VIP
                        .of(
                                iface + " has no IPv6: this node cannot bind the IPv6 addresses of " + Names.vips(vips),
                                "boot without ipv6.disable=1. Also check the interface's MTU, because IPv6 needs 1280 or more")
                        .forVips(vips);
            case MachineDiagnostic.HarmfulSysctl sysctl -> harm(sysctl).forVips(sysctl.vips());
            case MachineDiagnostic.AddressNotAdded(var vip, var ip, var user) ->
                FindingCode.ADDRESS_NOT_ADDED.of(
                        "the new address " + IpText.of(ip) + " of virtual IP " + vip + " is not served yet: "
                                + user.map(mac -> "the address is in use by " + mac)
                                        .orElse(
                                                "this node has no usable interface for the address, or cannot bind it (see the agent's log)"),
                        "if another host uses the address, remove it there. Otherwise, repair the interface. The agent retries automatically");
            case MachineDiagnostic.WrongReturnPath(var vip, var iface, var gateway, var actual, var error) ->
                FindingCode.WRONG_RETURN_PATH.of(
                        "the replies from virtual IP " + vip + (gateway.isPresent() ? "" : " to its subnet")
                                + " should leave through " + iface
                                + gateway.map(ip -> " (via gateway " + IpText.of(ip) + ")")
                                        .orElse("")
                                + ", but leave through " + actual
                                + error.map(text -> ": " + text).orElse(""),
                        "find the conflicting route with 'ip rule' and 'ip route', and remove it");
            case MachineDiagnostic.ForeignSubnet(var subnet, var vips) ->
                FindingCode.FOREIGN_SUBNET.of(
                        "no node is known to have an address in " + subnet + ", the subnet of " + Names.vips(vips),
                        "if the subnet is correct, make sure that clients in other subnets have a route to it");
            case MachineDiagnostic.OtherSecret(var peer) ->
                FindingCode.CLUSTER_PORT.of(
                        "the agent at " + peer.getHostAddress()
                                + " has another cluster secret, so its messages are ignored",
                        "configure the same secret on all agents with cluster-secret-file. To admit a new machine, run 'quorumvip members add'");
            case MachineDiagnostic.FormerSecretAccepted(var lacking) ->
                lacking.isEmpty()
                        ? FindingCode.SECRET_ROTATION.of(
                                "the cluster secret is being changed, and the former one is still accepted",
                                "wait a few seconds. The change needs a quorum and a writable data directory")
                        : FindingCode.SECRET_ROTATION.of(
                                "the former cluster secret is still accepted, because the new one is missing on "
                                        + Names.listed(lacking),
                                "put the same secret into cluster-secret-file on all members. Start or remove those that are down, and upgrade those that run 0.5.0");
            case MachineDiagnostic.HandshakeFailed(var peer, var certificates, var error) ->
                noRaft(
                        peer,
                        "the TLS handshake failed (" + error + ")",
                        certificates
                                ? "every agent needs a valid agent certificate, and a tls-ca-file that contains the CAs of all other agents"
                                : "the peer has another cluster secret, or uses certificate files while this agent does not. Configure all agents with the same credentials");
            case MachineDiagnostic.TlsMismatch(var peer, var tlsHere) ->
                noRaft(
                        peer,
                        tlsHere ? "the peer does not speak TLS" : "the peer speaks TLS, and this agent does not",
                        "give all agents the same release, cluster secret and TLS settings");
            case MachineDiagnostic.CheckFails(var check, var vips, var result, var decisive) ->
                FindingCode.HEALTH_CHECK_FAILS
                        .of(
                                "health check '" + check + "' of " + Names.vips(vips) + " fails: "
                                        + result.orElse(CheckPolicy.NOT_ALLOWED),
                                (result.isPresent()
                                                ? "repair the service, or correct the check"
                                                : "add the command to '" + AllowedCommands.KEY
                                                        + "' in the configuration file, and reload the agent")
                                        + ". Until then, this node "
                                        + (decisive ? "is unhealthy and cannot take over" : "has a lower priority"))
                        .forVips(vips);
            case MachineDiagnostic.HookFailed(var vip, var program, var state, var error) ->
                FindingCode.HOOK_FAILED
                        .of(
                                "a hook of " + vip + " has failed: " + program + " for state " + state + ": " + error,
                                "fix the hook program. The program's output is in the agent's log")
                        .forVips(List.of(vip));
            case MachineDiagnostic.TaskFailed(var thread, var error) ->
                FindingCode.INTERNAL_ERROR.of(
                        "a task of the agent failed in the last 10 minutes: " + error + " in thread " + thread,
                        "report this bug, with the stack trace from the agent's log. If the error repeats, restart the agent");
            case MachineDiagnostic.HooksOfUnknownVips(var names) ->
                FindingCode.UNKNOWN_VIP.of(
                        "a hook refers to a virtual IP that does not exist: " + Names.listed(names),
                        "check the names with 'quorumvip vip list', and correct 'hooks' in the configuration file");
            case MachineDiagnostic.UnitsOfUnknownVips(var names) ->
                FindingCode.UNKNOWN_VIP.of(
                        "units cannot run, because their virtual IP does not exist: " + Names.listed(names),
                        "check the names with 'quorumvip vip list', and correct 'services' in the configuration file");
            case MachineDiagnostic.UnitsUnusable(var vip, var error) ->
                FindingCode.UNITS_UNUSABLE
                        .of(
                                "this node cannot hold " + vip + ", because it cannot control its units: " + error,
                                "correct that, and run 'systemctl restart quorumvip'. Units need the systemd files of the package")
                        .forVips(List.of(vip));
            case MachineDiagnostic.UnitsNeedLevel(var vips) ->
                FindingCode.UNITS_UNUSABLE
                        .of(
                                "this node cannot hold " + Names.vips(vips) + ", because units need a finished upgrade",
                                "finish the upgrade. 'quorumvip status' says how")
                        .forVips(vips);
            case MachineDiagnostic.UnitFailed(var vip, var error) ->
                FindingCode.UNIT_FAILED
                        .of(
                                "the units of " + vip + " have failed on this node: " + error,
                                "read the unit's log with 'journalctl -u', and fix it. Then run 'systemctl reload quorumvip'")
                        .forVips(List.of(vip));
            case MachineDiagnostic.UnitsWait(var vip) ->
                FindingCode.UNITS_WAITING
                        .of(
                                "the units of " + vip
                                        + " have not started yet, because the former holder's may still run",
                                "wait for the former holder's stop-time")
                        .forVips(List.of(vip));
            case MachineDiagnostic.ProviderFails(var vip, var served) ->
                providerFails(vip, served).forVips(List.of(vip));
            case MachineDiagnostic.ProviderContested(var vip, var served) ->
                FindingCode.PROVIDER_CONTESTED
                        .of(
                                served ? Severity.WARNING : Severity.CRITICAL,
                                "something keeps attaching virtual IP " + vip
                                        + " to another machine in the provider's network. The agent waits longer each time before it attaches it again",
                                "stop other programs that move the address. Put addresses that the provider moves together into one virtual IP")
                        .forVips(List.of(vip));
            case MachineDiagnostic.RouterRedirects(var routers) ->
                FindingCode.ROUTER_REDIRECTS.of(
                        "clients in this node's subnet would miss a move of its routed virtual IPs, because of ICMP redirects from "
                                + Names.listed(routers.stream().map(IpText::of).toList()),
                        "turn off redirects on the router. Linux: send_redirects=0 for all and for the interface, and drop ICMPv6 nd-redirect. Cisco: no ip redirects, no ipv6 redirects");
            case MachineDiagnostic.MembershipFails(var error) ->
                FindingCode.MEMBERSHIP_FAILING.of(
                        "the static Pod's container membership "
                                + error.map(why -> "cannot work: " + why).orElse("has stopped"),
                        "read that container's log, and check this machine's API server and controller-manager.conf");
            case Plain.NO_CLUSTER_SECRET ->
                FindingCode.NO_CLUSTER_SECRET.of(
                        "there is no cluster secret, so anyone who can reach the cluster port can change the cluster",
                        "finish the upgrade. At feature level 6, the cluster generates a secret as soon as all members run. If the other members have one, start this agent with a token from 'quorumvip members add'");
            case Plain.REST_OPEN ->
                FindingCode.REST_OPEN.of(
                        "anyone who can reach the REST port, including every local user, can change the cluster",
                        "set 'http-access: admins' (--http-access admins), or use TLS");
            case MachineDiagnostic.AnyProgramAllowed(var inUse) ->
                FindingCode.ANY_PROGRAM_ALLOWED.of(
                        "allow-exec-checks lets anyone who can change a virtual IP run any program on this node",
                        "replace this setting in the configuration file with " + AllowedCommands.line(inUse));
            case MachineDiagnostic.RestartNeeded(var settings) ->
                FindingCode.RESTART_NEEDED.of(
                        "changed settings need a restart: " + String.join(", ", settings),
                        "run 'systemctl restart quorumvip', which first hands over this node's virtual IPs");
            case Plain.FOUNDING_VIPS_CHANGED ->
                FindingCode.FOUNDING_VIPS_CHANGED.of(
                        "'vips:' has changed in the configuration file, but is read only when a cluster is created",
                        "use 'quorumvip apply -f FILE' to apply the change. This warning clears when the agent restarts");
            case MachineDiagnostic.ReloadInvalid(var problems) ->
                notReloaded(
                        String.join("; ", problems),
                        "correct the file and reload again. The agent cannot start with this file");
            case MachineDiagnostic.ReloadUnchecked(var error) -> notReloaded(error, "reload again");
            case MachineDiagnostic.ReloadLosesVip(var vip, var check) ->
                notReloaded(
                        "this node holds virtual IP " + vip + ", "
                                + check.map(name -> "and '" + AllowedCommands.KEY
                                                + "' no longer allows its health check '" + name + "'")
                                        .orElse("whose nodeSelector does not match the new labels"),
                        "move the virtual IP or drain this node first, and reload again");
        };
    }

    private static Finding disk(MachineDiagnostic.DiskTrouble disk) {
        String repair = "read the kernel's log, and repair the disk";
        return switch (disk.state()) {
            case OK, SLOW ->
                FindingCode.DISK_SLOW.of(
                        "this node's disk is slow: a sync takes 100 ms or more, and a failover may wait for up to ten syncs",
                        "find the process that keeps the disk busy, or move the data directory to a faster disk");
            case FULL -> unwritable("is full", disk, FREE_SPACE);
            case READ_ONLY -> unwritable("is read-only", disk, repair + ". Then remount the file system read-write");
            case FAILING ->
                unwritable(
                        "cannot be written",
                        disk,
                        "check that the data directory exists and belongs to the agent's user. Otherwise " + repair);
            case HUNG -> unwritable("does not finish a write", disk, repair + " or the connection to its storage");
        };
    }

    private static Finding unwritable(String predicate, MachineDiagnostic.DiskTrouble disk, String advice) {
        return FindingCode.DISK_FAILING.of(
                "this node's disk " + predicate + ", so the node cannot take part in a failover"
                        + (disk.error().isEmpty() ? "" : ": " + disk.error()),
                advice);
    }

    private static Finding noRaft(InetAddress peer, String reason, String advice) {
        return FindingCode.CLUSTER_PORT.of("no Raft connection with " + peer.getHostAddress() + ": " + reason, advice);
    }

    private static Finding notReloaded(String reason, String advice) {
        return FindingCode.RELOAD_FAILED.of("the configuration was not reloaded: " + reason, advice);
    }

    /** Omits the program's output, which read-only clients must not see. */
    private static Finding providerFails(String vip, boolean served) {
        String advice = "look for 'the provider program failed' in the agent's log on the machine that holds the VIP";
        return served
                ? FindingCode.PROVIDER_CHECK_FAILING.of(
                        "the provider program cannot check whether virtual IP " + vip
                                + " is still attached to this node",
                        advice)
                : FindingCode.PROVIDER_NOT_ATTACHED.of(
                        "the provider program has not yet attached virtual IP " + vip
                                + " to this node in the provider's network. The agent is retrying",
                        advice);
    }

    private static Finding harm(MachineDiagnostic.HarmfulSysctl sysctl) {
        String vips = Names.vips(sysctl.vips());
        String iface = sysctl.iface();
        String is = sysctl.name() + " is " + sysctl.value() + ": ";
        String answers = is + "this node may answer ARP requests for " + vips
                + " even when it is not the holder. This happens if the node forwards traffic for that address";
        String silent = is + "this node does not answer ARP requests while it holds " + vips;
        return switch (sysctl.harm()) {
            case PROXY_ARP ->
                FindingCode.SYSCTL_ANSWERS_FOR_VIP.of(answers + " through another interface", set(sysctl, 0));
            case PROXY_ARP_PVLAN -> FindingCode.SYSCTL_ANSWERS_FOR_VIP.of(answers, set(sysctl, 0));
            case PROXY_NDP ->
                FindingCode.SYSCTL_ANSWERS_FOR_VIP.of(
                        is + "this node may answer for " + vips
                                + " even when it is not the holder. This happens if forwarding is on and 'ip -6 neigh show proxy' lists the address",
                        set(sysctl, 0));
            case NO_ARP -> FindingCode.SYSCTL_BLOCKS_VIP.of(silent, set(sysctl, 1));
            case NO_ARP_OUTSIDE_SUBNET ->
                FindingCode.SYSCTL_BLOCKS_VIP.of(
                        silent + ", because " + iface + " has no other address in the VIP's subnet", set(sysctl, 1));
            case IPV6_DISABLED ->
                FindingCode.SYSCTL_BLOCKS_VIP.of(
                        is + "this node cannot bind the IPv6 addresses of " + vips, set(sysctl, 0));
            case ARP_FILTER ->
                FindingCode.SYSCTL_LIMITS_VIP.of(
                        is + "this node has a second interface in the subnet of " + vips
                                + ". If the route to a client uses the second interface, " + iface
                                + " does not answer that client's ARP requests",
                        set(sysctl, 0));
            case STRICT_REVERSE_PATH ->
                FindingCode.SYSCTL_LIMITS_VIP.of(
                        is + "the default route does not use " + iface + ", so packets to " + vips
                                + " from other subnets are dropped",
                        set(sysctl, 2));
            case ANNOUNCEMENTS_IGNORED ->
                FindingCode.SYSCTL_LIMITS_VIP.of(
                        Severity.INFO,
                        is
                                + "this node ignores announcements (gratuitous ARP or unsolicited neighbor advertisements), so it is slow to reach "
                                + vips + " after a move",
                        set(sysctl, 0));
            case PING_IGNORED ->
                FindingCode.SYSCTL_LIMITS_VIP.of(
                        Severity.INFO, is + "this node does not answer ping while it holds " + vips, set(sysctl, 0));
        };
    }

    private static String set(MachineDiagnostic.HarmfulSysctl sysctl, int better) {
        return "run 'sysctl -w " + sysctl.name() + "=" + better + "', and update the setting in /etc/sysctl.d";
    }
}
