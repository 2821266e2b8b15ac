package dev.quorumvip.operator.vip;

import static dev.quorumvip.operator.Samples.confirmed;
import static dev.quorumvip.operator.Samples.told;
import static dev.quorumvip.operator.Samples.unconfirmed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.api.MemberLabels;
import dev.quorumvip.api.VipState;
import dev.quorumvip.operator.Samples;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.quorum.Reach;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OrphansTest {
    private static final QuorumView WEB = confirmed(List.of(), told("web", VipState.HELD, "n1"));
    private static final Set<String> ITS_OWNER = Set.of("kubernetes/uid-of-web");
    private static final long LATER = Orphans.PATIENCE.toNanos();

    private final Set<Orphans.Orphan> thereAfterAll = new HashSet<>();
    private Set<String> owners = Set.of();
    private final Orphans orphans = new Orphans(() -> Optional.of(owners), orphan -> !thereAfterAll.contains(orphan));

    @Test
    void findsAVipSomeTimeAfterItsResourceHasDisappeared() {
        assertThat(orphans.find(WEB, 0)).isEmpty();
        assertThat(orphans.find(WEB, LATER - 1)).isEmpty();
        assertThat(orphans.find(WEB, LATER)).containsExactly(new Orphans.Orphan("web", "kubernetes/uid-of-web"));
    }

    @Test
    void ignoresTheVipOfAControlPlane() {
        QuorumView view = confirmed(
                List.of(Samples.member(1, Map.of(MemberLabels.CONTROL_PLANE, "true"), false, true)),
                told("control-plane", VipState.HELD, "n1"),
                told("web", VipState.HELD, "n1"));

        orphans.find(view, 0);

        assertThat(orphans.find(view, LATER)).extracting(Orphans.Orphan::vip).containsExactly("web");
    }

    @Test
    void ignoresAVipWithItsResource() {
        owners = ITS_OWNER;
        assertThat(orphans.find(WEB, 0)).isEmpty();
        assertThat(orphans.find(WEB, LATER)).isEmpty();
    }

    @Test
    void restartsTheTimerIfTheResourceReappeared() {
        orphans.find(WEB, 0);
        owners = ITS_OWNER;
        orphans.find(WEB, LATER - 1);
        owners = Set.of();
        assertThat(orphans.find(WEB, LATER)).isEmpty();
    }

    @Test
    void ignoresAVipWhoseResourceTheApiServerHas() {
        thereAfterAll.add(new Orphans.Orphan("web", "kubernetes/uid-of-web"));
        orphans.find(WEB, 0);
        assertThat(orphans.find(WEB, LATER)).isEmpty();

        thereAfterAll.clear();
        assertThat(orphans.find(WEB, LATER + 1)).isEmpty();
        assertThat(orphans.find(WEB, 2 * LATER + 1)).hasSize(1);
    }

    @Test
    void findsNothingWithoutAQuorum() {
        orphans.find(WEB, 0);
        assertThat(orphans.find(unconfirmed(Reach.NO_QUORUM), LATER)).isEmpty();
    }
}
