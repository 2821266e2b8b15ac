package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds out which feature level each member supports, and when the cluster's level may rise.
 *
 * <p>The request also tells members the cluster's level, because those that do not vote have no log. An answer is
 * valid for the member's current session, because the node may run another release after a restart.
 */
public final class LevelWatch {
    /** Some faults of a release show only under the load of a working day. */
    public static final Duration DEFAULT_DOWNGRADE_WINDOW = Duration.ofDays(1);

    private static final Duration ASK_AGAIN = Duration.ofMillis(250);

    /** For this long after its start, a node has no answers yet and relies on the checks of the former leader. */
    private static final Duration LEARNING = Duration.ofSeconds(1);

    /** Why a member keeps the level down. */
    public enum Hindrance {
        /** It is not live, or has not answered. */
        SILENT,
        /** It has answered that it runs an older release. */
        OLDER
    }

    /** A member that does not support a level, as far as is known. */
    public record Lacking(Member member, Hindrance why) {}

    private static final class Asked {
        private final SessionId session;
        private long nextAt;
        private Optional<FeatureLevel> readable = Optional.empty();
        private FeatureLevel told = FeatureLevel.FIRST;

        private Asked(SessionId session, long now) {
            this.session = session;
            this.nextAt = now;
        }
    }

    private final NodeId self;
    private final Duration downgradeWindow;
    private final Map<NodeId, Asked> asked = new HashMap<>();
    /** Since when all members support the newest level. A restart does not interrupt this, but an older release does. */
    private OptionalLong upgradedAt = OptionalLong.empty();

    /** Whether all members are live and have answered that they support the newest level. */
    private boolean allSupport;

    private OptionalLong began = OptionalLong.empty();

    /** @param downgradeWindow how long after the upgrade of the last member users can return to the previous release */
    public LevelWatch(NodeId self, Duration downgradeWindow) {
        this.self = self;
        this.downgradeWindow = downgradeWindow;
    }

    /**
     * Updates the list of members that are there.
     *
     * @param live sessions whose renewals arrive
     * @return the members to ask now which level they support
     */
    public List<Member> tick(ClusterState state, Set<SessionId> live, long now) {
        began = OptionalLong.of(began.orElse(now));
        asked.keySet().retainAll(state.members().keySet());
        List<Member> due = new ArrayList<>();
        for (Member member : state.members().values()) {
            if (!member.id().equals(self)
                    && isLive(member, live)
                    && isDue(member.session().orElseThrow(), state.level(), now)) {
                due.add(member);
            }
        }
        allSupport = lacking(state, live).isEmpty();
        if (allSupport) {
            upgradedAt = OptionalLong.of(upgradedAt.orElse(now));
        }
        return due;
    }

    private static boolean isLive(Member member, Set<SessionId> live) {
        return member.session().filter(live::contains).isPresent();
    }

    private boolean isDue(SessionId session, FeatureLevel level, long now) {
        Asked of = asked.get(session.node());
        if (of == null || !of.session.equals(session)) {
            of = new Asked(session, now);
            asked.put(session.node(), of);
        }
        boolean knowsAll = of.readable.isPresent() && of.told.covers(level);
        if (knowsAll || now - of.nextAt < 0) {
            return false;
        }
        of.nextAt = now + ASK_AGAIN.toNanos();
        return true;
    }

    /** A member has answered with the level that it supports. */
    public void answered(SessionId session, Message.LevelReply reply) {
        Asked of = asked.get(session.node());
        if (of != null && of.session.equals(session)) {
            of.readable = Optional.of(reply.readable());
            of.told = reply.told();
            if (!reply.readable().covers(FeatureLevel.NEWEST)) {
                upgradedAt = OptionalLong.empty();
            }
        }
    }

    /** Whether the member has reported in its current session that it supports {@code level}. */
    private boolean reads(Member member, FeatureLevel level) {
        if (member.id().equals(self)) {
            return FeatureLevel.NEWEST.covers(level);
        }
        return askedInItsSession(member)
                .flatMap(of -> of.readable)
                .orElse(FeatureLevel.FIRST)
                .covers(level);
    }

    private Optional<Asked> askedInItsSession(Member member) {
        return Optional.ofNullable(asked.get(member.id()))
                .filter(of -> member.session().filter(of.session::equals).isPresent());
    }

    /** Members that must not get VIPs, because they may not be able to read the log. */
    public Set<NodeId> tooOld(ClusterState state, long now) {
        boolean learning = began.isEmpty() || now - began.getAsLong() < LEARNING.toNanos();
        return learning
                ? Set.of()
                : state.members().values().stream()
                        .filter(member -> !reads(member, state.level()))
                        .map(Member::id)
                        .collect(Collectors.toSet());
    }

    /** The members that keep the cluster from reaching the newest level. Members that are leaving do not count. */
    public List<Lacking> lacking(ClusterState state, Set<SessionId> live) {
        List<Lacking> lacking = new ArrayList<>();
        for (Member member : state.members().values()) {
            if (member.leaving()) {
                continue;
            }
            if (!member.id().equals(self) && !(isLive(member, live) && hasAnswered(member))) {
                lacking.add(new Lacking(member, Hindrance.SILENT));
            } else if (!reads(member, FeatureLevel.NEWEST)) {
                lacking.add(new Lacking(member, Hindrance.OLDER));
            }
        }
        return lacking;
    }

    private boolean hasAnswered(Member member) {
        return askedInItsSession(member).flatMap(of -> of.readable).isPresent();
    }

    /** The level to which the cluster may rise now. */
    public Optional<FeatureLevel> rise(ClusterState state, long now) {
        return untilRise(state, now).filter(Duration::isZero).map(due -> FeatureLevel.NEWEST);
    }

    /** How long it takes until the level rises if nothing changes; empty if it will not rise. */
    public Optional<Duration> untilRise(ClusterState state, long now) {
        if (state.level().covers(FeatureLevel.NEWEST) || !allSupport || upgradedAt.isEmpty()) {
            return Optional.empty();
        }
        long left = downgradeWindow.toNanos() - (now - upgradedAt.getAsLong());
        return Optional.of(Duration.ofNanos(Math.max(0, left)));
    }
}
