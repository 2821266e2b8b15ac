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
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Finds out which feature level each member supports, and when the cluster's level may rise.
 *
 * <p>The request also tells members the cluster's level, because those that do not vote have no log. An agent of
 * 0.1.0 cannot read the request: it drops it, counts it, and logs that at most once a minute. So members that
 * do not answer are asked less and less often. An answer is valid for the member's current session, because the node
 * may run another release after a restart.
 */
public final class LevelWatch {
    /** Long enough to check an upgrade, or to start a downgrade. */
    public static final Duration DEFAULT_DOWNGRADE_WINDOW = Duration.ofMinutes(5);

    /**
     * The waiting time in a new cluster. No member has restarted yet, so there was no older release, and only the
     * initial peers have to be there.
     */
    static final Duration NEW_CLUSTER = Duration.ofSeconds(2);

    private static final Duration ASK_AGAIN = Duration.ofMillis(250);
    private static final int EACH_TIME_SLOWER = 4;
    private static final Duration SELDOM = Duration.ofMinutes(10);

    /** For this long after its start, a node has no answers yet and relies on the checks of the former leader. */
    private static final Duration LEARNING = Duration.ofSeconds(1);

    /** Time for three requests. A member that has answered none of them is taken to run 0.1.0. */
    static final Duration ANSWER_DUE = Duration.ofSeconds(2);

    /** Why a member keeps the level down. */
    public enum Hindrance {
        /** It is silent. */
        SILENT,
        /** It runs an older release, or has not answered yet. */
        OLDER
    }

    /** A member that does not support a level, as far as is known. */
    public record Lacking(Member member, Hindrance why) {}

    private static final class Asked {
        private final SessionId session;
        private final long firstAt;
        private long nextAt;
        private Duration pause = ASK_AGAIN;
        private Optional<FeatureLevel> readable = Optional.empty();
        private FeatureLevel told = FeatureLevel.FIRST;
        private boolean restarted;

        private Asked(SessionId session, long now) {
            this.session = session;
            this.firstAt = now;
            this.nextAt = now;
        }
    }

    private final NodeId self;
    private final Duration downgradeWindow;
    private final BooleanSupplier restarted;
    private final Map<NodeId, Asked> asked = new HashMap<>();
    private FeatureLevel common = FeatureLevel.FIRST;
    private long commonSince;
    private OptionalLong began = OptionalLong.empty();

    /**
     * @param downgradeWindow how long after the last restart of a member users may still want to return to the former
     *     release
     * @param restarted whether an earlier process of this node had sessions
     */
    public LevelWatch(NodeId self, Duration downgradeWindow, BooleanSupplier restarted) {
        this.self = self;
        this.downgradeWindow = downgradeWindow;
        this.restarted = restarted;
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
        FeatureLevel readable = readByAll(state, live);
        if (!readable.equals(common)) {
            common = readable;
            commonSince = now;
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
        of.nextAt = now + of.pause.toNanos();
        Duration slower = of.pause.multipliedBy(EACH_TIME_SLOWER);
        of.pause = slower.compareTo(SELDOM) < 0 ? slower : SELDOM;
        return true;
    }

    /** A member has answered with the level that it supports. */
    public void answered(SessionId session, Message.LevelReply reply) {
        Asked of = asked.get(session.node());
        if (of != null && of.session.equals(session)) {
            of.readable = Optional.of(reply.readable());
            of.told = reply.told();
            of.restarted = reply.restarted();
            of.pause = ASK_AGAIN;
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
        return learning || state.level().equals(FeatureLevel.FIRST)
                ? Set.of()
                : state.members().values().stream()
                        .filter(member -> !reads(member, state.level()))
                        .map(Member::id)
                        .collect(Collectors.toSet());
    }

    /**
     * The members that keep the cluster from reaching the level {@code wanted}. Members that are leaving do not count.
     */
    public List<Lacking> lacking(ClusterState state, FeatureLevel wanted, Set<SessionId> live) {
        List<Lacking> lacking = new ArrayList<>();
        for (Member member : state.members().values()) {
            if (member.leaving()) {
                continue;
            }
            if (!member.id().equals(self) && !isLive(member, live)) {
                lacking.add(new Lacking(member, Hindrance.SILENT));
            } else if (!reads(member, wanted)) {
                lacking.add(new Lacking(member, Hindrance.OLDER));
            }
        }
        return lacking;
    }

    /** Like {@link #lacking}, for status: a member whose answer is not due yet counts as silent, not as an older release. */
    public List<Lacking> seenLacking(ClusterState state, FeatureLevel wanted, Set<SessionId> live, long now) {
        return lacking(state, wanted, live).stream()
                .map(each -> isReleaseKnown(each.member(), now) ? each : new Lacking(each.member(), Hindrance.SILENT))
                .toList();
    }

    private boolean isReleaseKnown(Member member, long now) {
        return askedInItsSession(member)
                .filter(of -> of.readable.isPresent() || now - of.firstAt >= ANSWER_DUE.toNanos())
                .isPresent();
    }

    private FeatureLevel readByAll(ClusterState state, Set<SessionId> live) {
        FeatureLevel level = FeatureLevel.NEWEST;
        while (level.value() > 1 && !lacking(state, level, live).isEmpty()) {
            level = new FeatureLevel(level.value() - 1);
        }
        return level;
    }

    /** The level to which the cluster may rise now. */
    public Optional<FeatureLevel> rise(ClusterState state, long now) {
        return untilRise(state, now).filter(Duration::isZero).map(due -> common);
    }

    /** How long it takes until the level rises if nothing changes; empty if it will not rise. */
    public Optional<Duration> untilRise(ClusterState state, long now) {
        if (state.level().covers(common)) {
            return Optional.empty();
        }
        boolean older = restarted.getAsBoolean() || asked.values().stream().anyMatch(of -> of.restarted);
        Duration wait = older || downgradeWindow.compareTo(NEW_CLUSTER) < 0 ? downgradeWindow : NEW_CLUSTER;
        long left = wait.toNanos() - (now - commonSince);
        return Optional.of(Duration.ofNanos(Math.max(0, left)));
    }
}
