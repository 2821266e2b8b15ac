package dev.quorumvip.agent.quorum.session;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.runtime.LeaseWork;
import dev.quorumvip.agent.runtime.log.Consensus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Releases grants: tells the leader of each release and proposes it to the log, until it is committed.
 *
 * <p>Before a release, unbind the address and remove the grant from the {@link AssignmentBook}: once the release is
 * committed, another node may bind the address.
 */
public final class ReleaseProposer {
    private static final Duration RETRY_AFTER = Duration.ofMillis(50);

    /**
     * How long this node waits for the leader before it proposes a release itself. The leader learns of it in a
     * datagram, and can commit it together with the next assignment.
     */
    private static final Duration LEADER_FIRST = Duration.ofMillis(30);

    /** How often the leader is told again. The datagram may be lost, and TCP waits for seconds after a few losses. */
    private static final Duration TELL_AGAIN = Duration.ofMillis(100);

    private final AgentLoop loop;
    private final Consensus consensus;
    private final Predicate<List<Command.Release>> tellLeader;
    private final Map<GrantNumber, Command.Release> uncommitted = new TreeMap<>();
    private final List<Command.Release> unreported = new ArrayList<>();
    private final Alarm reminder;
    private CompletableFuture<Void> allDone = CompletableFuture.completedFuture(null);
    private boolean proposing;

    /**
     * @param tellLeader reports releases to the leader: at least one, and all of the same session. Returns false if no
     *     leader is known
     */
    public ReleaseProposer(AgentLoop loop, Consensus consensus, Predicate<List<Command.Release>> tellLeader) {
        this.tellLeader = tellLeader;
        this.loop = loop;
        this.consensus = consensus;
        this.reminder = new Alarm(loop, (LeaseWork) this::tellAgain);
    }

    public void release(AssignedVip vip, SessionId session, TransitionReason reason) {
        if (uncommitted.isEmpty()) {
            allDone = new CompletableFuture<>();
        }
        Command.Release release = new Command.Release(vip.vip(), vip.grant(), session, reason);
        uncommitted.put(vip.grant(), release);
        if (unreported.isEmpty()) {
            // Collects all releases of this turn in one message. The leader would act on the first of several messages,
            // and the others would wait for that log entry.
            loop.deliver((LeaseWork) this::tell);
        }
        unreported.add(release);
    }

    private void tell() {
        if (unreported.isEmpty()) {
            return;
        }
        List<Command.Release> all = List.copyOf(unreported);
        unreported.clear();
        reminder.within(TELL_AGAIN);
        if (tellLeader.test(all)) {
            loop.after(LEADER_FIRST, this::propose);
        } else {
            propose();
        }
    }

    private void tellAgain() {
        if (!uncommitted.isEmpty()) {
            reminder.after(TELL_AGAIN);
            var unused = tellLeader.test(oldest());
        }
    }

    /** As many as fit into one log entry. */
    private List<Command.Release> oldest() {
        return uncommitted.values().stream().limit(Consensus.COMMANDS_TOGETHER).toList();
    }

    /** Stops all proposals, because the session has ended and its grants with it. */
    public void forgetAll() {
        uncommitted.clear();
        unreported.clear();
        allDone.complete(null);
    }

    /** Completes when all releases are committed. */
    public CompletableFuture<Void> allDone() {
        return allDone;
    }

    private void propose() {
        if (proposing || uncommitted.isEmpty()) {
            return;
        }
        proposing = true;
        List<Command.Release> batch = oldest();
        loop.whenDone(consensus.propose(List.copyOf(batch)), (outcomes, failure) -> {
            proposing = false;
            if (failure != null) {
                loop.after(RETRY_AFTER, this::propose);
                return;
            }
            // A refused release is done too: the grant has ended in another way.
            batch.forEach(release -> uncommitted.remove(release.grant()));
            if (uncommitted.isEmpty()) {
                allDone.complete(null);
            } else {
                propose();
            }
        });
    }
}
