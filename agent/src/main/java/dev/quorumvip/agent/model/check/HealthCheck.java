package dev.quorumvip.agent.model.check;

import dev.quorumvip.api.IpText;
import java.net.InetAddress;

/**
 * Periodically checks whether a node can serve a VIP. Every node that may hold the VIP runs the check locally. A VIP can have
 * several checks. The package {@code definition} reads and validates them.
 */
public sealed interface HealthCheck permits HttpCheck, TcpCheck, ExecCheck, ListeningCheck, ProcessCheck {

    /** A DNS label that is unique among the checks of a VIP. */
    String name();

    CheckTiming timing();

    /** The adjustment to a node's priority while the check fails there; 0 if a failure makes the node ineligible instead. */
    default int weight() {
        return timing().weight();
    }

    /** Whether the check should pass on only one node. */
    default boolean isRole() {
        return timing().role();
    }

    default CheckKind kind() {
        return switch (this) {
            case HttpCheck http -> CheckKind.HTTP;
            case TcpCheck tcp -> CheckKind.TCP;
            case ExecCheck exec -> CheckKind.EXEC;
            case ListeningCheck listening -> CheckKind.LISTENING;
            case ProcessCheck process -> CheckKind.PROCESS;
        };
    }

    /** Whether the check connects to this IP address. Always false if the check uses a host name. */
    default boolean asks(InetAddress ip) {
        String host = switch (this) {
            case HttpCheck http -> http.host();
            case TcpCheck tcp -> tcp.host();
            case ExecCheck exec -> "";
            case ListeningCheck listening -> "";
            case ProcessCheck process -> "";
        };
        return IpText.looksLikeAddress(host) && InetAddress.ofLiteral(host).equals(ip);
    }

    /** The type of a check. */
    enum CheckKind {
        HTTP,
        TCP,
        EXEC,
        LISTENING,
        PROCESS
    }

    /** The outcome of one run. A timeout also counts as a failure. */
    enum ProbeOutcome {
        PASSED,
        FAILED,
        TIMED_OUT
    }
}
