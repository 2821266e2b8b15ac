package dev.quorumvip.cli.doctor;

import dev.quorumvip.agent.app.config.ConfigInspection;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.status.PortReport;
import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.agent.storage.StorageException;
import dev.quorumvip.api.BlockedPort;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.Verdict;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.tls.TlsFilesException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What the agent on this machine says: its verdict and findings, and whether the members reach each other's cluster ports.
 *
 * @param whyNot why there is no status
 */
record RunningAgent(Optional<NodeStatus> status, String whyNot) {
    private static final String PORTS = "cluster ports";
    private static final String NONE = "no agent is running on this machine";

    /** @param seesLock whether this user can tell from the data directory if an agent runs */
    static RunningAgent ask(ConfigInspection config, boolean seesLock) {
        boolean known = seesLock && config.dataDir().isPresent();
        try {
            if (config.bindHttp().isEmpty()
                    || (known && DataDirectory.holder(config.dataDir().get()).isEmpty())) {
                return new RunningAgent(Optional.empty(), NONE);
            }
            try (AgentClient agent = LocalAgent.client(config.bindHttp().get(), config.tls())) {
                return new RunningAgent(Optional.of(agent.get("/v1/status", NodeStatus.class)), "");
            }
        } catch (AgentCallException | StorageException | TlsFilesException | UnknownHostException e) {
            return new RunningAgent(Optional.empty(), String.valueOf(e.getMessage()));
        }
    }

    /** The configured peers, without those that the agent knows are not members. */
    List<ClusterAddress> peers(List<ClusterAddress> configured) {
        return status.filter(own ->
                        own.state() == MembershipState.MEMBER && !own.members().isEmpty())
                .map(own -> own.members().stream()
                        .map(member -> ClusterAddress.parse(member.address()))
                        .toList())
                .map(members -> configured.stream().filter(members::contains).toList())
                .orElse(configured);
    }

    List<CheckOutcome> findings() {
        if (status.isEmpty()) {
            return List.of(CheckOutcome.notChecked("cluster", whyNot, "run doctor again when the agent answers"));
        }
        List<CheckOutcome> lines = new ArrayList<>(List.of(clusterPorts(status.get())));
        Objects.requireNonNull(status.get().findings()).stream()
                .filter(finding -> !FindingCode.PORT_BLOCKED.matches(finding))
                .forEach(finding -> lines.add(CheckOutcome.of(finding.subject(), finding)));
        Verdict verdict = Objects.requireNonNull(status.get().verdict());
        lines.add(new CheckOutcome(
                CheckOutcome.Level.of(verdict.severity()),
                "verdict",
                verdict.headline() + ". " + verdict.summary(),
                ""));
        return lines;
    }

    /** Only running agents can test each other's cluster ports in both directions, by TCP and UDP. */
    private static CheckOutcome clusterPorts(NodeStatus status) {
        List<BlockedPort> blocked = status.blockedPorts();
        if (status.state() != MembershipState.MEMBER) {
            return CheckOutcome.warn(
                    PORTS,
                    "not tested: the agent is not in a cluster",
                    "if the agent should be a member, check its token or secret. Also"
                            + " check that UDP is open to the peers and to "
                            + status.node().clusterAddress());
        }
        if (blocked == null) {
            return CheckOutcome.warn(
                    PORTS,
                    "no result yet. The test may still be running, or the leader may be unreachable",
                    "run doctor again in a few seconds");
        }
        return blocked.isEmpty()
                ? CheckOutcome.ok(PORTS, "TCP and UDP are open between the running members in both directions")
                : CheckOutcome.fail(PORTS, String.join("; ", PortReport.sentences(blocked)), "");
    }
}
