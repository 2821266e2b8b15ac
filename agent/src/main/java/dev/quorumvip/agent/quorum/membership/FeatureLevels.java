package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Outbox;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.LaggingMember;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the members which feature level they support. Every voter does so, to be able to report which members keep the
 * cluster's level down. The leader raises the level.
 */
public final class FeatureLevels {
    private static final Logger LOG = LoggerFactory.getLogger(FeatureLevels.class);

    private final NodeId self;
    private final AgentLoop loop;
    private final Outbox outbox;
    private final Consensus consensus;
    private final NodeTable peers;
    private final Duration liveSpan;
    private final LevelWatch watch;
    private boolean proposing;

    public FeatureLevels(
            NodeId self,
            AgentLoop loop,
            Outbox outbox,
            Consensus consensus,
            NodeTable peers,
            Duration liveSpan,
            Duration downgradeWindow) {
        this.self = self;
        this.loop = loop;
        this.outbox = outbox;
        this.consensus = consensus;
        this.peers = peers;
        this.liveSpan = liveSpan;
        this.watch = new LevelWatch(self, downgradeWindow);
    }

    public void tick(ClusterState state, boolean leading) {
        if (leading && !proposing && state.founded() && !state.level().covers(FeatureLevel.BASE)) {
            // Waits for no silent member, because nothing else can be committed before.
            raise(FeatureLevel.BASE);
        }
        if (!state.isVoter(self)) {
            return;
        }
        long now = loop.now();
        Message question = new Message.AskLevel(state.clusterId().orElseThrow(), state.level());
        watch.tick(state, live(now), now).forEach(member -> outbox.send(member.address(), question));
        if (leading && !proposing) {
            watch.rise(state, now).ifPresent(this::raise);
        }
    }

    private Set<SessionId> live(long now) {
        return peers.sessions(liveSpan, now);
    }

    private void raise(FeatureLevel level) {
        proposing = true;
        loop.whenDone(consensus.propose(List.of(new Command.RaiseLevel(level))), (outcomes, failure) -> {
            proposing = false;
            if (failure == null) {
                LOG.atInfo()
                        .addKeyValue("level", level)
                        .log(
                                "the cluster's feature level was raised: agents of older releases can no longer be members");
            }
        });
    }

    /** A member has reported the level that it supports. */
    public void answered(NodeId member, Message.LevelReply reply) {
        if (reply.epoch() > 0) {
            watch.answered(new SessionId(member, reply.epoch()), reply);
        }
    }

    /** Members that must not get VIPs, because they may not be able to read the log. */
    public Set<NodeId> tooOld(ClusterState state) {
        return watch.tooOld(state, loop.now());
    }

    /** The level, and the members that keep it from rising. */
    public FeatureLevelStatus status(ClusterState state) {
        long now = loop.now();
        // After the level has risen, silent members do not matter any more, but members with an older release do.
        boolean risen = state.level().covers(FeatureLevel.NEWEST);
        List<LaggingMember> lagging = watch.lacking(state, live(now)).stream()
                .filter(each -> !risen || each.why() == LevelWatch.Hindrance.OLDER)
                .map(each -> new LaggingMember(each.member().name(), each.why().name()))
                .toList();
        return new FeatureLevelStatus(
                state.level().value(),
                FeatureLevel.NEWEST.value(),
                lagging,
                watch.untilRise(state, now).map(Duration::toMillis).orElse(null));
    }
}
