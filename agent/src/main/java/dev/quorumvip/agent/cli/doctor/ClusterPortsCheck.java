package dev.quorumvip.agent.cli.doctor;

import dev.quorumvip.agent.app.config.HostPort;
import dev.quorumvip.agent.app.member.PortReport;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.agent.storage.StorageException;
import dev.quorumvip.api.BlockedPort;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.ClientTls;
import dev.quorumvip.client.Endpoint;
import dev.quorumvip.tls.TlsFiles;
import dev.quorumvip.tls.TlsFilesException;
import dev.quorumvip.tls.TlsIdentity;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Whether the members reach each other's cluster ports, in both directions and by TCP and UDP. Only running agents can test that,
 * so this asks the one on this machine.
 *
 * @param http its REST address
 */
record ClusterPortsCheck(Path dataDir, HostPort http, Optional<TlsFiles> tls) implements Check {
    private static final String WHAT = "cluster ports";
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    @Override
    public Finding run() {
        try {
            if (DataDirectory.holder(dataDir).isEmpty()) {
                return Finding.warn(WHAT, "not tested: no agent runs here", "run doctor again when it does");
            }
            try (AgentClient agent = client()) {
                return of(agent.get("/v1/status", NodeStatus.class));
            }
        } catch (AgentCallException | StorageException | TlsFilesException | UnknownHostException e) {
            return Finding.warn(WHAT, "not tested: " + e.getMessage(), "see 'quorumvip status'");
        }
    }

    static Finding of(NodeStatus status) {
        List<BlockedPort> blocked = status.blockedPorts();
        if (status.state() != MembershipState.MEMBER) {
            return Finding.warn(
                    WHAT,
                    "not tested: the agent is in no cluster",
                    "if it should be, check the secret, and that UDP is open to its peers and to "
                            + status.node().clusterAddress());
        }
        if (blocked == null) {
            return Finding.warn(
                    WHAT,
                    "no result: the test still runs, or the leader is unreachable or older than 0.3.0",
                    "run doctor again in some seconds");
        }
        return blocked.isEmpty()
                ? Finding.ok(WHAT, "open between the running members, TCP and UDP, in both directions")
                : Finding.fail(WHAT, String.join("; ", PortReport.sentences(blocked)), "");
    }

    private AgentClient client() throws TlsFilesException, UnknownHostException {
        InetAddress bound = http.resolve().getAddress();
        InetAddress ip = bound.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound;
        String hostPort = new HostPort(ip.getHostAddress(), http.port()).toString();
        if (tls.isEmpty()) {
            return new AgentClient(Endpoint.http(hostPort), PATIENCE, Optional.empty());
        }
        try (TlsIdentity identity =
                TlsIdentity.open(tls.get(), Optional.empty(), InstantSource.system(), new TlsIdentity.Listener() {})) {
            return new AgentClient(Endpoint.https(hostPort), PATIENCE, Optional.of(ClientTls.of(identity)));
        }
    }
}
