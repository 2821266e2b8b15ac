package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.state.Assignment;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.log.Consensus;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Writes into the log, on the leader, that a VIP was bound for the first time, where the holder's timing report was
 * lost. Otherwise the next holder would probe the segment without a reason.
 */
final class ClaimRecorder {
    private final AgentLoop loop;
    private final Consensus consensus;
    private final BiPredicate<Vip, Assignment> bound;
    private final Predicate<GrantNumber> expected;
    private boolean recording;

    /**
     * @param bound whether the holder has reported that the VIP is on its interface
     * @param expected whether a timing report that records the same is about to reach the log
     */
    ClaimRecorder(
            AgentLoop loop, Consensus consensus, BiPredicate<Vip, Assignment> bound, Predicate<GrantNumber> expected) {
        this.loop = loop;
        this.consensus = consensus;
        this.bound = bound;
        this.expected = expected;
    }

    /** Records what is missing in {@code state}. Call it only on the leader. */
    void look(ClusterState state) {
        if (recording) {
            return;
        }
        List<Command> entry = claims(state, assignment -> !expected.test(assignment.grant()))
                .limit(Consensus.COMMANDS_TOGETHER)
                .toList();
        if (entry.isEmpty()) {
            return;
        }
        recording = true;
        // If the entry does not commit, the next call finds the same VIPs again.
        loop.whenDone(consensus.propose(entry), (outcomes, failure) -> recording = false);
    }

    /** Returns the commands that have to precede the end of these assignments. */
    List<Command> before(ClusterState state, Predicate<Assignment> ending) {
        return claims(state, ending).toList();
    }

    private Stream<Command> claims(ClusterState state, Predicate<Assignment> wanted) {
        return state.vips().values().stream()
                .filter(vip -> !vip.claimed())
                .flatMap(vip -> vip
                        .assignment()
                        .filter(assignment ->
                                !assignment.revoked() && wanted.test(assignment) && bound.test(vip, assignment))
                        .<Command>map(assignment -> new Command.RecordClaim(vip.name(), assignment.grant()))
                        .stream());
    }
}
