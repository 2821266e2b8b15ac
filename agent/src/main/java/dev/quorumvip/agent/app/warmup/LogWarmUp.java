package dev.quorumvip.agent.app.warmup;

import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.log.Consensus;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Warms up the code that writes and applies log entries, on all nodes at the same time. Whenever a node has joined, the
 * leader repeatedly proposes a release that the log refuses, so that this code is compiled on every node before the
 * first virtual IP moves.
 */
public final class LogWarmUp {
    /** What the first entries load and compile takes the most time: after these, a few milliseconds are left. */
    static final int ROUNDS = 50;

    /** Time between two proposals: a node that has just joined has other work to do as well. */
    static final Duration PACE = Duration.ofMillis(20);

    /** Time between a node's coming and the first proposal, in which it becomes ready. */
    static final Duration SETTLING = Duration.ofSeconds(1);

    /** How often to look for nodes that have joined. */
    public static final Duration LOOK_AGAIN = Duration.ofMillis(250);

    private final AgentLoop loop;
    private final Consensus consensus;
    private final Runnable round;
    private Set<SessionId> rehearsedWith = Set.of();
    private int left;

    /** @param round makes one such proposal, if this node leads */
    public LogWarmUp(AgentLoop loop, Consensus consensus, Runnable round) {
        this.loop = loop;
        this.consensus = consensus;
        this.round = round;
    }

    /** Starts the warm-up, which then repeats itself. Call it once, from the loop's thread. */
    public void begin() {
        next().ifPresentOrElse(
                        pause -> loop.after(pause, this::begin), () -> loop.whenAwakeAfter(LOOK_AGAIN, this::begin));
    }

    /** Makes a proposal if it is time for one, and returns the time until the next. Empty if none is planned. */
    private Optional<Duration> next() {
        if (!consensus.leadership().leading()) {
            return Optional.empty();
        }
        Set<SessionId> here = consensus.applied().state().members().values().stream()
                .map(Member::session)
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
        if (!rehearsedWith.containsAll(here)) {
            boolean leadsAnew = rehearsedWith.isEmpty();
            rehearsedWith = here;
            left = ROUNDS;
            return Optional.of(leadsAnew ? PACE : SETTLING);
        }
        // A node that is alone has no other node to hand a virtual IP to.
        if (left == 0 || here.size() == 1) {
            return Optional.empty();
        }
        left--;
        round.run();
        return Optional.of(PACE);
    }
}
