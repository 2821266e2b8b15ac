package dev.quorumvip.operator.service.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.ObstacleStatus;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.api.VipTransition;
import dev.quorumvip.operator.Samples;
import dev.quorumvip.operator.quorum.QuorumView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MovePlannerTest {
    private static final List<MemberStatus> THREE = IntStream.rangeClosed(1, 3)
            .mapToObj(number -> Samples.member(number, Map.of(), false, true))
            .toList();

    private static VipStatus held(String name, String reason, String... unhealthy) {
        VipStatus plain = Samples.told(name, VipState.HELD, "n1");
        return new VipStatus(
                name,
                1,
                plain.addresses(),
                plain.spec(),
                plain.state(),
                plain.holder(),
                false,
                List.of(),
                null,
                List.of(),
                new VipTransition(null, "n1", reason, Samples.NOON, null, null),
                1,
                null,
                List.of(new ObstacleStatus("UNHEALTHY", List.of(unhealthy), "")));
    }

    @Test
    void spreadsNineAddressesOverThreeNodesAndCountsMovesThatAreUnderway() {
        QuorumView view = Samples.confirmed(
                THREE,
                IntStream.range(0, 9)
                        .mapToObj(i -> held("v" + i, "FIRST_ASSIGNMENT"))
                        .toArray(VipStatus[]::new));
        Set<String> all = view.vips().keySet();

        List<MovePlanner.Move> moves = MovePlanner.plan(view, Set.of(), all, all, Map.of());

        assertThat(moves)
                .extracting(MovePlanner.Move::to)
                .containsExactlyInAnyOrder("n2", "n2", "n2", "n3", "n3", "n3");
        assertThat(MovePlanner.plan(
                        view,
                        Set.of(),
                        all,
                        all,
                        moves.stream().collect(Collectors.toMap(MovePlanner.Move::vip, MovePlanner.Move::to))))
                .isEmpty();
        assertThat(MovePlanner.plan(view, Set.of(), all, Set.of(), Map.of())).isEmpty();
    }

    @Test
    void movesNoAddressToANodeThatHasAnotherOfItsGroup() {
        QuorumView view = Samples.confirmed(
                THREE, inGroup("a", "n1"), inGroup("b", "n2"), held("x", "MOVED"), held("y", "MOVED"));
        Set<String> a = Set.of("a");

        assertThat(MovePlanner.plan(view, Set.of("n3"), a, a, Map.of())).isEmpty();
        assertThat(MovePlanner.plan(view, Set.of("n1"), a, a, Map.of("x", "n3", "y", "n3")))
                .containsExactly(new MovePlanner.Move("a", "n1", "n3", MovePlanner.Cause.NETWORK_UNAVAILABLE));
    }

    private static VipStatus inGroup(String name, String holder) {
        ObjectNode json = (ObjectNode) Json.tree(Samples.told(name, VipState.HELD, holder));
        json.withObjectProperty("spec").put("antiAffinity", "dns");
        return Json.mapper().convertValue(json, VipStatus.class);
    }

    @Test
    void onlyServicesLeaveANodeWithoutNetworkAndOnlyForOneThatCanServe() {
        QuorumView view =
                Samples.confirmed(THREE, held("free", "MOVED"), held("local", "MOVED", "n3"), held("by-hand", "MOVED"));

        assertThat(MovePlanner.plan(view, Set.of("n1", "n2"), Set.of("free", "local"), Set.of(), Map.of()))
                .containsExactly(new MovePlanner.Move("free", "n1", "n3", MovePlanner.Cause.NETWORK_UNAVAILABLE));
    }

    @Test
    void anAddressIsFreshAfterAStartOnceTheAgentsHaveSettled() {
        QuorumView view = Samples.confirmed(
                THREE,
                held("new", "FIRST_ASSIGNMENT"),
                held("restarted", "NODE_STOPPING"),
                held("expired", "SESSION_EXPIRED"),
                held("moved", "MOVED"));
        FreshAddresses coldStart = new FreshAddresses();
        FreshAddresses running = new FreshAddresses();
        running.of(view, Samples.NOON.minus(FreshAddresses.STARTING));
        Instant settled = Samples.NOON.plus(FreshAddresses.SETTLED);

        assertThat(coldStart.of(view, Samples.NOON)).isEmpty();
        assertThat(coldStart.of(view, settled)).containsExactlyInAnyOrder("new", "restarted", "expired");
        assertThat(running.of(view, settled)).containsExactlyInAnyOrder("new", "restarted");
        assertThat(running.of(view, Samples.NOON.plus(FreshAddresses.FRESH))).isEmpty();
    }
}
