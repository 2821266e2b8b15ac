package dev.quorumvip.agent.status.catalogue;

import dev.quorumvip.agent.model.cluster.CommaList;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.Outage;
import dev.quorumvip.api.Finding;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Findings about the cluster and its members. */
final class ClusterSection {
    private static final String CHECK_OTHERS =
            "if this persists, check that the other agents are running with the same secret. Then run 'quorumvip doctor'";

    private ClusterSection() {}

    static Finding describe(Diagnostic.OfCluster diagnostic) {
        return switch (diagnostic) {
            case Diagnostic.NoQuorum(var node, var outage) ->
                outage.map(known -> noQuorum(node, known))
                        .orElseGet(
                                () -> FindingCode.NO_QUORUM.of(
                                        node + " has no quorum: its lease is not confirmed by a majority of the voters",
                                        "if this persists, check that the voters' agents are running and their cluster ports are open. Then read the agent's log"))
                        .about(node);
            case Diagnostic.NoFailureTolerance(var tolerance) ->
                FindingCode.NO_FAILURE_TOLERANCE
                        .of("the cluster " + tolerance.summary(), Objects.requireNonNullElse(tolerance.advice(), ""))
                        .about("cluster");
            case Diagnostic.Awaits.INSTRUCTION ->
                noCluster(
                        "waits for an instruction to create or join a cluster (POST /v1/cluster)",
                        "send the instruction. In Kubernetes, the operator sends it, so read the operator's log");
            case Diagnostic.Awaits.INITIAL_PEERS ->
                noCluster("waits for a majority of the initial peers", CHECK_OTHERS);
            case Diagnostic.Awaits.WRITES ->
                noCluster(
                        "waits until its membership is written to disk",
                        "wait. With slow disks, this can take a minute. If this persists, read the logs of the other agents");
            case Diagnostic.Awaits.CONTACT ->
                noCluster("is waiting briefly in case an existing cluster contacts it", CHECK_OTHERS);
            case Diagnostic.Awaits.OLD_LEASES ->
                noCluster(
                        "is completing 'quorumvip recover', and creates the new cluster when all leases of the old cluster have expired",
                        "wait. The agent continues by itself");
            case Diagnostic.Awaits.MEMBERS ->
                FindingCode.NO_CLUSTER.of(
                        "this node has restarted, and asks the other members whether its data is current",
                        "wait. Without an answer, the agent continues after 30 s");
            case Diagnostic.SecretMayBeOutdated(var member) ->
                FindingCode.NO_CLUSTER.of(
                        "this node holds no VIPs, because its data may be outdated: the agent at " + member
                                + " has another cluster secret",
                        "if this machine was restored from a snapshot, give it the current secret with cluster-secret-file,"
                                + " or start it with --join and a --token from 'quorumvip members add'."
                                + " Otherwise give that agent this secret, or stop it and wait 30 s");
            case Diagnostic.NotAdmitted(var contacts, var refused, var answer) ->
                noCluster(
                        (refused
                                        ? "was refused by the cluster at " + CommaList.of(contacts)
                                        : "is asking " + CommaList.of(contacts) + " for admission")
                                + answer.map(text -> ". The last answer: " + text)
                                        .orElse(""),
                        answer.isPresent()
                                ? "if this persists, fix what the last answer reports. The agent keeps asking"
                                : CHECK_OTHERS);
            case Diagnostic.SecretWithheld(var member, var answer) ->
                answer.isRefusal()
                        ? noCluster(
                                "was refused by the cluster at " + member + ", because "
                                        + switch (answer) {
                                            case TOKEN_EXPIRED -> "its token has expired";
                                            case TOKEN_INVALID -> "its token is not valid for that cluster";
                                            default -> "it has neither a token nor the cluster secret";
                                        },
                                "run 'quorumvip members add' on a member, and start this agent with the --token that it prints")
                        : noCluster(
                                "cannot get the cluster secret from " + member,
                                "open TCP port " + member.port()
                                        + " on that machine. If it runs 0.5.0, give this agent the secret with cluster-secret-file");
            case Diagnostic.OutsideCluster(var node, var state) ->
                FindingCode.NO_CLUSTER
                        .of(
                                node + " is in no cluster: its state is '"
                                        + state.name().toLowerCase(Locale.ROOT) + "'",
                                "read the agent's log")
                        .about(node);
            case Diagnostic.ClusterReplaced(var founder) ->
                FindingCode.CLUSTER_REPLACED.of(
                        "this node's cluster was replaced by 'quorumvip recover' on " + founder
                                + ", so this node holds no VIPs",
                        "run 'quorumvip recover --rejoin' here to join the new cluster");
            case Diagnostic.Removed() ->
                FindingCode.REMOVED.of(
                        "this node was removed from its cluster",
                        "to join again, stop the agent and run 'quorumvip reset'");
            case Diagnostic.NameNotChanged(var name, var wanted) ->
                FindingCode.NAME_NOT_CHANGED.of(
                        "this node cannot be renamed from '" + name + "' to '" + wanted
                                + "': another member already has the new name",
                        "choose another node-name, or remove or upgrade that member");
            case Diagnostic.MemberSilent(var member, var address) ->
                FindingCode.MEMBER_SILENT
                        .of(
                                "member " + member + " at " + address + " does not answer",
                                "start it again, or remove it with 'quorumvip members remove " + member + "'")
                        .about(member);
            case Diagnostic.MemberRuns(var member, var address, var state) ->
                FindingCode.MEMBER_SILENT
                        .of(
                                "member " + member + " at " + address + " does not answer: its agent "
                                        + PeerText.predicate(state),
                                PeerText.advice(member, state))
                        .about(member);
            case Diagnostic.NoQuorumThoughRunning(var node, var outage, var running) ->
                FindingCode.NO_QUORUM
                        .of(
                                noQuorum(node, outage).cause(),
                                outage.hidesCluster() ? advice(outage) : PeerText.advice(outage, running))
                        .about(node);
            case Diagnostic.JoinerOfOtherCluster(var node, var address) ->
                FindingCode.JOIN_BLOCKED.of(
                        "node " + node + " at " + address + " asks to join, but belongs to another cluster",
                        "stop its agent and reset its data directory, or correct the addresses of its members");
            case Diagnostic.VoterDistant(var voter, var from, var lease) ->
                FindingCode.VOTER_DISTANT
                        .of(
                                "voter " + voter + " is too far away: its vote arrives too late for a failover to "
                                        + Names.listed(from),
                                ToleranceText.slowerTiming(lease))
                        .about(voter);
            case Diagnostic.VoterWithoutLog() ->
                FindingCode.VOTER_WITHOUT_LOG.of(
                        "this voter does not receive the log, so it cannot help in a failover",
                        ToleranceText.CHECK_LOG_PATH);
            case Diagnostic.StatusUnknown(var node) ->
                FindingCode.STATUS_UNKNOWN
                        .of(
                                node + " has a lease, but cannot confirm the state of the members and virtual IPs",
                                "ask again. If this persists, run 'quorumvip status' on a voter, and check the voters' load and cluster ports")
                        .about(node);
            case Diagnostic.StateNearlyFull(var limit) ->
                FindingCode.STATE_NEARLY_FULL.of(
                        "the definitions take over 80% of the agent's limit: changes that grow them beyond "
                                + (limit >> 20) + " MiB are refused",
                        "delete or shorten definitions, or give all agents a larger heap. The limit is a third of the heap, which JAVA_TOOL_OPTIONS=-Xmx192m doubles");
            case Diagnostic.MemberDrained(var member) ->
                FindingCode.MEMBER_DRAINED
                        .of(
                                member + " is drained: no virtual IPs are assigned to it",
                                "after the maintenance, run 'quorumvip node undrain " + member + "'")
                        .about(member);
            case Diagnostic.OlderRelease(var member) ->
                FindingCode.OLDER_RELEASE
                        .of(member + " runs an older release: newer features are not available", "upgrade " + member)
                        .about(member);
            case Diagnostic.UpgradeBlocked(var members) ->
                FindingCode.UPGRADE_BLOCKED.of(
                        Names.with(members, "runs", "run")
                                + " an unsupported older release: this agent cannot work with releases before 0.5.0, so it waits and holds no VIPs",
                        "stop or upgrade the older agents. To avoid an outage, install 0.5.0 here instead, and upgrade all machines to 0.5.0 first");
            case Diagnostic.PortBlocked(var from, var to, var address, var protocol) ->
                FindingCode.PORT_BLOCKED
                        .of(
                                String.join(", ", from) + " cannot reach " + to + " at " + address + " over "
                                        + protocol,
                                "open " + protocol + " port " + address.port()
                                        + " in the firewalls between these machines")
                        .about(to);
            case Diagnostic.JoinBlocked(var node, var address) ->
                FindingCode.JOIN_BLOCKED.of(
                        "node " + node + " at " + address + " asks to join but does not seem to receive the replies",
                        "open UDP port " + address.port() + " in that node's firewall");
        };
    }

    private static Finding noCluster(String doing, String advice) {
        return FindingCode.NO_CLUSTER.of("this node is in no cluster yet: it " + doing, advice);
    }

    private static Finding noQuorum(String node, Outage outage) {
        return FindingCode.NO_QUORUM.of(node + " has no quorum: " + cause(outage), advice(outage));
    }

    static String cause(Outage outage) {
        List<String> silent = outage.silent();
        String missing = silent.isEmpty() ? "" : "; " + Names.with(silent, "does", "do") + " not answer";
        int voters = outage.answering().size() + silent.size();
        return switch (outage.kind()) {
            case OTHER_SECRET -> Names.with(silent, "runs", "run") + " with another cluster secret";
            case TCP_ONLY ->
                Names.with(silent, "accepts", "accept")
                        + " TCP connections on the cluster port, but no UDP answer arrives";
            case ADDRESS_LOST -> "this machine no longer has its cluster address";
            case ELECTING, QUORUM_ELSEWHERE -> "a majority of the voters answers, but has no leader" + missing;
            case STALLED -> "a majority of the voters answers, but elects no leader and accepts no change" + missing;
            case NO_MAJORITY ->
                voters == 1
                        ? "the cluster depends on its only voter, " + silent.getFirst() + ", which does not answer"
                        : "it reaches " + outage.answering().size() + " of " + voters + " voters and needs "
                                + (voters / 2 + 1) + missing;
        };
    }

    static String advice(Outage outage) {
        return switch (outage.kind()) {
            case OTHER_SECRET ->
                "give all agents the same secret with cluster-secret-file. If the secret was changed while this machine was off, copy it here and restart the agent. An agent that has lost its data needs a token from 'quorumvip members add'. Stop any agent that must not return, and wait 30 s";
            case TCP_ONLY ->
                "open the cluster port for UDP in both directions, and check that those agents do not hang. Stop any agent that must not return";
            case ADDRESS_LOST ->
                "restore the address, or run 'quorumvip members readdress' as root on this machine to use its new address";
            case ELECTING, QUORUM_ELSEWHERE ->
                "if this persists, start the agents on those machines, and check that the voters' cluster ports are open. Then run 'quorumvip status' on a voter";
            case NO_MAJORITY, STALLED ->
                outage.silent().isEmpty()
                        ? "check the disks and the logs of the voters. If that shows no cause, run 'quorumvip recover'"
                        : "start the agents on those machines, or repair the network. If the machines are permanently lost, run 'quorumvip recover'";
        };
    }
}
