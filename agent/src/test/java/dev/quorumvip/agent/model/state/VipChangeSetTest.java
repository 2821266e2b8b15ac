package dev.quorumvip.agent.model.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.Owner;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.VipChangeSet.Refusal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class VipChangeSetTest {
    private static final NodeId NODE = new NodeId(1);
    private static final SessionId SESSION = new SessionId(NODE, 1);
    private static final Map<String, VipDefinition> PRESENT =
            Map.of("web", at(1), "db", at(2), "owned", at(3).ownedBy(new Owner("operator", 1)));

    private static VipDefinition at(int host) {
        return VipDefinition.of(VipAddress.parse("192.0.2." + host + "/24"));
    }

    private static VipChangeSet changes(Map<String, VipDefinition> set, String... delete) {
        return new VipChangeSet(new TreeMap<>(set), new TreeSet<>(List.of(delete)));
    }

    /** All present VIPs are held. */
    private static ClusterState serving() {
        ClusterState state = ClusterState.unfounded()
                .apply(new Command.Found(new UUID(1, 1), NODE, "a", ClusterAddress.parse("192.0.2.99:8800")))
                .state()
                .apply(new Command.OpenSession(SESSION))
                .state();
        for (Map.Entry<String, VipDefinition> vip : PRESENT.entrySet()) {
            state = state.apply(new Command.SetVip(vip.getKey(), vip.getValue()))
                    .state()
                    .apply(new Command.Assign(vip.getKey(), SESSION, TransitionReason.FIRST_ASSIGNMENT, 0))
                    .state();
        }
        return state;
    }

    @Test
    void aRenameKeepsHolderAndGrant() {
        ClusterState before = serving();
        VipChangeSet rename = changes(Map.of("front", at(1)), "web");
        assertThat(rename.refusal(PRESENT)).isEmpty();

        ClusterState after = before.apply(rename.transaction(PRESENT)).state();

        assertThat(after.vips()).containsOnlyKeys("front", "db", "owned");
        Assignment kept = after.vip("front").flatMap(Vip::assignment).orElseThrow();
        assertThat(kept.revoked()).isFalse();
        assertThat(kept.grant())
                .isEqualTo(
                        before.vip("web").flatMap(Vip::assignment).orElseThrow().grant());
        Command lateRelease = new Command.Release("web", kept.grant(), SESSION, TransitionReason.NODE_STOPPING);
        assertThat(after.apply(lateRelease).state().vip("front").flatMap(Vip::assignment))
                .isEmpty();
    }

    @Test
    void theCheckRefusesWhatTheLogRefusesAndNothingChanges() {
        assertRefused(changes(Map.of("front", at(1)), "db"), "front", RefusalCause.ADDRESS_IN_USE);
        assertRefused(changes(Map.of("db", at(9), "web", at(2))), "web", RefusalCause.ADDRESS_IN_USE);
        assertRefused(changes(Map.of("web", at(2)), "db"), "web", RefusalCause.ADDRESS_IN_USE);
        assertRefused(changes(Map.of("a", at(9), "b", at(9))), "b", RefusalCause.ADDRESS_IN_USE);
        assertRefused(changes(Map.of("a", at(1), "b", at(1)), "web"), "b", RefusalCause.ADDRESS_IN_USE);
        assertRefused(changes(Map.of("owned", at(3)), "db"), "owned", RefusalCause.OWNED);
        assertRefused(changes(Map.of("mine", at(3)), "owned"), "mine", RefusalCause.OWNED);
        assertRefused(changes(Map.of(), "db", "none"), "none", RefusalCause.UNKNOWN_VIP);
    }

    private static void assertRefused(VipChangeSet changes, String vip, RefusalCause cause) {
        assertThat(changes.refusal(PRESENT)).contains(new Refusal(vip, cause));
        ClusterState before = serving();
        ClusterState.Applied applied = before.apply(changes.transaction(PRESENT));
        assertThat(applied.outcome()).isEqualTo(new Outcome.Refused(cause));
        assertThat(applied.state()).isSameAs(before);
    }
}
