package dev.quorumvip.agent.serving.unit;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.UnitClaims;
import java.time.Duration;
import java.util.List;

/** Records in the log for which VIPs this node lists units, so that placement avoids the members that list none. */
final class UnitListing {
    private static final Duration PROPOSE_AGAIN = Duration.ofSeconds(1);

    private final VipUnits.Parts parts;
    private final List<String> own;

    /** What the log has, by the newest state or an accepted proposal. */
    private List<String> recorded;

    private boolean proposing;

    UnitListing(VipUnits.Parts parts) {
        this.parts = parts;
        this.own = parts.units().groups().keySet().stream().sorted().toList();
        this.recorded = own;
    }

    void learn(ClusterState state) {
        if (state.level().covers(FeatureLevel.SIXTH)) {
            recorded = UnitClaims.of(state).listedBy(parts.self());
            propose();
        }
    }

    private void propose() {
        if (proposing || recorded.equals(own)) {
            return;
        }
        proposing = true;
        Command list = new Command.ListUnits(parts.self(), own);
        parts.loop().whenDone(parts.consensus().propose(List.of(list)), (outcomes, failure) -> {
            if (failure == null && outcomes.getFirst().accepted()) {
                recorded = own;
            }
            parts.loop().after(PROPOSE_AGAIN, () -> {
                proposing = false;
                propose();
            });
        });
    }
}
