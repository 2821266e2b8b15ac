package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.Owner;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.Severity;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The findings about VIPs appear, and go when their advice is followed. */
class VipAdviceTest extends AdviceFixture {
    private static final String DB = "10.0.0.150";
    private static final String CHECK = "--check app=tcp://127.0.0.1:80";

    @BeforeEach
    void formCluster() {
        form();
    }

    @Test
    void aPausedVipIsResumed() {
        run("vip pause web");
        admin.followAdvice(n1, FindingCode.VIP_PAUSED, "quorumvip vip resume");
    }

    @Test
    void pausedVipsWithoutAHolderAreResumedOneByOne() {
        propose(new Command.SetVip(
                "a", VipDefinition.of(VipAddress.parse("10.0.0.151/24")).paused(true)));
        propose(new Command.SetVip(
                "b", VipDefinition.of(VipAddress.parse("10.0.0.152/24")).paused(true)));
        admin.followAdvice(n1, FindingCode.VIP_UNASSIGNED, "quorumvip vip resume a", command -> {
            admin.type(n1, command);
            admin.followAdvice(n1, FindingCode.VIP_UNASSIGNED, "quorumvip vip resume b");
        });
    }

    @Test
    void noCommandIsRecommendedThatAnOwnedVipRefuses() {
        VipDefinition db = VipDefinition.of(VipAddress.parse(DB + "/24"));
        propose(new Command.SetVip("db", db.paused(true).ownedBy(new Owner("k8s", 1))));
        Finding paused = admin.awaitFinding(n1, FindingCode.VIP_UNASSIGNED);
        assertThat(paused.nextStep()).doesNotContain("quorumvip");
        propose(new Command.SetVip("db", db.ownedBy(new Owner("k8s", 2))));
        admin.awaitGone(n1, FindingCode.VIP_UNASSIGNED);
    }

    @Test
    void aVipWhoseOnlyNodeIsDrainedGetsItBack() {
        run("node drain n1");
        run("vip set db " + DB + "/24 --node n1");
        admin.followAdvice(n0, FindingCode.VIP_UNASSIGNED, "quorumvip node undrain");
    }

    @Test
    void aVipThatSelectsNoNodeIsEdited() {
        run("vip set db " + DB + "/24 --select zone=far");
        admin.edit = text -> text.replace("far", "a");
        admin.followAdvice(n0, FindingCode.VIP_UNASSIGNED, "quorumvip vip edit");
    }

    @Test
    void aVipWithoutAStandbyIsEdited() {
        run("vip set db " + DB + "/24 --node n1");
        admin.edit = text -> "address: " + DB + "/24\n";
        admin.followAdvice(n0, FindingCode.NO_STANDBY, "quorumvip vip edit");
    }

    @Test
    void aMistypedNodeIsCorrected() {
        run("vip patch web --priority n7=150");
        admin.edit = text -> text.replace("n7", "n1");
        admin.followAdvice(n0, FindingCode.UNKNOWN_MEMBER, "quorumvip vip edit");
    }

    @Test
    void aPausedVipLeavesItsFailingHolderWhenItIsResumed() {
        run("vip patch web " + CHECK);
        SimulatedMachine holder = holder();
        run("vip pause web");
        holder.application("web", false);
        admin.followAdvice(n0, FindingCode.VIP_STAYS, "quorumvip vip resume");
        cluster.expect("it has moved", () -> holder() != holder);
    }

    @Test
    void aMoveThatCannotHappenIsCancelled() {
        SimulatedMachine target = standby();
        target.application("web", false);
        run("vip patch web " + CHECK);
        propose(new Command.MoveVip("web", target.node));
        admin.followAdvice(n0, FindingCode.VIP_STAYS, "quorumvip vip move");
    }

    @Test
    void aStandbyIsRepaired() {
        SimulatedMachine standby = standby();
        standby.application("web", false);
        run("vip patch web " + CHECK);
        assertThat(admin.awaitFinding(n0, FindingCode.STANDBY_UNABLE).vips()).containsExactly("web");
        standby.application("web", true);
        admin.awaitGone(n0, FindingCode.STANDBY_UNABLE);
    }

    @Test
    void aSecondPrimaryIsDemoted() {
        n0.application("db/primary", false);
        n2.application("db/primary", false);
        run("vip set db " + DB + "/24 --role-check primary=http://127.0.0.1:8008/primary");
        cluster.expect("the primary serves", () -> n1.kernel.serves(InetAddress.ofLiteral(DB)));
        admin.awaitGone(n0, FindingCode.VIP_MOVING);
        assertThat(admin.findings(n0)).noneMatch(finding -> finding.vips().contains("db"));

        n2.application("db/primary", true);
        Finding conflict = admin.awaitFinding(n0, FindingCode.ROLE_CONFLICT);
        assertThat(conflict.severity()).isEqualTo(Severity.CRITICAL);
        assertThat(conflict.cause()).contains("nodes n1, n2", "the last holder, node n1");

        n2.application("db/primary", false);
        admin.awaitGone(n0, FindingCode.ROLE_CONFLICT);
    }

    @Test
    void vipsOfAGroupSeparateWhenANodeIsEligibleAgain() {
        run("node drain n1");
        run("node drain n2");
        run("vip patch web --anti-affinity dns");
        run("vip set db " + DB + "/24 --anti-affinity dns");
        Finding shared = admin.awaitFinding(n0, FindingCode.VIPS_NOT_APART);
        assertThat(shared.severity()).isEqualTo(Severity.WARNING);
        assertThat(shared.vips()).containsExactly("db", "web");

        run("node undrain n1");
        admin.awaitGone(n0, FindingCode.VIPS_NOT_APART);
    }

    @Test
    void aGroupWithMoreVipsThanNodesIsNoWarning() {
        for (int i = 1; i <= 4; i++) {
            run("vip set ns" + i + " 10.0.0.15" + i + "/24 --anti-affinity dns");
        }
        assertThat(admin.awaitFinding(n0, FindingCode.VIPS_NOT_APART).severity())
                .isEqualTo(Severity.INFO);
    }

    @Test
    void anAddressIsRemovedFromAnotherHost() {
        cluster.strangers.add(InetAddress.ofLiteral(DB));
        run("vip set db " + DB + "/24");
        admin.awaitFinding(n0, FindingCode.ADDRESS_CONFLICT);
        cluster.strangers.clear();
        admin.awaitGone(n0, FindingCode.ADDRESS_CONFLICT);
    }

    @Test
    void aNewAddressIsServedOnceItIsFree() {
        cluster.strangers.add(InetAddress.ofLiteral(DB));
        run("vip set web " + cluster.world.wishes.addresses().getFirst() + " " + DB + "/24");
        admin.awaitFinding(n0, FindingCode.ADDRESS_NOT_ADDED);
        cluster.strangers.clear();
        admin.awaitGone(n0, FindingCode.ADDRESS_NOT_ADDED);
    }

    @Test
    void aKeptVipGetsItsQuorumBack() {
        run("vip set db " + DB + "/24 --node n1 --on-quorum-loss keep");
        cluster.expect("db is served", () -> n1.kernel.serves(InetAddress.ofLiteral(DB)));
        cluster.world.time.pass(Duration.ofSeconds(2));
        cluster.partition(Set.of(n1));
        admin.awaitFinding(n1, FindingCode.KEPT_WITHOUT_QUORUM);
        cluster.partition(Set.of());
        admin.awaitGone(n1, FindingCode.KEPT_WITHOUT_QUORUM);
    }

    @Test
    void aMistypedSubnetIsCorrected() {
        run("vip set db 10.9.0.150/24");
        admin.awaitFinding(n0, FindingCode.FOREIGN_SUBNET);
        run("vip set db " + DB + "/24");
        admin.awaitGone(n0, FindingCode.FOREIGN_SUBNET);
    }

    @Test
    void aProviderProgramIsRepaired() {
        cluster.world.cloud.broken.addAll(cluster.world.machines());
        run("vip set db 203.0.113.5/32 --advertise provider");
        admin.awaitFinding(n0, FindingCode.VIP_MOVING);
        admin.awaitFinding(n0, FindingCode.PROVIDER_NOT_ATTACHED);
        cluster.world.cloud.broken.clear();
        cluster.expect(
                "db is attached",
                () -> cluster.world
                        .cloud
                        .target(InetAddress.ofLiteral("203.0.113.5"))
                        .isPresent());
        admin.awaitGone(n0, FindingCode.PROVIDER_NOT_ATTACHED);
        admin.awaitGone(n0, FindingCode.VIP_MOVING);

        cluster.world.cloud.broken.addAll(cluster.world.machines());
        admin.awaitFinding(n0, FindingCode.PROVIDER_CHECK_FAILING);
        cluster.world.cloud.broken.clear();
        admin.awaitGone(n0, FindingCode.PROVIDER_CHECK_FAILING);
    }

    @Test
    void addressesThatTheProviderMovesTogetherBecomeOneVip() {
        cluster.world.cloud.tellsOfSubnets = false;
        run("vip set a 2001:db8:ff:1::5/128 --advertise provider --node n1");
        run("vip set b 2001:db8:ff:1::6/128 --advertise provider --node n2");
        cluster.world.time.pass(Duration.ofMinutes(1));
        admin.awaitFinding(n0, FindingCode.PROVIDER_CONTESTED);
        run("vip delete b");
        run("vip set a 2001:db8:ff:1::5/128 2001:db8:ff:1::6/128 --advertise provider --node n1");
        cluster.world.time.pass(Duration.ofMinutes(1));
        admin.awaitGone(n0, FindingCode.PROVIDER_CONTESTED);
    }
}
