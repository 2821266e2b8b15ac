package dev.quorumvip.agent.quorum.session;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.Timing;
import dev.quorumvip.agent.model.protocol.MessagePages;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Transition;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.runtime.log.Consensus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long this node takes to bind and announce a VIP after it learned of the assignment, and reports that to
 * the voters. It repeats the report a few times, until the log contains it.
 */
public final class TakeoverReport {
    /** How long to wait for other VIPs that are bound at the same time, so that one report has them all. */
    private static final Duration COLLECT_FOR = Duration.ofMillis(100);

    private static final Duration REPEAT_AFTER = Duration.ofMillis(750);

    /** Enough for some seconds without a leader, during an election. */
    private static final int MAX_REPORTS = 6;

    private final AgentLoop loop;
    private final Consensus consensus;
    private final Consumer<List<Timing>> tellVoters;
    private final Map<GrantNumber, Takeover> takeovers = new TreeMap<>();
    private final Alarm next;
    private @Nullable Object lastLearned;

    /** @param tellVoters sends timings to the voters; it gets at most as many as fit into one datagram */
    public TakeoverReport(AgentLoop loop, Consensus consensus, Consumer<List<Timing>> tellVoters) {
        this.loop = loop;
        this.consensus = consensus;
        this.tellVoters = tellVoters;
        this.next = new Alarm(loop, this::tell);
    }

    /** This node may bind exactly these VIPs now. Skips the collection that it read last. */
    public void learned(Collection<AssignedVip> wanted) {
        if (lastLearned == wanted) {
            return;
        }
        lastLearned = wanted;
        wanted.forEach(vip -> takeovers.computeIfAbsent(vip.grant(), grant -> new Takeover(vip.vip(), loop.now())));
        takeovers.keySet().retainAll(wanted.stream().map(AssignedVip::grant).collect(Collectors.toSet()));
    }

    public void bound(AssignedVip vip) {
        Takeover takeover = takeovers.get(vip.grant());
        if (takeover != null && takeover.bound == null) {
            takeover.bound = takeover.sinceLearned(loop.now());
            next.within(COLLECT_FOR);
        }
    }

    public void announced(AssignedVip vip) {
        Takeover takeover = takeovers.get(vip.grant());
        if (takeover != null && takeover.bound != null && takeover.announced == null) {
            takeover.announced = takeover.sinceLearned(loop.now());
        }
    }

    /** Forgets everything, because the session has ended and its grants with it. */
    public void clear() {
        takeovers.clear();
        lastLearned = null;
    }

    private void tell() {
        ClusterState state = consensus.applied().state();
        List<Timing> unreported = new ArrayList<>();
        takeovers.forEach((grant, takeover) -> {
            Duration bound = takeover.bound;
            if (bound != null && takeover.reports < MAX_REPORTS && !isInLog(state, takeover.vip, grant)) {
                takeover.reports++;
                unreported.add(new Timing(grant, bound, Optional.ofNullable(takeover.announced)));
            }
        });
        MessagePages.timings(unreported).forEach(tellVoters);
        if (!unreported.isEmpty()) {
            next.within(REPEAT_AFTER);
        }
    }

    private static boolean isInLog(ClusterState state, String name, GrantNumber grant) {
        Optional<Vip> vip = state.vip(name);
        return vip.flatMap(Vip::lastTransition).flatMap(Transition::timing).isPresent()
                && vip.flatMap(Vip::assignment)
                        .filter(a -> a.grant().equals(grant))
                        .isPresent();
    }

    private static final class Takeover {
        private final String vip;
        private final long learnedAt;
        private @Nullable Duration bound;
        private @Nullable Duration announced;
        private int reports;

        Takeover(String vip, long learnedAt) {
            this.vip = vip;
            this.learnedAt = learnedAt;
        }

        Duration sinceLearned(long now) {
            return Duration.ofNanos(now - learnedAt);
        }
    }
}
