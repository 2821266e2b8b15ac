package dev.quorumvip.agent.status;

import static dev.quorumvip.api.Severity.CRITICAL;
import static dev.quorumvip.api.Severity.INFO;
import static dev.quorumvip.api.Severity.WARNING;

import dev.quorumvip.agent.serving.local.HolderParts;
import dev.quorumvip.agent.quorum.lifecycle.LifecycleMachine;
import dev.quorumvip.agent.model.check.AllowedCommands;
import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.model.check.ExecCheck;
import dev.quorumvip.agent.quorum.founding.ClusterBootstrap;
import dev.quorumvip.agent.model.finding.Outage;
import dev.quorumvip.agent.status.MachineFindings;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Collects what is wrong on this node. Call it on the agent's loop. */
public final class OwnFindings {
        /** For the status and for {@code doctor}. */
    public static final String REST_OPEN =
            "anyone who can reach the REST port, including every local user, can change the cluster";

    public static final String REST_REMEDY = "set 'http-access: admins' (--http-access admins), or use TLS";

private static final String READ_LOG = "read the agent's log";

    private final HolderParts parts;
    private final NodeSetup setup;
    private final LifecycleMachine<? extends MemberFacts> lifecycle;

    OwnFindings(HolderParts parts, NodeSetup setup, LifecycleMachine<? extends MemberFacts> lifecycle) {
        this.parts = parts;
        this.setup = setup;
        this.lifecycle = lifecycle;
    }

    /**
     * The findings that other members show too, worst first.
     *
     * @param examined those of {@link MachineWatch}
     */
    List<Finding> shared(List<Finding> examined) {
        List<Finding> findings = new ArrayList<>(parts.findings().all());
        findings.addAll(examined);
        lifecycle.cluster().ifPresent(cluster -> ofMember(cluster, findings));
        parts.ports()
                .problem()
                .ifPresent(why -> findings.add(Finding.of(
                        WARNING,
                        "PORTS_NOT_LIMITED",
                        "the port filter could not be set up, so all ports of this node's virtual IPs are exposed: "
                                + why,
                        READ_LOG)));
        parts.sourceNat()
                .problem()
                .ifPresent(why -> findings.add(Finding.of(
                        WARNING,
                        "NO_EGRESS",
                        "source NAT could not be set up, so outgoing connections do not use virtual IPs as their "
                                + "source address: "
                                + why,
                        READ_LOG)));
        setup.portWarnings().get().forEach(sentence -> findings.add(split(WARNING, "CLUSTER_PORT", sentence)));
        ofConfiguration(findings);
        findings.sort(Comparator.comparing(Finding::severity).reversed());
        return findings;
    }

    private void ofMember(MemberFacts cluster, List<Finding> to) {
        cluster.joinWarnings().forEach(sentence -> to.add(split(WARNING, "JOIN_BLOCKED", sentence)));
        if (!parts.nodeDefault().isNone() && !cluster.holder().interfaceUsable()) {
            to.add(Finding.of(
                    WARNING,
                    "INTERFACE_DOWN",
                    "interface " + parts.nodeDefault() + " is missing, down or without carrier: this node cannot hold VIPs",
                    "check the interface with 'ip link', then check its cable and switch port"));
        }
        cluster.holder().keeper().answersAstray()
                .forEach(sentence -> to.add(Finding.of(
                        WARNING,
                        "WRONG_RETURN_PATH",
                        sentence,
                        "find the conflicting route with 'ip rule' and 'ip route', and remove it")));
        cluster.segment()
                .warnings()
                .forEach(
                        sentence -> to.add(
                                Finding.of(
                                        CRITICAL,
                                        "ADDRESS_NOT_ADDED",
                                        sentence,
                                        "if another host uses the address, remove it there. Otherwise, repair the interface. The agent retries automatically")));
        cluster.holder().knownVips()
                .ifPresent(known -> to.addAll(MachineFindings.ofHooks(
                        parts.hooks().vips(), known.all().keySet())));
    }

    private void ofConfiguration(List<Finding> to) {
        if (!parts.nodeDefault().isNone()) {
            boolean intended = setup.fenceOff();
            parts.fence()
                    .gap()
                    .ifPresent(why -> to.add(Finding.of(
                            intended ? INFO : WARNING,
                            "NO_KERNEL_FENCE",
                            "the kernel fence is not armed, so failover takes longer: " + why,
                            intended
                                    ? "remove kernel-fence from the configuration"
                                    : "run 'quorumvip doctor' on this node")));
        }
        if (!setup.hasSecret()) {
            to.add(Finding.of(
                    WARNING,
                    "NO_CLUSTER_SECRET",
                    "there is no cluster secret, so anyone who can reach the cluster port can change the cluster",
                    "configure the same secret on every node with --cluster-secret-file"));
        }
        CheckPolicy policy = setup.checkPolicy().get();
        if (policy.allowed().any()) {
            to.add(Finding.of(
                    WARNING,
                    "ANY_PROGRAM_ALLOWED",
                    "allow-exec-checks lets anyone who can change a virtual IP run any program on this node",
                    "replace this setting in the configuration file with "
                            + AllowedCommands.line(commandsInUse(policy))));
        }
        if (setup.restIsOpen()) {
            to.add(Finding.of(WARNING, "REST_OPEN", REST_OPEN, REST_REMEDY));
        }
    }

    /** What the health checks of all virtual IPs run on this node. */
    private List<List<String>> commandsInUse(CheckPolicy policy) {
        return lifecycle.cluster().flatMap(in -> in.holder().knownVips()).stream()
                .flatMap(known -> known.all().values().stream())
                .flatMap(vip -> vip.healthChecks().stream())
                .filter(check -> check instanceof ExecCheck && policy.appliesTo(check))
                .map(check -> ((ExecCheck) check).command())
                .toList();
    }

    /** Why this node confirms nothing, which it cannot tell other members. */
    Optional<Finding> standing(boolean quorum) {
        Optional<Outage> outage = lifecycle.outage();
        Optional<? extends MemberFacts> cluster = lifecycle.cluster();
        if (lifecycle.recoveryAdvice().isPresent()) {
            return lifecycle.recoveryAdvice().map(advice -> split(CRITICAL, "CLUSTER_REPLACED", advice));
        } else if (lifecycle.state() == MembershipState.REMOVED) {
            return Optional.of(Finding.of(
                    CRITICAL,
                    "REMOVED",
                    "this node was removed from its cluster",
                    "to join again, stop the agent and run 'quorumvip reset'"));
        } else if (!quorum && outage.filter(Outage::isExplained).isPresent()) {
            return outage.map(known -> MachineFindings.noQuorum(setup.name(), known));
        } else if (cluster.isEmpty()) {
            return Optional.of(Finding.of(
                    CRITICAL,
                    MachineFindings.NO_CLUSTER,
                    "this node is in no cluster yet: it " + lifecycle.waitingFor(),
                    stepWithoutCluster(
                            lifecycle.state(),
                            lifecycle.awaitsOldLeases(),
                            lifecycle.waitingFor())));
        }
        return quorum ? Optional.empty() : Optional.of(MachineFindings.noQuorum(setup.name()));
    }

    /** What to do about a node that is in no cluster yet. */
    static String stepWithoutCluster(MembershipState state, boolean awaitsOldLeases, String waitingFor) {
        if (awaitsOldLeases) {
            return "wait. The agent continues by itself";
        } else if (state == MembershipState.UNFORMED) {
            return "send the instruction. In Kubernetes, the operator sends it, so read the operator's log";
        } else if (waitingFor.contains(ClusterBootstrap.LAST_ANSWER)) {
            return "if this persists, fix what the last answer reports. The agent keeps asking";
        }
        return "if this persists, check that the other agents are running with the same secret. "
                + "Then run 'quorumvip doctor'";
    }

    /** A finding from a sentence that has what to do after its last colon. */
    static Finding split(Severity severity, String code, String sentence) {
        int colon = sentence.lastIndexOf(": ");
        return colon < 0
                ? Finding.of(severity, code, sentence, "")
                : Finding.of(severity, code, sentence.substring(0, colon), sentence.substring(colon + 2));
    }
}
