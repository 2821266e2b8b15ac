package dev.quorumvip.agent.quorum.nodes;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.PROMISE;
import static dev.quorumvip.agent.testkit.Sample.address;
import static dev.quorumvip.agent.testkit.Sample.renewal;
import static dev.quorumvip.agent.testkit.Sample.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.protocol.Message.Holding;
import dev.quorumvip.agent.model.protocol.Message.Renew;
import dev.quorumvip.agent.model.protocol.Message.Stray;
import dev.quorumvip.agent.model.protocol.Message.Strays;
import dev.quorumvip.agent.model.protocol.Message.Unreachable;
import dev.quorumvip.agent.model.protocol.MessagePages;
import dev.quorumvip.agent.model.protocol.MessagePages.Page;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.quorum.nodes.NodeTable.PortResults;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import dev.quorumvip.agent.testkit.Sample;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeTableTest {
    private static final Duration SPAN = Duration.ofNanos(100);

    private final NodeTable peers = new NodeTable(SPAN);

    @Test
    void knowsOnlyNodesThatItHasHeardFrom() {
        assertThat(peers.of(A)).isEmpty();
        assertThat(peers.heardWithin(A, SPAN, 0)).isFalse();
        assertThat(peers.live(SPAN, 0)).isEmpty();
        assertThat(peers.eligible(SPAN, 0)).isEmpty();
    }

    @Test
    void countsANodeAsAliveForTheSpanAndNoLonger() {
        peers.heard(renewal(A, 1, true), address(A), 1_000);
        assertThat(peers.heardWithin(A, SPAN, 1_100)).isTrue();
        assertThat(peers.heardWithin(A, SPAN, 1_101)).isFalse();
        assertThat(peers.live(SPAN, 1_100)).isEqualTo(Map.of(A, new RaftMember(address(A), 1)));
        assertThat(peers.live(SPAN, 1_101)).isEmpty();
        assertThat(peers.eligible(SPAN, 1_100)).containsExactly(A);
        assertThat(peers.eligible(SPAN, 1_101)).isEmpty();
    }

    /** Such as a node with the profile {@code conservative} under a leader with {@code fast}. */
    @Test
    void countsANodeThatRenewsRarelyAsAliveBetweenItsRenewals() {
        long each = 400;
        for (int round = 1; round <= 20; round++) {
            if (round != 10) {
                peers.heard(inRound(round), address(A), round * each);
            }
        }
        long last = 20 * each;
        assertThat(peers.heardWithin(A, SPAN, last + 3 * each)).isTrue();
        assertThat(peers.live(SPAN, last + 3 * each)).containsOnlyKeys(A);
        assertThat(peers.eligible(SPAN, last + 3 * each)).containsExactly(A);
        assertThat(peers.sessions(SPAN, last + 3 * each)).hasSize(1);
        assertThat(peers.live(SPAN, last + 3 * each + 1)).isEmpty();
    }

    @Test
    void showsASlowNodeBetweenTheRenewalsThatAFollowerGets() {
        long each = 400;
        for (int round = 3; round <= 30; round += 3) {
            peers.heard(inRound(round), address(A), round * each);
        }
        assertThat(peers.recent(A, SPAN, 35 * each)).isPresent();
        assertThat(peers.recent(A, SPAN, 35 * each + 1)).isEmpty();
    }

    private static Renew inRound(long round) {
        return new Renew(CLUSTER, session(A, 1), round, VoterSetVersion.FIRST, PROMISE, true, 1, 1, List.of());
    }

    @Test
    void keepsTimeAcrossTheWrapOfTheClock() {
        peers.heard(renewal(A, 1, true), address(A), Long.MAX_VALUE);
        assertThat(peers.heardWithin(A, SPAN, Long.MIN_VALUE + 50)).isTrue();
        assertThat(peers.eligible(SPAN, Long.MIN_VALUE + 50)).containsExactly(A);
        assertThat(peers.heardWithin(A, SPAN, Long.MIN_VALUE + 200)).isFalse();
    }

    @Test
    void distinguishesEligibleFromMerelyLiveNodes() {
        peers.heard(renewal(A, 1, true), address(A), 0);
        peers.heard(renewal(B, 1, false), address(B), 0);
        assertThat(peers.live(SPAN, 0)).containsOnlyKeys(A, B);
        assertThat(peers.eligible(SPAN, 0)).containsExactly(A);
    }

    @Test
    void usesTheLatestReport() {
        Holding web = new Holding(new GrantNumber(1), 0x02_00_00_00_00_01L, "eth0", 5);
        peers.heard(renewal(A, 1, true, web), address(A), 0);
        assertThat(peers.of(A).orElseThrow().holding(web.grant())).contains(web);
        peers.heard(renewal(A, 2, false), address(B), 10);
        assertThat(peers.of(A))
                .contains(new LastRenewal(
                        10, 10, 1, Duration.ZERO, address(B), false, 1, 2, new TreeSet<>(Holding.ORDER)));
    }

    @ParameterizedTest
    @ValueSource(ints = {-2, -1, 0, 1, 2})
    void keepsTheOtherHoldingsWhenANodeGetsOneMore(int beyondFullPages) {
        for (int pages = 1; pages <= 3; pages++) {
            List<Holding> all = holdings(pages * MessagePages.MAX_HOLDINGS + beyondFullPages);
            changes(all.subList(0, all.size() - 1), all);
        }
    }

    @Test
    void forgetsOnlyTheHoldingThatANodeHasLost() {
        for (int size : List.of(MessagePages.MAX_HOLDINGS + 1, 2 * MessagePages.MAX_HOLDINGS + 5)) {
            List<Holding> all = holdings(size);
            for (Holding lost : all) {
                changes(all, all.stream().filter(h -> !h.equals(lost)).toList());
            }
        }
    }

    @Test
    void forgetsTheHoldingsOfAFormerSession() {
        List<Holding> all = holdings(2 * MessagePages.MAX_HOLDINGS);
        LongStream.range(0, 3).forEach(round -> hear(1, round, all));
        hear(2, 1, all);
        assertThat(heldByA()).isEqualTo(MessagePages.holding(all, 1).entries());
    }

    @Test
    void concludesNothingFromAnEmptyPageOfSeveral() {
        List<Holding> all = holdings(5);
        hear(1, 1, all);
        for (long round = 2; round < 4; round++) {
            Renew empty =
                    new Renew(CLUSTER, session(A, 1), round, VoterSetVersion.FIRST, PROMISE, true, 1, 2, List.of());
            peers.heard(empty, address(A), round);
        }
        assertThat(heldByA()).isEqualTo(all);
    }

    /**
     * In any page order, retained holdings are never missing, and the result is correct once every page has arrived.
     */
    private void changes(List<Holding> before, List<Holding> after) {
        List<Holding> staying = before.stream().filter(after::contains).toList();
        for (long changesAt = 4; changesAt < 8; changesAt++) {
            LongStream.range(0, changesAt).forEach(round -> hear(1, round, before));
            assertThat(heldByA()).isEqualTo(before);
            for (long round = 0; round < MessagePages.holding(after, 0).pages(); round++) {
                hear(1, changesAt + round, after);
                assertThat(heldByA()).containsAll(staying);
            }
            assertThat(heldByA()).isEqualTo(after);
        }
    }

    private void hear(long epoch, long round, List<Holding> all) {
        Page<Holding> page = MessagePages.holding(all, round);
        Renew renew = new Renew(
                CLUSTER,
                session(A, epoch),
                round,
                VoterSetVersion.FIRST,
                PROMISE,
                true,
                1,
                page.pages(),
                page.entries());
        peers.heard(renew, address(A), round);
    }

    private List<Holding> heldByA() {
        return List.copyOf(peers.of(A).orElseThrow().holdings());
    }

    private static List<Holding> holdings(int count) {
        return LongStream.rangeClosed(1, count)
                .mapToObj(grant -> new Holding(new GrantNumber(grant), 1, "eth0", 5))
                .toList();
    }

    @Test
    void reportsEachChangeOfEligibilityOnce() {
        List<Boolean> changes = Stream.of(true, true, false, false, true)
                .map(eligible -> peers.heard(renewal(A, 1, eligible), address(A), 0))
                .toList();

        assertThat(changes).containsExactly(true, false, true, false, true);
    }

    @Test
    void forgetsRemovedMembers() {
        ScriptedConsensus log = new ScriptedConsensus();
        Sample.found(log);
        log.append(new Command.AddMember(Sample.D, "d", address(Sample.D)));
        log.append(new Command.StartRemoval(Sample.D));
        log.append(new Command.DropMember(Sample.D));
        peers.heard(renewal(Sample.D, 1, true), address(Sample.D), 0);
        peers.heard(renewal(B, 1, true), address(B), 0);
        peers.observe(log.state());
        assertThat(peers.live(SPAN, 0)).containsOnlyKeys(B);
    }

    @Test
    void aReportEndsWithItsSessionOrItsLifetime() {
        Stray stray = new Stray(VipAddress.parse("192.0.2.100/24"), "eth0");
        peers.heard(new Strays(Sample.CLUSTER, Sample.session(A, 1), List.of(stray)), 0);
        assertThat(peers.stray(A, stray.address().ip(), ReportKind.LIFETIME.toNanos() - 1))
                .contains(stray);
        assertThat(peers.stray(A, stray.address().ip(), ReportKind.LIFETIME.toNanos()))
                .isEmpty();
        peers.heard(renewal(A, 2, true), address(A), 1);
        assertThat(peers.stray(A, stray.address().ip(), 1)).isEmpty();
    }

    @Test
    void theLinksOfANodeWithoutAReportAreUntested() {
        peers.heard(renewal(A, 1, true), address(A), 0);

        assertThat(peers.ports(0).untested()).containsExactly(A);
        peers.heard(A, new Unreachable(Sample.CLUSTER, List.of(), List.of()), 0);
        assertThat(peers.ports(0).untested()).isEmpty();
    }

    @Test
    void aNodeThatDoesNotAnswerAnotherIsBlockedOnlyIfItHasBeenRunning() {
        NodeTable table = new NodeTable(Duration.ofSeconds(1));
        for (long second = 0; second <= 10; second++) {
            long now = Duration.ofSeconds(second).toNanos();
            for (NodeId node : second < 5 ? List.of(A) : List.of(A, B)) {
                table.heard(renewal(node, 1, true), address(node), now);
            }
            table.heard(A, new Unreachable(Sample.CLUSTER, List.of(B), List.of(B)), now);
            table.heard(B, new Unreachable(Sample.CLUSTER, List.of(), List.of()), now);
            PortResults results = table.ports(now);
            assertThat(results.untested()).isEqualTo(second >= 5 && second < 10 ? Set.of(B) : Set.of());
            assertThat(results.blocked()).hasSize(second == 10 ? 2 : 0);
        }
    }
}
