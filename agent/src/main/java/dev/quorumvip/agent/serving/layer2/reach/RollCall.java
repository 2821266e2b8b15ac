package dev.quorumvip.agent.serving.layer2.reach;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.protocol.Message.Reach;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.Presence;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds out whether frames pass an interface in both directions. In each round, every agent broadcasts its presence, and names
 * the agent that follows it in the order of MAC addresses, among those that it hears. A second frame names the next one too,
 * unless another agent has just done so. So the number of frames grows only with the number of agents.
 *
 * <ul>
 *   <li>After another agent has named this one, or a neighbour has answered, it is {@code CONNECTED}.
 *   <li>After {@link #UNSURE_AFTER} without that, and at the start, it is {@code UNSURE}.
 *   <li>After {@link #CUT_OFF_AFTER} it is {@code CUT_OFF}. Time in which this process was paused does not count.
 * </ul>
 *
 * <p>Times are clock readings in nanoseconds.
 */
final class RollCall {
    static final Duration ROUND = Duration.ofMillis(400);

    /** Three rounds. */
    static final Duration UNSURE_AFTER = Duration.ofMillis(1200);

    /**
     * Agents that lose each other at the same moment are all unsure before the first one is cut off: that takes at most {@link
     * #HEARD_FOR}, {@link #UNSURE_AFTER} and two rounds.
     */
    static final Duration CUT_OFF_AFTER = Reach.CUT_OFF_AFTER;

    /** Two rounds. */
    private static final Duration HEARD_FOR = Duration.ofMillis(800);

    /** Between the first and the second round that is missed. */
    private static final Duration ASK_NEIGHBOURS_AFTER = Duration.ofMillis(600);

    /** Two, because one may have just died or be unable to hear. */
    private static final int NAMED = 2;

    /** A round, and some time for a late one. */
    private static final Duration JUST_NAMED = ROUND.plusMillis(100);

    /** Forged frames must not fill the memory. */
    private static final int MOST_HEARD = 1024;

    private final Map<MacAddress, Long> heardAt = new HashMap<>();
    private final Map<MacAddress, Long> namedAt = new HashMap<>();
    private long answeredAt;
    private long roundAt;
    private boolean everNamed;

    RollCall(long now) {
        this.answeredAt = now;
        this.roundAt = now;
    }

    /** Another machine's agent has shown its presence. */
    void heard(Presence presence, MacAddress own, long now) {
        if (heardAt.size() < MOST_HEARD || heardAt.containsKey(presence.mac())) {
            heardAt.put(presence.mac(), now);
        }
        if (heardAt.containsKey(presence.heard())) {
            namedAt.put(presence.heard(), now);
        }
        if (presence.heard().equals(own)) {
            everNamed = true;
            answeredAt = now;
        }
    }

    /** A machine outside the cluster has answered a question. */
    void neighbourAnswered(long now) {
        answeredAt = now;
    }

    /** Begins a round, and returns what to send. */
    List<Presence> round(MacAddress own, long now) {
        long late = now - roundAt - ROUND.toNanos();
        if (late > ROUND.toNanos()) {
            // This agent has sent nothing, and may not have read what has arrived.
            answeredAt = Math.max(answeredAt - now, -UNSURE_AFTER.toNanos()) + now;
        }
        roundAt = now;
        heardAt.values().removeIf(at -> now - at > HEARD_FOR.toNanos());
        namedAt.values().removeIf(at -> now - at > JUST_NAMED.toNanos());
        List<Presence> calls = heardAt.keySet().stream()
                .sorted(Comparator.comparing((MacAddress mac) -> mac.bits() < own.bits())
                        .thenComparingLong(MacAddress::bits))
                .limit(NAMED)
                .map(mac -> new Presence(own, mac))
                .toList();
        if (calls.isEmpty()) {
            return List.of(new Presence(own, MacAddress.ZERO));
        }
        return namedAt.containsKey(calls.getLast().heard()) ? List.of(calls.getFirst()) : calls;
    }

    /**
     * Whether to ask other machines than agents. Not where no agent has ever answered: in a private VLAN, nodes without known
     * neighbours would seem to be cut off beside those with some.
     */
    boolean needsNeighbours(long now) {
        return everNamed && now - answeredAt >= ASK_NEIGHBOURS_AFTER.toNanos();
    }

    /** Whether that agent was heard in the last rounds. */
    boolean hears(MacAddress mac) {
        return heardAt.containsKey(mac);
    }

    /** Whether another agent has ever answered here. */
    boolean hadCompany() {
        return everNamed;
    }

    Reach reach(long now) {
        long silence = now - answeredAt;
        if (silence >= CUT_OFF_AFTER.toNanos()) {
            return Reach.CUT_OFF;
        }
        return everNamed && silence < UNSURE_AFTER.toNanos() ? Reach.CONNECTED : Reach.UNSURE;
    }
}
