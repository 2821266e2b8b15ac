package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.Assignment;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Observations.Unanswered;
import dev.quorumvip.agent.model.state.Vip;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Collects, on the leader, the observers' reports on whether holders answer for their VIPs, and decides what the log records
 * (docs/adr/0013-conflicts.md). Times are clock readings in nanoseconds.
 *
 * <ul>
 *   <li>After one observer has missed {@link #MISSES} answers in a row, and no other gets answers, the holder is unanswered.
 *   <li>After any answer for that address, it no longer is.
 *   <li>After a holder has been unanswered for {@link #RETRY_AFTER}, the other nodes are tried again, because their ports may
 *       have been corrected. While the VIP is answered, nothing is tried again.
 * </ul>
 */
public final class AnswerBook {
    /** They take longer than the interval of the other observer's queries. */
    public static final int MISSES = 5;

    /** Longer than {@link FailureMemory#FORGOTTEN}, so that the other nodes are trusted again. */
    public static final Duration RETRY_AFTER = Duration.ofMinutes(10);

    /** How long an answer outweighs the misses of others, if its observer reports nothing more. */
    private static final Duration ANSWER_COUNTS = Duration.ofMinutes(2);

    private record Grant(String vip, GrantNumber number) {}

    private record Query(NodeId observer, InetAddress address) {}

    /** @param misses in a row; 0 after an answer */
    private record Result(int misses, long atNanos) {}

    private final Map<Grant, Map<Query, Result>> results = new HashMap<>();
    private final Map<Grant, Long> unansweredSince = new HashMap<>();

    /** Call it when the leader changes. */
    public void clear() {
        results.clear();
        unansweredSince.clear();
    }

    public void heard(NodeId observer, Message.Sighted sighted, long now) {
        Map<Query, Result> all =
                results.computeIfAbsent(new Grant(sighted.vip(), sighted.grant()), first -> new LinkedHashMap<>());
        Query query = new Query(observer, sighted.address());
        if (sighted.answered()) {
            all.entrySet()
                    .removeIf(each -> each.getKey().address.equals(sighted.address()) && each.getValue().misses > 0);
            all.put(query, new Result(0, now));
        } else {
            all.merge(query, new Result(1, now), (before, one) -> new Result(Math.min(before.misses + 1, MISSES), now));
        }
    }

    /** The commands to propose. */
    public List<Command> commands(ClusterState state, long now) {
        results.keySet().removeIf(grant -> held(state, grant).isEmpty());
        unansweredSince.keySet().removeIf(grant -> held(state, grant).isEmpty());
        List<Command> commands = new ArrayList<>();
        for (Vip vip : state.vips().values()) {
            Assignment assignment = vip.assignment().orElse(null);
            if (assignment != null && !assignment.revoked() && (vip.observed().isPresent() || !results.isEmpty())) {
                List<Unanswered> next = judge(vip, assignment, state, now);
                if (!next.equals(vip.observations().unanswered())) {
                    commands.add(new Command.RecordUnanswered(vip.name(), assignment.grant(), next));
                }
            }
        }
        return commands;
    }

    private static Optional<Assignment> held(ClusterState state, Grant grant) {
        return state.vip(grant.vip)
                .filter(vip -> vip.definition().isLayer2())
                .flatMap(Vip::assignment)
                .filter(assignment -> assignment.grant().equals(grant.number));
    }

    private List<Unanswered> judge(Vip vip, Assignment assignment, ClusterState state, long now) {
        Grant grant = new Grant(vip.name(), assignment.grant());
        Map<Query, Result> all = results.getOrDefault(grant, new HashMap<>());
        all.entrySet()
                .removeIf(each -> now - each.getValue().atNanos
                                > (each.getValue().misses == 0 ? ANSWER_COUNTS : RETRY_AFTER).toNanos()
                        || assignment.addresses().stream()
                                .noneMatch(address -> address.ip().equals(each.getKey().address)));
        NodeId holder = assignment.session().node();
        Optional<InetAddress> recorded = vip.observations().unansweredOn(holder);
        Optional<InetAddress> silent = recorded.or(() -> all.entrySet().stream()
                        .filter(each -> each.getValue().misses == MISSES)
                        .map(each -> each.getKey().address)
                        .filter(address -> !has(all, address, result -> result.misses == 0))
                        .findFirst())
                .filter(address -> !has(all, address, result -> result.misses == 0));
        List<Unanswered> next = new ArrayList<>(vip.observations().unansweredExcept(holder));
        next.removeIf(each -> state.member(each.node()).isEmpty());
        if (silent.isEmpty()) {
            unansweredSince.remove(grant);
            return next;
        }
        if (now - unansweredSince.computeIfAbsent(grant, first -> now) >= RETRY_AFTER.toNanos()) {
            next.clear();
            if (!has(all, silent.get(), result -> result.misses > 0)) {
                return next; // no observer has confirmed it for that long
            }
        }
        next.add(new Unanswered(holder, silent.get()));
        return next;
    }

    private static boolean has(Map<Query, Result> all, InetAddress address, Predicate<Result> such) {
        return all.entrySet().stream()
                .anyMatch(each -> each.getKey().address.equals(address) && such.test(each.getValue()));
    }
}
