package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.model.protocol.Message.Reach;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.placement.eligibility.PeerEligibility;
import dev.quorumvip.agent.quorum.membership.FeatureLevels;
import dev.quorumvip.agent.quorum.membership.LinkLosses;
import dev.quorumvip.agent.quorum.membership.PeerView;
import dev.quorumvip.agent.quorum.membership.SessionAges;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Collects what the placement of VIPs needs to know besides the log. */
final class PlacementInputs {
    /** A node that has just started reports its segments within this time, if it watches any. */
    private static final Duration FIRST_SEGMENT_REPORT = Duration.ofSeconds(3);

    private final NodeId self;
    private final PeerView peers;
    private final PeerEligibility abilities;
    private final SessionAges ages;
    private final FeatureLevels levels;
    private final Duration eligibleSpan;
    private final InstantSource wallClock;
    private final FailureMemory failures;
    private final LinkLosses losses;
    private final Map<NodeId, Long> eligibleSince = new HashMap<>();

    PlacementInputs(
            NodeId self,
            PeerView peers,
            PeerEligibility abilities,
            SessionAges ages,
            FeatureLevels levels,
            Duration eligibleSpan,
            InstantSource wallClock,
            FailureMemory failures,
            LinkLosses losses) {
        this.self = self;
        this.peers = peers;
        this.abilities = abilities;
        this.ages = ages;
        this.levels = levels;
        this.eligibleSpan = eligibleSpan;
        this.wallClock = wallClock;
        this.failures = failures;
        this.losses = losses;
    }

    /** The current view. */
    Eligibility at(ClusterState state, long now) {
        Set<NodeId> eligible = peers.eligible(eligibleSpan, now);
        eligible.removeAll(levels.tooOld(state));
        eligibleSince.keySet().retainAll(eligible);
        eligible.forEach(node -> eligibleSince.putIfAbsent(node, now));
        return new Eligibility(eligible, self, wallClock.millis(), new DoubtsAt(state, now));
    }

    /** Whether the holder has reported that the VIP is on its interface. */
    boolean arrived(Vip vip) {
        return vip.assignment()
                .filter(a -> peers.of(a.session().node())
                        .flatMap(heard -> heard.holding(a.grant()))
                        .isPresent())
                .isPresent();
    }

    private static Eligibility.Ability ability(InabilityReason why) {
        return switch (why) {
            case UNCHECKED -> Eligibility.Ability.UNKNOWN;
            case UNHEALTHY -> Eligibility.Ability.UNABLE;
            case NO_BGP_SESSION, NO_PROVIDER, SUBNET_ELSEWHERE -> Eligibility.Ability.UNADVERTISED;
            case PROVIDER_FAILING -> Eligibility.Ability.DOUBTFUL;
            case OTHER_TIMING -> Eligibility.Ability.UNSUITED;
            case NO_INTERFACE -> Eligibility.Ability.NOWHERE;
            case LOWERED -> Eligibility.Ability.ABLE;
        };
    }

    private final class DoubtsAt implements Eligibility.Doubts {
        private final ClusterState state;
        private final long now;

        private DoubtsAt(ClusterState state, long now) {
            this.state = state;
            this.now = now;
        }

        @Override
        public Eligibility.Ability ability(NodeId node, Vip vip) {
            if (!vip.definition().needsEligibility()) {
                return Eligibility.Ability.ABLE;
            }
            if (!abilities.spokeOf(node, vip.number())) {
                return Eligibility.Ability.UNKNOWN;
            }
            return abilities
                    .inability(node, vip.number())
                    .map(PlacementInputs::ability)
                    .orElse(Eligibility.Ability.ABLE);
        }

        @Override
        public int loweredBy(NodeId node, Vip vip) {
            return abilities.loweredBy(node, vip.number());
        }

        @Override
        public Eligibility.Trust trust(NodeId node, Vip vip) {
            return failures.trust(node, vip, now);
        }

        @Override
        public boolean isLossy(NodeId node) {
            return losses.isLossy(node);
        }

        @Override
        public Reach reach(NodeId node, Vip vip) {
            return abilities.segments().reach(node, vip, state, unreported(node), now);
        }

        private Reach unreported(NodeId node) {
            boolean started = now - eligibleSince.getOrDefault(node, now) < FIRST_SEGMENT_REPORT.toNanos();
            return started ? Reach.UNSURE : Reach.CONNECTED;
        }

        @Override
        public Duration openFor(SessionId session) {
            return Duration.ofNanos(now - ages.since(session, now));
        }

        @Override
        public boolean arrived(Vip vip) {
            return PlacementInputs.this.arrived(vip);
        }

        @Override
        public Duration eligibleFor(NodeId node, Vip vip) {
            long asANode = now - eligibleSince.getOrDefault(node, now);
            long forThis = abilities
                    .ableSince(node, vip.number())
                    .map(since -> now - since)
                    .orElse(asANode);
            return Duration.ofNanos(Math.min(asANode, forThis));
        }
    }
}
