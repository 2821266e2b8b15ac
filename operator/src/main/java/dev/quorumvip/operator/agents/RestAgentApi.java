package dev.quorumvip.operator.agents;

import static dev.quorumvip.client.AgentClient.segment;

import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.ClusterRequest;
import dev.quorumvip.api.ClusterStanding;
import dev.quorumvip.api.LabelsRequest;
import dev.quorumvip.api.MemberList;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.MoveRequest;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.RecoveryPlan;
import dev.quorumvip.api.SubnetList;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.EventFeed;
import dev.quorumvip.client.RecoveryClient;
import dev.quorumvip.client.ServerSentEvents;
import dev.quorumvip.client.VipClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Asks an agent by its REST contract. */
record RestAgentApi(AgentClient client) implements AgentApi, AutoCloseable {
    /** Agents say something each 15 s, be it that nothing happened. */
    private static final Duration SILENCE = Duration.ofSeconds(35);

    private static final int NOT_FOUND = 404;

    @Override
    public ClusterStanding standing() throws AgentCallException {
        return client.get("/v1/cluster", ClusterStanding.class);
    }

    @Override
    public NodeStatus status() throws AgentCallException {
        return client.get("/v1/status", NodeStatus.class);
    }

    @Override
    public List<MemberStatus> members() throws AgentCallException {
        return client.get("/v1/members", MemberList.class).members();
    }

    @Override
    public Map<String, List<String>> subnets() throws AgentCallException {
        return client.get("/v1/subnets", SubnetList.class).subnets();
    }

    @Override
    public Optional<VipStatus> vip(String name) throws AgentCallException {
        try {
            return Optional.of(client.get(vipPath(name), VipStatus.class));
        } catch (AgentCallException e) {
            if (isMissing(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public void putVip(String name, VipSpec spec, OptionalLong takeOver) throws AgentCallException {
        if (takeOver.isPresent()) {
            new VipClient(client).put(name, takeOver.getAsLong(), spec, true);
        } else {
            // The owner and its generation are the condition.
            client.put(vipPath(name), spec);
        }
    }

    @Override
    public boolean deleteVip(String name, String owner) throws AgentCallException {
        return deleted(vipPath(name) + "?owner=" + segment(owner));
    }

    @Override
    public void moveVip(String name, String node) throws AgentCallException {
        client.post(vipPath(name) + "/move", new MoveRequest(node));
    }

    @Override
    public void expedite(String vip, String check) throws AgentCallException {
        client.post(vipPath(vip) + "/checks/" + segment(check) + "/expedite");
    }

    @Override
    public void found(List<String> initialPeers) throws AgentCallException {
        client.post("/v1/cluster", ClusterRequest.found(initialPeers));
    }

    @Override
    public void join(List<String> contacts) throws AgentCallException {
        client.post("/v1/cluster", ClusterRequest.join(contacts));
    }

    @Override
    public RecoveryPlan recoveryPlan() throws AgentCallException {
        return new RecoveryClient(client).plan();
    }

    @Override
    public String recover(String lostCluster) throws AgentCallException {
        return new RecoveryClient(client).recover(lostCluster).clusterId();
    }

    @Override
    public void label(String member, Map<String, String> before, Map<String, String> labels) throws AgentCallException {
        String path = memberPath(member) + "/labels";
        try {
            client.put(path, new LabelsRequest(labels, before));
        } catch (AgentCallException e) {
            // Two sets of very long labels do not fit into a request.
            if (!e.hasReason(ProblemReason.BODY_TOO_LARGE)) {
                throw e;
            }
            client.put(path, new LabelsRequest(labels));
        }
    }

    @Override
    public void drain(String member, boolean drained) throws AgentCallException {
        client.post(memberPath(member) + (drained ? "/drain" : "/undrain"));
    }

    @Override
    public boolean remove(String member) throws AgentCallException {
        return deleted(memberPath(member));
    }

    @Override
    public EventSubscription follow(Optional<String> after) throws AgentCallException {
        return new Events(client, client.follow("/v1/events", after));
    }

    @Override
    public void close() {
        client.close();
    }

    private boolean deleted(String path) throws AgentCallException {
        try {
            client.delete(path);
            return true;
        } catch (AgentCallException e) {
            if (isMissing(e)) {
                return false;
            }
            throw e;
        }
    }

    private static boolean isMissing(AgentCallException e) {
        return e.kind() == AgentCallException.Kind.REFUSED && e.status().orElse(0) == NOT_FOUND;
    }

    private static String vipPath(String name) {
        return "/v1/vips/" + segment(name);
    }

    private static String memberPath(String name) {
        return "/v1/members/" + segment(name);
    }

    /** Reads events out of the blocks of a stream. */
    private record Events(AgentClient client, EventFeed feed) implements EventSubscription {
        @Override
        public Optional<ClusterEvent> next() throws AgentCallException, InterruptedException {
            Optional<ServerSentEvents.Block> block = feed.next(SILENCE);
            // One without data says only that the agent is there.
            while (block.isPresent() && block.get().data().isEmpty()) {
                block = feed.next(SILENCE);
            }
            return block.isEmpty()
                    ? Optional.empty()
                    : Optional.of(client.read(block.get().data().getBytes(StandardCharsets.UTF_8), ClusterEvent.class));
        }

        @Override
        public void close() {
            feed.close();
        }
    }
}
