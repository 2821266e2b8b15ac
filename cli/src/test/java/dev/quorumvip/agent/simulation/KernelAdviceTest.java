package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.linux.nftables.NftFence;
import dev.quorumvip.agent.serving.address.AddressFamily;
import dev.quorumvip.agent.simulation.KernelFaults.Adapter;
import dev.quorumvip.agent.simulation.KernelFaults.Mode;
import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.Severity;
import org.junit.jupiter.api.Test;

/** The findings of a standby's rehearsal. {@code NftFenceKernelTest} tries the remedies on a real kernel. */
class KernelAdviceTest extends AdviceFixture {
    @Test
    void arpIsSwitchedOnForTheLoopbackInterface() {
        KernelFaults faults = fail(Adapter.GATES);
        Finding finding = admin.awaitFinding(n0, FindingCode.FENCE_FAILING);
        assertThat(finding.severity()).isEqualTo(Severity.CRITICAL);
        assertThat(finding.cause()).contains("NOARP");
        admin.followAdvice(n0, FindingCode.FENCE_FAILING, "ip link set", command -> {
            assertThat(command).isEqualTo("ip link set lo arp on");
            faults.repair();
        });
    }

    @Test
    void aHolderThatNeedsTransactionsKeepsItsVipAndSaysSo() {
        form();
        SimulatedMachine holder = holder();
        holder.kernel.faults.disableArpOnLoopback();
        assertThat(admin.awaitFinding(n0, FindingCode.FENCE_USES_TRANSACTIONS).cause())
                .contains("NOARP");
        assertThat(holder()).isSameAs(holder);
        admin.followAdvice(n0, FindingCode.FENCE_USES_TRANSACTIONS, "ip link set", command -> {
            assertThat(command).isEqualTo("ip link set lo arp on");
            holder.kernel.faults.repair();
            holder.kernel.recover((NftFence) cluster.node(holder)
                    .orElseThrow()
                    .assembly()
                    .parts()
                    .fence()
                    .gates());
        });
    }

    @Test
    void anAddressTableIsRepaired() {
        KernelFaults faults = fail(Adapter.ADDRESSES);
        assertThat(admin.awaitFinding(n0, FindingCode.CANNOT_BIND).subject()).isEqualTo(name(standby()));
        faults.repair();
        admin.awaitGone(n0, FindingCode.CANNOT_BIND);
    }

    @Test
    void aFramePortIsRepaired() {
        cluster.world.segment.separate();
        KernelFaults faults = fail(Adapter.FRAMES);
        assertThat(admin.awaitFinding(n0, FindingCode.CANNOT_ANNOUNCE).subject())
                .isEqualTo(name(standby()));
        faults.repair();
        admin.awaitGone(n0, FindingCode.CANNOT_ANNOUNCE);
    }

    private KernelFaults fail(Adapter adapter) {
        form();
        KernelFaults faults = standby().kernel.faults;
        faults.cause(adapter, Mode.FAILS, AddressFamily.IPV4);
        return faults;
    }
}
