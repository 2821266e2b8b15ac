package dev.quorumvip.agent.serving.layer2.conflict;

import dev.quorumvip.agent.placement.AnswerBook;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import dev.quorumvip.agent.serving.layer2.conflict.ObserverMonitor.Target;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides on an observer which sightings are evidence for the leader's {@link AnswerBook}.
 *
 * <ul>
 *   <li>An answer is reported.
 *   <li>After silence, the next queries for the address come with a {@link ControlQuery}.
 *   <li>Silence is reported if the control query was answered.
 * </ul>
 */
final class SilenceWatch {
    /** Silent addresses are asked for sooner this often: as the leader needs, and some more for lost datagrams. */
    private static final int HURRIED = AnswerBook.MISSES + 3;

    private final SegmentMonitor segment;

    /** The addresses whose last query got no answer, and how often that was reported. */
    private final Map<Target, Integer> misses = new HashMap<>();

    private final Map<Target, ControlQuery> controls = new HashMap<>();

    SilenceWatch(SegmentMonitor segment) {
        this.segment = segment;
    }

    void watch(List<Target> targets) {
        Set<Target> all = Set.copyOf(targets);
        misses.keySet().retainAll(all);
        controls.keySet().retainAll(all);
    }

    /** A query begins. Returns the holder's address to ask for after it. */
    Optional<InetAddress> asking(Target target) {
        if (!misses.containsKey(target)) {
            return Optional.empty();
        }
        ControlQuery control = segment.controlQuery(target);
        controls.put(target, control);
        return control instanceof ControlQuery.For(var address) ? Optional.of(address) : Optional.empty();
    }

    /** The holders' addresses whose answers are awaited. */
    Stream<InetAddress> awaited() {
        return controls.values().stream()
                .flatMap(control ->
                        control instanceof ControlQuery.For(var address) ? Stream.of(address) : Stream.empty());
    }

    /** Only the holder's own MAC address counts, because a router may answer for it by proxy ARP. */
    void heard(int interfaceIndex, NeighbourClaim claim) {
        controls.replaceAll((target, control) -> control.equals(new ControlQuery.For(claim.address()))
                        && target.link().now().index() == interfaceIndex
                        && target.watched().holder().contains(claim.mac())
                ? new ControlQuery.Answered()
                : control);
    }

    /** A query has ended. Returns whether to repeat it soon. */
    boolean concluded(Target target, Sighting seen) {
        boolean controlled = controls.remove(target) instanceof ControlQuery.Answered;
        if (seen.verdict() != Sighting.Verdict.NOBODY) {
            misses.remove(target);
            segment.tellAnswer(target, true);
            return false;
        }
        boolean first = misses.putIfAbsent(target, 0) == null;
        if (!controlled) {
            return first;
        }
        segment.tellAnswer(target, false);
        return misses.merge(target, 1, (before, one) -> Math.min(before + one, HURRIED)) < HURRIED;
    }
}
