package dev.quorumvip.operator.sidecar.staticpod;

import dev.quorumvip.api.ClusterStanding;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.NodeIdentity;
import dev.quorumvip.api.QuorumState;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.operator.agents.AgentApi;
import dev.quorumvip.operator.agents.AgentPod;
import dev.quorumvip.operator.agents.AgentSwitchboard;
import dev.quorumvip.operator.members.NodeMembershipPlanner;
import dev.quorumvip.operator.quorum.AgentSight;
import dev.quorumvip.operator.runtime.Reason;
import dev.quorumvip.operator.secrets.ControlPlaneTrust;
import dev.quorumvip.operator.sidecar.data.AgentData;
import dev.quorumvip.operator.sidecar.data.WaitLog;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings this machine's agent into the control plane's cluster, and removes the members of deleted Nodes.
 *
 * <ul>
 *   <li>If no founding is recorded and no other agent is in a cluster, it records this agent's node ID as the founder.
 *   <li>If this agent's node ID is recorded, it tells the agent to found the cluster. An agent that has lost its data
 *       has a different ID.
 *   <li>If another agent has a quorum and this machine has a Node, it tells this agent to join.
 *   <li>If this agent is a member and the record was deleted, it records the founding again, without a founder.
 *   <li>If a member's Node has been gone for a while, it removes the member.
 * </ul>
 */
public final class MembershipKeeper {
    /** The agent in the same Pod. */
    static final AgentPod OWN = new AgentPod("localhost", "127.0.0.1", LocalApiServer.REST_PORT, true);

    private static final Logger LOG = LoggerFactory.getLogger(MembershipKeeper.class);

    /**
     * The polling interval before the agent is a member. It is short, because {@code kubeadm init} waits for the VIP.
     */
    private static final Duration OUTSIDE = Duration.ofSeconds(1);

    private static final Duration AS_MEMBER = Duration.ofSeconds(5);

    private final LocalApiServer kubernetes;
    private final AgentSwitchboard agents;
    private final RunDirectory run;
    private final AgentData data;
    private final LongSupplier nanos;
    private final WaitLog waiting = new WaitLog(LOG);

    /** Since when each member has had no Node, by node ID. */
    private Map<Long, Long> withoutNode = Map.of();

    private Optional<String> failure = Optional.empty();

    public MembershipKeeper(
            LocalApiServer kubernetes, AgentSwitchboard agents, RunDirectory run, AgentData data, LongSupplier nanos) {
        this.kubernetes = kubernetes;
        this.agents = agents;
        this.run = run;
        this.data = data;
        this.nanos = nanos;
    }

    /**
     * Takes the next step, and returns the delay until the following one.
     *
     * @throws IOException if a file cannot be used, or the API server refuses the kubeconfig
     */
    public Duration step() throws IOException {
        failure = Optional.empty();
        try {
            data.record(new AgentData.Origin(kubernetes.clusterUid(), run.stamp()));
            ClusterStanding own = agents.to(OWN).standing();
            if (own.clusterId() == null) {
                enter(own);
                return OUTSIDE;
            }
            if (kubernetes.founder().isEmpty()) {
                kubernetes.recordFounding("", run.forChart());
            }
            if (own.quorum().state() == QuorumState.CONFIRMED) {
                removeMembersWithoutNode(own.node());
                waiting.over();
            } else {
                waiting.because("this machine's agent has no quorum: see 'quorumvip status'");
            }
            return AS_MEMBER;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_UNAUTHORIZED) {
                throw new IOException("the API server refuses the kubeconfig: " + Reason.of(e), e);
            }
            failure = Optional.of("cannot use this machine's API server: " + Reason.of(e));
        } catch (AgentCallException e) {
            failure = Optional.of(String.valueOf(e.getMessage()));
        }
        return OUTSIDE;
    }

    /** Why the last step has failed, if it has. */
    Optional<String> failure() {
        return failure;
    }

    private void enter(ClusterStanding own) throws AgentCallException, IOException {
        NodeIdentity self = own.node();
        List<AgentSight> others = kubernetes.agents().stream()
                .filter(agent -> !agent.node().equals(self.name()))
                .map(this::ask)
                .toList();
        List<AgentSight> serving = others.stream().filter(AgentSight::confirmed).toList();
        if (!serving.isEmpty()) {
            join(self, serving);
        } else if (own.state() == MembershipState.UNFORMED) {
            found(self, others);
        }
    }

    private AgentSight ask(AgentPod agent) {
        try {
            return AgentSight.of(agent, agents.to(agent).standing());
        } catch (AgentCallException e) {
            return AgentSight.unreached(agent, String.valueOf(e.getMessage()));
        }
    }

    private void found(NodeIdentity self, List<AgentSight> others) throws AgentCallException, IOException {
        String id = Long.toString(self.id());
        Optional<String> founder = kubernetes.founder();
        if (founder.isEmpty()) {
            // The record may have been deleted, and the static Pods of earlier releases write none.
            Optional<AgentSight> unknown = others.stream()
                    .filter(other -> !other.state().equals(Optional.of(MembershipState.UNFORMED)))
                    .findFirst();
            if (unknown.isPresent()) {
                waiting.because("the agent on node " + unknown.get().agent().node() + " may already belong to a cluster"
                        + unknown.get().trouble().map(why -> ": " + why).orElse(""));
                return;
            }
            kubernetes.recordFounding(id, run.forChart());
        } else if (!founder.get().equals(id)) {
            waiting.because("the cluster has been founded, but no other agent with a quorum answers on port "
                    + LocalApiServer.REST_PORT + ". Only if every machine has lost its data, delete the Secret "
                    + ControlPlaneTrust.NAMESPACE + "/" + ControlPlaneTrust.SECRET);
            return;
        }
        agents.to(OWN).found(List.of(self.clusterAddress()));
        LOG.info("told this machine's agent to found the cluster");
    }

    private void join(NodeIdentity self, List<AgentSight> serving) throws AgentCallException {
        if (!kubernetes.hasNode(self.name())) {
            waiting.because("there is no Node " + self.name());
            return;
        }
        // The Node was replaced too quickly for the others to notice, and its name is still taken.
        AgentApi member = agents.to(serving.getFirst().agent());
        for (MemberStatus former : member.members()) {
            if (former.name().equals(self.name())
                    && !former.address().equals(self.clusterAddress())
                    && Boolean.FALSE.equals(former.live())) {
                remove(member, former, "another machine has its name now");
            }
        }
        List<String> contacts = serving.stream()
                .flatMap(other -> other.clusterAddress().stream())
                .toList();
        agents.to(OWN).join(contacts);
        waiting.because("this machine's agent is joining the cluster of " + String.join(", ", contacts));
    }

    /** Does nothing if this machine has no Node either, because the Nodes have probably not registered yet. */
    private void removeMembersWithoutNode(NodeIdentity self) throws AgentCallException {
        long now = nanos.getAsLong();
        Map<Long, Long> before = withoutNode;
        withoutNode = new HashMap<>();
        if (!kubernetes.hasNode(self.name())) {
            return;
        }
        List<MemberStatus> missing = agents.to(OWN).members().stream()
                .filter(member -> member.id() != self.id() && NodeMembershipPlanner.goesWithItsNode(member))
                .filter(member -> !kubernetes.hasNode(member.name()))
                .toList();
        missing.forEach(member -> withoutNode.put(member.id(), before.getOrDefault(member.id(), now)));
        for (MemberStatus member : missing) {
            if (now - before.getOrDefault(member.id(), now) >= NodeMembershipPlanner.NODE_GONE.toNanos()) {
                remove(agents.to(OWN), member, "the node was deleted");
            }
        }
    }

    private static void remove(AgentApi through, MemberStatus member, String why) throws AgentCallException {
        through.remove(Long.toString(member.id()));
        LOG.atInfo()
                .addKeyValue("node", member.name())
                .addKeyValue("reason", why)
                .log("member removed");
    }
}
