package dev.quorumvip.agent.serving.hook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.Preemption;
import dev.quorumvip.agent.model.definition.VipDefinition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HookWatchTest {
    private final List<String> told = new ArrayList<>();
    private final Set<String> held = new HashSet<>();
    private final Set<String> unable = new HashSet<>();
    private final HookWatch hooks = new HookWatch(
            "a", Set.of("web"), call -> told.add(String.join(" ", call.withArguments(List.of("notify.sh")))));

    @Test
    void tellsEachChangeOnce() {
        hooks.start();
        assertThat(told).containsExactly("notify.sh INSTANCE web BACKUP 100");
        look();
        held.add("web");
        look();
        look();
        held.clear();
        look();
        unable.add("web");
        look();
        look();
        unable.clear();
        look();
        look();
        hooks.stop();
        assertThat(told.subList(1, told.size()))
                .containsExactly(
                        "notify.sh INSTANCE web MASTER 150",
                        "notify.sh INSTANCE web FAULT 150",
                        "notify.sh INSTANCE web BACKUP 150",
                        "notify.sh INSTANCE web STOP 150");
    }

    @Test
    void passesEachNewGrantAndOnlyToTheMaster() {
        List<String> grants = new ArrayList<>();
        HookWatch watch = new HookWatch(
                "a",
                Set.of("web"),
                call -> grants.add(call.state() + " " + call.environment().get("VIP_GRANT")));
        watch.start();
        for (long grant : new long[] {4, 4, 6}) {
            watch.bound("web", new GrantNumber(grant));
            watch.isHere("web", Optional.empty());
        }
        watch.stop();
        assertThat(grants).containsExactly("BACKUP ", "MASTER 4", "MASTER 6", "STOP ");
    }

    @Test
    void aReloadReportsTheStateOnlyToAddedHooks() {
        held.add("web");
        look();
        hooks.use(Set.of("web"));
        look();
        hooks.use(Set.of());
        look();
        assertThat(told).containsExactly("notify.sh INSTANCE web MASTER 150");

        hooks.use(Set.of("web"));
        look();
        assertThat(told).hasSize(2).containsOnly("notify.sh INSTANCE web MASTER 150");
    }

    @Test
    void saysNothingAfterTheStop() {
        hooks.start();
        hooks.stop();
        told.clear();
        held.add("web");
        look();
        assertThat(told).isEmpty();
    }

    @Test
    void knowsOnlyVipsWithAHook() {
        hooks.start();
        told.clear();
        held.add("db");
        look();
        assertThat(told).isEmpty();
    }

    private void look() {
        VipDefinition web = VipDefinition.of(VipAddress.parse("192.0.2.5/24"))
                .placed(new TreeMap<>(), new TreeMap<>(Map.of("a", 150)), new Preemption.Never());
        hooks.look(held::contains, unable::contains, vip -> Optional.of(web));
    }
}
