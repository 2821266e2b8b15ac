package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.cli.CommandBench;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code --wait}. Virtual time stands still when a command has returned, so the kernels show what was complete by then. */
class WaitingCommandsTest extends AdviceFixture {
    @BeforeEach
    void formTheCluster() {
        form();
    }

    @Test
    void aMoveReturnsWhenTheTargetServes() {
        SimulatedMachine target = standby();

        assertThat(admin.type(n0, "quorumvip vip move web --wait --to " + name(target)))
                .contains("web is on " + name(target));

        assertThat(serving()).containsExactly(target);
    }

    @Test
    void aDrainReturnsWhenAnotherMachineServes() {
        SimulatedMachine former = holder();

        assertThat(admin.type(n0, "quorumvip node drain --wait " + name(former)))
                .contains("is drained, and holds no virtual IP");

        assertThat(serving()).hasSize(1).doesNotContain(former);
    }

    @Test
    void aDrainThatCannotCompleteFailsAndSaysWhy() {
        String holder = name(holder());
        run("vip pause web");

        CommandBench.Result drain = admin.userOn(n0).attempt("quorumvip node drain --wait 300ms " + holder);

        assertThat(drain.succeeded()).isFalse();
        assertThat(drain.text())
                .contains("within 300ms", "web is HELD on node " + holder, "quorumvip vip resume web")
                .doesNotContain("holds no");
    }

    @Test
    void aLostQuorumIsNotTakenForSuccess() {
        run("vip move web --wait --to n1");
        run("vip pause web");
        admin.afterRequest = () -> {
            if (n1.runs() && cluster.state().members().values().stream().anyMatch(member -> member.drained())) {
                n1.kill();
                n2.kill();
                cluster.world.time.pass(AdministeredCluster.PATIENCE);
            }
        };

        CommandBench.Result drain = admin.userOn(n0).attempt("quorumvip node drain n1 --wait=300ms");

        assertThat(drain.succeeded()).isFalse();
        assertThat(drain.text()).contains("node n0 has no confirmed view");
    }

    @Test
    void aRemovalReturnsWhenTheMemberIsGone() {
        run("vip move web --wait --to n2");

        assertThat(admin.type(n0, "quorumvip members remove n2 --wait")).contains("member n2 is removed");

        assertThat(cluster.state().members()).hasSize(2);
        assertThat(serving()).hasSize(1).doesNotContain(n2);
    }

    @Test
    void aMemberWaitsForItsOwnRemoval() {
        assertThat(admin.type(n2, "quorumvip members remove n2 --wait")).contains("member n2 is removed");

        assertThat(cluster.state().members()).hasSize(2);
    }

    @Test
    void aTimeWithoutAUnitChangesNothing() {
        CommandBench.Result drain = admin.userOn(n0).attempt("quorumvip node drain n1 --wait=30");

        assertThat(drain.succeeded()).isFalse();
        assertThat(drain.text()).contains("--wait", "'30'");
        assertThat(cluster.state().members().values()).noneMatch(member -> member.drained());
    }

    private List<SimulatedMachine> serving() {
        return cluster.world.machines().stream()
                .filter(machine -> machine.kernel.serves(
                        cluster.world.wishes.addresses().getFirst().ip()))
                .toList();
    }
}
