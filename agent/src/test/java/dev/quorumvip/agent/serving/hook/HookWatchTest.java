package dev.quorumvip.agent.serving.hook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.Preemption;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HookWatchTest {
    private static final VipDefinition WEB = VipDefinition.of(VipAddress.parse("192.0.2.5/24"))
            .placed(new TreeMap<>(), new TreeMap<>(Map.of("a", 150)), new Preemption.Never());

    private final List<String> told = new ArrayList<>();
    private final Set<String> held = new HashSet<>();
    private final Set<String> unable = new HashSet<>();
    private final HookWatch hooks = new HookWatch(
            "a",
            Set.of("web"),
            vip -> Optional.empty(),
            call -> told.add(String.join(" ", call.withArguments(List.of("notify.sh")))));

    @Test
    void tellsEachChangeOnce() {
        hooks.defined(Map.of("web", WEB));
        hooks.start();
        assertThat(told).containsExactly("notify.sh INSTANCE web BACKUP 150");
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
        List<HookCall> calls = new ArrayList<>();
        HookWatch watch = new HookWatch("a", Set.of("web"), vip -> Optional.empty(), calls::add);
        watch.defined(Map.of("web", WEB));
        watch.start();
        for (long grant : new long[] {4, 4, 6}) {
            watch.bound(assigned(grant));
            watch.isHere("web");
        }
        watch.stop();
        assertThat(calls)
                .extracting(call -> call.state() + " " + call.environment().get("VIP_GRANT"))
                .containsExactly("BACKUP ", "MASTER 4", "MASTER 6", "STOP ");
    }

    @Test
    void passesAddressesAndPriorityWhileThereIsNoDefinition() {
        List<HookCall> calls = new ArrayList<>();
        HookCall stored = new HookCall("web", HookState.BACKUP, 150, List.of(VipAddress.parse("192.0.2.4/24")));
        HookWatch watch = new HookWatch("a", Set.of("web"), vip -> Optional.of(stored), calls::add);
        watch.start();
        watch.bound(assigned(4));
        watch.look(vip -> true, vip -> false);
        watch.look(vip -> false, vip -> false);
        watch.look(vip -> false, vip -> false);
        watch.stop();
        assertThat(calls)
                .extracting(call -> call.state() + " " + call.priority() + " " + call.addresses())
                .containsExactly(
                        "BACKUP 150 [192.0.2.4/24]",
                        "MASTER 150 [192.0.2.5/24]",
                        "BACKUP 150 [192.0.2.5/24]",
                        "STOP 150 [192.0.2.5/24]");
    }

    @Test
    void aReloadReportsTheCurrentStateAtOnce() {
        hooks.use(Set.of());
        held.add("web");
        look();
        told.clear();

        hooks.use(Set.of("web"));

        assertThat(told).containsExactly("notify.sh INSTANCE web MASTER 150");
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
        look();
        look();
        told.clear();
        held.add("db");
        look();
        assertThat(told).isEmpty();
    }

    private static AssignedVip assigned(long grant) {
        return new AssignedVip(
                "web",
                new GrantNumber(grant),
                WEB.addresses(),
                new InterfaceChoice.NodeDefault(),
                false,
                Optional.empty());
    }

    private void look() {
        hooks.defined(Map.of("web", WEB));
        hooks.look(held::contains, unable::contains);
    }
}
