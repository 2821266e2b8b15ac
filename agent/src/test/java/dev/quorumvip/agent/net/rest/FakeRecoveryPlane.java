package dev.quorumvip.agent.net.rest;

import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.Recovered;
import dev.quorumvip.api.RecoveryPlan;
import dev.quorumvip.api.RecoveryPlan.Peer;
import dev.quorumvip.api.SavedVips;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/** A survivor of a lost cluster, which records what it is asked to do. */
public final class FakeRecoveryPlane implements RecoveryPlane {
    public static final UUID LOST = new UUID(1, 1);

    public final List<UUID> recovered = new CopyOnWriteArrayList<>();
    public volatile boolean majorityAnswers;
    public volatile Runnable onRejoin = () -> {};

    /** The id of the new cluster in answers. */
    public volatile String successor = new UUID(2, 2).toString();

    @Override
    public RecoveryPlan plan() {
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
        recovered.add(clusterId);
        return new Recovered(successor, LOST.toString());
    }

    @Override
    public Recovered rejoin() {
        onRejoin.run();
        return new Recovered(successor, LOST.toString(), new SavedVips("/data/former-vips-11.yaml", List.of("web")));
    }
}
