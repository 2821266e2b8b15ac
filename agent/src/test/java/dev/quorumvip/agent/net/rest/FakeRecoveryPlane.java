package dev.quorumvip.agent.net.rest;

import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.Recovered;
import dev.quorumvip.api.RecoveryPlan;
import dev.quorumvip.api.RecoveryPlan.Peer;
import dev.quorumvip.api.SavedVips;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A survivor of a lost cluster, which records what it is asked to do. */
public final class FakeRecoveryPlane implements RecoveryPlane {
    public static final UUID LOST = new UUID(1, 1);

    public final CopyOnWriteArrayList<UUID> recovered = new CopyOnWriteArrayList<>();
    public volatile boolean majorityAnswers;
    public volatile Runnable onRejoin = () -> {};

    /** How many of the next requests get 503. */
    public final AtomicInteger tooSlowFor = new AtomicInteger();

    /** The id of the new cluster in answers. */
    public volatile String successor = new UUID(2, 2).toString();

    @Override
    public RecoveryPlan plan() throws ClusterUnavailableException {
        mayBeTooSlow();
        return new RecoveryPlan(
                LOST.toString(),
                null,
                majorityAnswers ? "a majority of the voters answers" : null,
                7,
                List.of(),
                List.of(new Peer("b", "10.0.0.2:8800", true, false, false)),
                List.of("make sure that these machines are switched off: b"));
    }

    @Override
    public Recovered recover(UUID clusterId) throws ConflictException {
        if (majorityAnswers) {
            throw new ConflictException(
                    "clusterId", ProblemReason.MAJORITY_ANSWERS, "a majority of the voters answers");
        }
        recovered.addIfAbsent(clusterId);
        return new Recovered(successor, LOST.toString());
    }

    @Override
    public Recovered rejoin() throws ClusterUnavailableException {
        mayBeTooSlow();
        onRejoin.run();
        return new Recovered(
                successor, LOST.toString(), new SavedVips("/data/former-vips-11.yaml", List.of("web")), null);
    }

    private void mayBeTooSlow() throws ClusterUnavailableException {
        if (tooSlowFor.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            throw new ClusterUnavailableException("this node is restarting, or its disk is slow: try again");
        }
    }
}
