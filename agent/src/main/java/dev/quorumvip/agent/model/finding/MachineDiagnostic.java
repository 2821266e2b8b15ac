package dev.quorumvip.agent.model.finding;

import dev.quorumvip.agent.model.cluster.MacAddress;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/** A problem that only an agent can detect on its own machine. An {@code error} field is a kernel or library message. */
public sealed interface MachineDiagnostic extends Diagnostic {
    /** Findings without fields. */
    enum Plain implements MachineDiagnostic {
        CPU_STARVED,
        FENCE_NOT_ARMED,
        NO_CLUSTER_SECRET,
        REST_OPEN,
        FOUNDING_VIPS_CHANGED
    }

    /** @param intended whether the configuration disables the fence */
    record NoKernelFence(boolean intended, String error) implements MachineDiagnostic {}

    /** @param fault why the commands cannot be packets */
    record FenceUsesTransactions(FenceFault fault) implements MachineDiagnostic {}

    /** Without a fault and an error, the fence is too slow. */
    record FenceFails(String family, Optional<FenceFault> fault, Optional<String> error, List<String> vips)
            implements MachineDiagnostic {}

    /** @param error empty if the kernel is too slow */
    record CannotBind(String iface, Optional<String> error, List<String> vips) implements MachineDiagnostic {}

    /** @param error empty if the kernel is too slow */
    record CannotAnnounce(String iface, Optional<String> error, List<String> vips) implements MachineDiagnostic {}

    record PortsNotLimited(Optional<String> error) implements MachineDiagnostic {}

    record NoEgress(String error) implements MachineDiagnostic {}

    /** @param error empty unless a write has failed */
    record DiskTrouble(DiskState state, String error) implements MachineDiagnostic {}

    /** The disk is full, and writes use the space that the agent has set aside. */
    record DiskReserveInUse() implements MachineDiagnostic {}

    record InterfaceDown(String iface) implements MachineDiagnostic {}

    record NoIpv6(String iface, List<String> vips) implements MachineDiagnostic {}

    record HarmfulSysctl(String name, int value, Harm harm, String iface, List<String> vips)
            implements MachineDiagnostic {}

    /** What the value of a sysctl does to a VIP. */
    enum Harm {
        PROXY_ARP,
        PROXY_ARP_PVLAN,
        PROXY_NDP,
        NO_ARP,
        NO_ARP_OUTSIDE_SUBNET,
        IPV6_DISABLED,
        ARP_FILTER,
        STRICT_REVERSE_PATH,
        ANNOUNCEMENTS_IGNORED,
        PING_IGNORED
    }

    /** @param user the host that has the address; empty if the address cannot be bound */
    record AddressNotAdded(String vip, InetAddress ip, Optional<MacAddress> user) implements MachineDiagnostic {}

    /** @param actual the interface and gateway of the route that takes precedence */
    record WrongReturnPath(
            String vip, String iface, Optional<InetAddress> gateway, String actual, Optional<String> error)
            implements MachineDiagnostic {}

    /** No node is known to have an address in the subnet. */
    record ForeignSubnet(String subnet, List<String> vips) implements MachineDiagnostic {}

    record OtherSecret(InetAddress peer) implements MachineDiagnostic {}

    /** @param lacking the members that have not confirmed this agent's new secret */
    record FormerSecretAccepted(List<String> lacking) implements MachineDiagnostic {}

    /** @param certificates whether this agent uses certificate files instead of keys derived from the secret */
    record HandshakeFailed(InetAddress peer, boolean certificates, String error) implements MachineDiagnostic {}

    /** Only one side speaks TLS. */
    record TlsMismatch(InetAddress peer, boolean tlsHere) implements MachineDiagnostic {}

    /**
     * @param result the latest result; empty if this node does not allow the command
     * @param decisive whether the node is unhealthy, as opposed to only having a lower priority
     */
    record CheckFails(String check, List<String> vips, Optional<String> result, boolean decisive)
            implements MachineDiagnostic {}

    record HookFailed(String vip, String program, String state, String error) implements MachineDiagnostic {}

    /** @param error the class of the unexpected exception */
    record TaskFailed(String thread, String error) implements MachineDiagnostic {}

    record HooksOfUnknownVips(List<String> names) implements MachineDiagnostic {}

    record UnitsOfUnknownVips(List<String> names) implements MachineDiagnostic {}

    record UnitsUnusable(String vip, String error) implements MachineDiagnostic {}

    /** The cluster's feature level has no claims of units. */
    record UnitsNeedLevel(List<String> vips) implements MachineDiagnostic {}

    record UnitFailed(String vip, String error) implements MachineDiagnostic {}

    /** This node holds the VIP, and the former holder's units may still run. */
    record UnitsWait(String vip) implements MachineDiagnostic {}

    /** @param served whether the address is attached to this node, or was last seen here */
    record ProviderFails(String vip, boolean served) implements MachineDiagnostic {}

    record ProviderContested(String vip, boolean served) implements MachineDiagnostic {}

    /** @param routers the sources of ICMP redirects for routed VIPs that this node holds */
    record RouterRedirects(List<InetAddress> routers) implements MachineDiagnostic {}

    /** @param inUse the commands that health checks run on this node */
    record AnyProgramAllowed(List<List<String>> inUse) implements MachineDiagnostic {}

    /** @param error what the static Pod's container {@code membership} reports; empty if it has stopped reporting */
    record MembershipFails(Optional<String> error) implements MachineDiagnostic {}

    record RestartNeeded(List<String> settings) implements MachineDiagnostic {}

    /** @param problems the messages of the configuration loader */
    record ReloadInvalid(List<String> problems) implements MachineDiagnostic {}

    /** The agent could not check whether the reload would make it lose a VIP. */
    record ReloadUnchecked(String error) implements MachineDiagnostic {}

    /** @param check the health check that would be forbidden; empty if the new labels do not match */
    record ReloadLosesVip(String vip, Optional<String> check) implements MachineDiagnostic {}
}
