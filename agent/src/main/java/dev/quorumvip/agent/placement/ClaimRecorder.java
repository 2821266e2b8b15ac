package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.state.Assignment;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.log.Consensus;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Records in the log that a VIP was bound for the first time, so that the next holder need not probe. Runs on the leader. */
public final class ClaimRecorder {
    private final AgentLoop loop;
    private final Consensus consensus;
    private final Predicate<Vip> bound;
    private boolean recording;

    /** @param bound whether the holder has reported that the VIP is on its interface */
    public ClaimRecorder(AgentLoop loop, Consensus consensus, Predicate<Vip> bound) {
        this.loop = loop;
        this.consensus = consensus;
        this.bound = bound;
    }

    /** Records what is missing in {@code state}. Call it only on the leader. */
    public void look(ClusterState state) {
        if (recording) {
            return;
        }
        List<Command> entry = claims(state, assignment -> true)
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
    public List<Command> before(ClusterState state, Predicate<Assignment> ending) {
        return claims(state, ending).toList();
    }

    private Stream<Command> claims(ClusterState state, Predicate<Assignment> wanted) {
        return state.vips().values().stream()
                .filter(vip -> !vip.claimed())
                .flatMap(vip -> vip
                        .assignment()
                        .filter(assignment -> !assignment.revoked() && wanted.test(assignment) && bound.test(vip))
                        .<Command>map(assignment -> new Command.RecordClaim(vip.name(), assignment.grant()))
                        .stream());
    }
}
