package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.quorum.recovery.MemberSurvey;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers a cluster that has lost its quorum to a rollback, as a pair does when the disk of its only voter is rolled back.
 *
 * <p>Other recoveries need an administrator, because a silent member may be running. Here no member is silent: each one either
 * answers, or has reported that a new node has replaced it. Must be used on the agent's loop.
 */
final class RollbackRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(RollbackRecovery.class);

    private final NodeParts parts;
    private final NodeHost host;
    private final NodeRecovery recovery;

    /** The addresses from which a new node has reported a rollback. */
    private final Set<ClusterAddress> reporters = new HashSet<>();

    private boolean surveying;

    RollbackRecovery(NodeParts parts, NodeHost host, NodeRecovery recovery) {
        this.parts = parts;
        this.host = host;
        this.recovery = recovery;
    }

    /** A new node reports that it replaces a member that was rolled back. It repeats that until it is admitted. */
    void reported(ClusterAddress from) {
        reporters.add(from);
        recovery.askState(from);
        if (surveying || (recovery.hasQuorum() && !recovery.lacksLeader())) {
            return;
        }
        surveying = true;
        parts.loop()
                .whenDone(
                        recovery.protocol().survey(),
                        (survey, failure) -> parts.loop().whenDone(recovery.readDefinitions(), (saved, unreadable) -> {
                            surveying = false;
                            if (unreadable == null) {
                                saved.filter(own -> isSafe(survey, own)).ifPresent(own -> recover(survey, own));
                            }
                        }));
    }

    private boolean isSafe(MemberSurvey survey, SavedDefinitions own) {
        return !recovery.wasRemoved()
                && survey.members().stream()
                        .allMatch(member -> survey.answers(member) ? !survey.hasNewer(member, own) : isReplaced(member))
                && survey.members().stream().anyMatch(this::isReplaced);
    }

    private boolean isReplaced(ClusterAddress member) {
        return reporters.contains(member) && recovery.isLost(member);
    }

    private void recover(MemberSurvey survey, SavedDefinitions own) {
        if (recovery.protocol()
                .recover(survey, own, host.newClusterId(), parts.wallClock().millis())
                .isEmpty()) {
            LOG.warn("the cluster has lost its quorum, because a voter's data directory was rolled back: "
                    + "recovering the cluster from this node's VIP definitions");
            recovery.restartOnceWritten();
        }
    }
}
