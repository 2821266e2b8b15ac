package dev.quorumvip.agent.model.state;

import static dev.quorumvip.agent.model.state.Script.assign;
import static dev.quorumvip.agent.model.state.Script.expire;
import static dev.quorumvip.agent.model.state.Script.members;
import static dev.quorumvip.agent.model.state.Script.node;
import static dev.quorumvip.agent.model.state.Script.open;
import static dev.quorumvip.agent.model.state.Script.release;
import static dev.quorumvip.agent.model.state.Script.set;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.testkit.Snapshots;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Changes of a held VIP under its grant, and link-local addresses that VIPs share. */
class AmendmentRulesTest {
    private static final String ONE = "192.0.2.1/24";
    private static final String TWO = "192.0.2.2/24";
    private static final String THREE = "192.0.2.3/24";
    private static final String GATEWAY = "fe80::1/64";
    private static final GrantNumber GRANT = new GrantNumber(1);

    @Test
    void keepsTheGrantWhenAnAddressIsAdded() {
        Script script = held(ONE).accepts(define("a", ONE, TWO));

        assertThat(assignment(script).revoked()).isFalse();
        assertThat(assignment(script).addresses()).hasSize(2);
        assertThat(script.vip("a").hasClaimed(ip(ONE))).isTrue();
        assertThat(script.vip("a").hasClaimed(ip(TWO))).isFalse();

        script.accepts(confirm(script));
        assertThat(script.vip("a").hasClaimed(ip(TWO))).isTrue();
        assertThat(assignment(script).amendment()).isEmpty();
    }

    @Test
    void keepsARemovedAddressOccupiedUntilTheHolderConfirms() {
        Script script = held(ONE, TWO).accepts(define("a", ONE));

        script.refuses(set("b", TWO), RefusalCause.ADDRESS_IN_USE).accepts(confirm(script), set("b", TWO));
    }

    @Test
    void ignoresTheConfirmationOfAnOlderAmendment() {
        Script script = held(ONE, TWO, THREE).accepts(define("a", ONE, TWO));
        Command late = confirm(script);

        script.accepts(define("a", ONE))
                .acceptsAgain(late)
                .refuses(set("b", TWO), RefusalCause.ADDRESS_IN_USE)
                .refuses(set("b", THREE), RefusalCause.ADDRESS_IN_USE);
    }

    @Test
    void freesARemovedAddressWhenTheSessionEnds() {
        Script script = held(ONE, TWO).accepts(define("a", ONE));
        Command late = confirm(script);

        script.accepts(expire(1, 1, 1), set("b", TWO), assign("a", 2, 1)).refuses(late, RefusalCause.NOT_ASSIGNED);
    }

    @Test
    void leavesATakenAddressToTheNextHolderToProbe() {
        Script script = held(ONE).accepts(define("a", ONE, TWO));
        VipConflict taken = new VipConflict(ip(TWO), new MacAddress(9), ConflictKind.BEFORE_CLAIM, node(1), 0);
        script.accepts(
                new Command.ReportConflict("a", script.vip("a").number(), Optional.of(taken)), confirm(script, TWO));

        script.accepts(release("a", 1, 1, 1), assign("a", 2, 1), new Command.RecordClaim("a", new GrantNumber(2)));

        assertThat(assignment(script).probeFirst()).isFalse();
        assertThat(assignment(script).amendment()).isPresent();
        assertThat(script.vip("a").added()).contains(List.of(ip(TWO)));
        assertThat(script.vip("a").conflict()).contains(taken);
        assertThat(script.accepts(confirm(script)).vip("a").conflict()).isEmpty();
    }

    @Test
    void revokesAVipOfWhichNoServedAddressStays() {
        Script script = held(ONE).accepts(define("a", ONE, TWO), define("a", TWO));

        assertThat(assignment(script).revoked()).isTrue();
        assertThat(script.vip("a").claimed()).isFalse();
        assertThat(script.vip("a").added()).isEmpty();
        script.refuses(set("b", ONE), RefusalCause.ADDRESS_IN_USE);
    }

    @Test
    void revokesInALogBelowLevelThree() {
        Script script = Script.atLevel(2).accepts(open(1, 1), set("a", ONE));

        script.accepts(assign("a", 1, 1), new Command.RecordClaim("a", GRANT), define("a", ONE, TWO));

        assertThat(assignment(script).revoked()).isTrue();
        assertThat(new String(Snapshots.of(script.state), UTF_8)).doesNotContain("amendment", "added");

        Script narrowed = Script.atLevel(2)
                .accepts(open(1, 1), set("a", "192.0.2.1/24"), assign("a", 1, 1), set("a", "192.0.2.1/32"));
        assertThat(assignment(narrowed).revoked()).isTrue();
    }

    @Test
    void acceptsAReleaseUnderTheFormerName() {
        Script script = held(ONE);
        Vip renamed = script.vip("a").renamed("b", script.state.nextDefinition(), definition(ONE));
        script.state = script.state.withoutVip("a").withDefinitionOf(renamed);

        assertThat(renamed.assignment().flatMap(Assignment::amendment)).isPresent();
        assertThat(script.accepts(release("a", 1, 1, 1)).vip("b").assignment()).isEmpty();
    }

    @Test
    void snapshotsHaveUnconfirmedAmendments() throws Exception {
        ClusterState state = held(ONE, TWO).accepts(define("a", ONE, THREE)).state;

        assertThat(LogCodec.decodeSnapshot(Snapshots.of(state))).isEqualTo(state);
    }

    @Test
    void sharesOnlyLinkLocalAddressesOnDifferentNamedInterfaces() {
        Script script = Script.atLevel(2).accepts(on("a", "eth1", GATEWAY, ONE));

        script.refuses(on("b", "eth2", GATEWAY), RefusalCause.ADDRESS_IN_USE)
                .accepts(new Command.RaiseLevel(new FeatureLevel(3)), on("b", "eth2", GATEWAY))
                .refuses(on("c", "eth3", ONE), RefusalCause.ADDRESS_IN_USE);
        for (String choice : List.of("eth1", "eth2", "", "eth*", "/subnet")) {
            script.refuses(on("c", choice, GATEWAY), RefusalCause.ADDRESS_IN_USE);
        }
        script.accepts(new Command.DeleteVip("a"), on("c", "eth1", GATEWAY))
                .refuses(on("d", "eth2", GATEWAY), RefusalCause.ADDRESS_IN_USE);
    }

    @Test
    void keepsALinkLocalAddressOccupiedOnItsFormerInterfaceUntilItIsReleased() {
        Script script = members(1).accepts(open(1, 1));

        script.accepts(on("a", "eth1", GATEWAY), assign("a", 1, 1), on("a", "eth2", GATEWAY))
                .refuses(on("b", "eth1", GATEWAY), RefusalCause.ADDRESS_IN_USE)
                .accepts(release("a", 1, 1, 1), on("b", "eth1", GATEWAY));
    }

    /** Node 1 has bound VIP a. */
    private static Script held(String... addresses) {
        return members(2)
                .accepts(
                        open(1, 1),
                        open(2, 1),
                        define("a", addresses),
                        assign("a", 1, 1),
                        new Command.RecordClaim("a", GRANT));
    }

    private static Command confirm(Script script, String... unbound) {
        return new Command.ConfirmAmendment(
                "a",
                assignment(script).grant(),
                script.vip("a").number(),
                Stream.of(unbound).map(AmendmentRulesTest::ip).toList());
    }

    private static Assignment assignment(Script script) {
        return script.vip("a").assignment().orElseThrow();
    }

    private static Command define(String vip, String... addresses) {
        return new Command.SetVip(vip, definition(addresses));
    }

    private static Command on(String vip, String choice, String... addresses) {
        return new Command.SetVip(vip, definition(addresses).on(InterfaceChoice.of(choice)));
    }

    private static VipDefinition definition(String... addresses) {
        return VipDefinition.of(Stream.of(addresses).map(VipAddress::parse).toArray(VipAddress[]::new));
    }

    private static InetAddress ip(String cidr) {
        return VipAddress.parse(cidr).ip();
    }
}
