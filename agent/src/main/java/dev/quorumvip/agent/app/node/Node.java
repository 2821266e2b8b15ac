package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.member.AgentParts;
import dev.quorumvip.agent.app.member.Assembly;
import dev.quorumvip.agent.app.member.ClusterMember;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.events.EventLog;
import dev.quorumvip.agent.net.control.LoopControlPlane;
import dev.quorumvip.agent.net.rest.ControlPlane;
import dev.quorumvip.agent.quorum.lifecycle.LifecycleMachine;
import dev.quorumvip.agent.quorum.lifecycle.NodeHost;
import dev.quorumvip.agent.quorum.lifecycle.NodeSettings;
import dev.quorumvip.agent.quorum.lifecycle.NodeWiring;
import dev.quorumvip.agent.quorum.lifecycle.RunningMember;
import dev.quorumvip.agent.quorum.reach.PortWatch;
import dev.quorumvip.agent.runtime.Waiter;
import dev.quorumvip.agent.runtime.log.Consensus.Leadership;
import dev.quorumvip.agent.status.NodeSetup;
import dev.quorumvip.agent.status.NodeStatusReport;
import dev.quorumvip.agent.status.PortReport;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** An {@link Assembly} that founds or joins its cluster by itself, with its status and its control plane. */
public final class Node implements NodeWiring<ClusterMember> {
    private final Assembly assembly;
    private final AgentParts parts;
    private final NodeSetup setup;
    private final NodeHost host;
    private final LifecycleMachine<ClusterMember> lifecycle;
    private final NodeStatusReport status;
    private final EventLog events = new EventLog(EventLog.CAPACITY);

    public Node(Assembly assembly, NodeSettings settings, NodeSetup setup, RandomGenerator random, NodeHost host) {
        this.assembly = assembly;
        this.parts = assembly.parts();
        this.setup = setup;
        this.host = host;
        this.lifecycle = new LifecycleMachine<>(parts, settings, random, host, this);
        this.status = new NodeStatusReport(parts, setup, lifecycle);
        assembly.receiveWith(lifecycle::received);
    }

    /** Must be the first call on the loop, after {@link LifecycleMachine#resume}. */
    public void begin() {
        assembly.begin();
        status.machine().start();
        lifecycle.begin();
    }

    public LifecycleMachine<ClusterMember> lifecycle() {
        return lifecycle;
    }

    public NodeStatusReport status() {
        return status;
    }

    /** The event log, which the host's Raft peer fills. */
    public EventLog events() {
        return events;
    }

    /** @param dataDirectory used in messages that name one of its files */
    public ControlPlane newControlPlane(Path dataDirectory, Waiter waiter) {
        return new LoopControlPlane(
                parts, lifecycle, status, setup.health(), setup.expedite(), events, dataDirectory, waiter);
    }

    /** See {@link NodeHost#raftPortsAreOpen}. */
    public boolean raftPortsAreOpen() {
        return assembly
                .member()
                .map(member ->
                        PortReport.of(member, List.of(), assembly.parts().loop().now()))
                .orElse(List.of())
                .stream()
                .noneMatch(blocked -> blocked.protocol().equals(PortWatch.Protocol.TCP.name()));
    }

    @Override
    public ClusterMember newMember(UUID clusterId, VoterSet voters, RunningMember.Owner owner) {
        ClusterMember member = assembly.newMember(clusterId, voters, owner);
        member.onCopy(copy -> host.saveDefinitions(clusterId, copy));
        return member;
    }

    @Override
    public void admitted() {
        assembly.watchTcp(lifecycle::raftRuns);
    }

    @Override
    public void stoppedOutside() {
        parts.hooks().stop();
    }

    @Override
    public void leadershipSeen(Leadership leadership) {
        parts.metrics().leadership(leadership.leading(), leadership.term());
    }

    @Override
    public void otherClusterSeen() {
        parts.metrics().datagramDropped("other_cluster");
    }
}
