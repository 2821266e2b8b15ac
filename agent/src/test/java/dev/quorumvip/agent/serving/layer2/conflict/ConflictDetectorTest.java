package dev.quorumvip.agent.serving.layer2.conflict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipDefinition.ConflictPolicy;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.Claimant;
import dev.quorumvip.agent.model.state.ConflictKind;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LiveLink;
import dev.quorumvip.agent.serving.holder.StrayAddress;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourProbe;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourPacket;
import dev.quorumvip.agent.testkit.LoopBench;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConflictDetectorTest {
    private static final InetAddress IP = InetAddress.ofLiteral("192.0.2.50");
    private static final MacAddress OWN = MacAddress.parse("02:00:00:00:00:01");
    private static final MacAddress MEMBER = MacAddress.parse("02:00:00:00:00:02");
    private static final MacAddress STRANGER = MacAddress.parse("02:00:00:00:00:99");
    private static final Link LINK = new Link(2, "eth0", OWN, true, true);
    private static final AssignedVip REFUSING = vip(1, Optional.of(ConflictPolicy.REFUSE));
    private static final AssignedVip REPORTING = vip(2, Optional.of(ConflictPolicy.REPORT));
    private static final AssignedVip CLAIMED = vip(3, Optional.empty());
    private static final Duration PROBED = Duration.ofSeconds(1);

    private final LoopBench bench = new LoopBench();
    private final Around around = new Around();
    private final ConflictDetector detector = new ConflictDetector(bench.loop, () -> 0, around);

    ConflictDetectorTest() {
        bench.run(() -> detector.knows(new KnownMacs(Set.of(OWN), Set.of(MEMBER))));
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void whatWasHeldBeforeIsBoundAtOnce() {
        List<AssignedVip> wanted = List.of(CLAIMED);
        assertThat(bindable(wanted)).isSameAs(wanted);
        bench.advance(PROBED);
        assertThat(around.asked).isEmpty();
    }

    @Test
    void asksThriceBeforeAFirstClaimAndBindsWhenNobodyAnswers() {
        assertThat(bindable(List.of(REFUSING, CLAIMED))).containsExactly(CLAIMED);
        assertThat(around.cleared).isZero();
        bench.advance(PROBED);
        assertThat(around.asked)
                .containsExactly(
                        NeighbourPacket.probe(OWN, IP), NeighbourPacket.probe(OWN, IP), NeighbourPacket.probe(OWN, IP));
        assertThat(around.cleared).isEqualTo(1);
        assertThat(bindable(List.of(REFUSING, CLAIMED))).containsExactly(REFUSING, CLAIMED);
        assertThat(around.told).isEmpty();
    }

    @Test
    void asksOnlyOnceItsLogHasTheAssignmentAndSoAllMembersOfThen() {
        around.inLog = false;
        assertThat(bindable(List.of(REFUSING, CLAIMED))).containsExactly(CLAIMED);
        bench.advance(Duration.ofMillis(900));
        assertThat(around.asked).isEmpty();
        hear(STRANGER);
        around.inLog = true;
        bench.run(() -> detector.knows(new KnownMacs(Set.of(OWN), Set.of(MEMBER, STRANGER))));
        bench.run(detector::logMoved);
        bench.run(() -> detector.heard(1, new NeighbourProbe(IP, STRANGER)));
        bench.advance(PROBED);
        assertThat(around.asked).hasSize(3);
        assertThat(around.refused).isEmpty();
        assertThat(bindable(List.of(REFUSING, CLAIMED))).containsExactly(REFUSING, CLAIMED);
    }

    @Test
    void whatCannotBeAskedForWhenTheLogHasComeIsBoundAtOnce() {
        around.inLog = false;
        around.link = null;
        assertThat(bindable(List.of(REFUSING))).isEmpty();
        around.inLog = true;
        bench.run(detector::logMoved);
        assertThat(around.cleared).isEqualTo(1);
        assertThat(bindable(List.of(REFUSING))).containsExactly(REFUSING);
    }

    @Test
    void doesNotWaitForItsLogForEver() {
        around.inLog = false;
        bindable(List.of(REFUSING));
        bench.advance(Duration.ofSeconds(1).plus(PROBED));
        assertThat(around.asked).hasSize(3);
        assertThat(bindable(List.of(REFUSING))).containsExactly(REFUSING);
    }

    @Test
    void givesBackWhatAStrangerHasAndTellsItsHardwareAddress() {
        bindable(List.of(REFUSING));
        bench.advance(Duration.ofMillis(50));
        hear(STRANGER);
        assertThat(around.refused).containsExactly(REFUSING);
        assertThat(around.told).containsExactly(told(REFUSING, ConflictKind.BEFORE_CLAIM));
        assertThat(around.noticed).containsExactly(ConflictKind.BEFORE_CLAIM);
    }

    @Test
    void givesBackWhatAnotherMemberHas() {
        bindable(List.of(REFUSING));
        bench.advance(Duration.ofMillis(50));
        hear(OWN);
        assertThat(around.refused).isEmpty();
        hear(MEMBER);
        assertThat(around.refused).containsExactly(REFUSING);
        assertThat(around.told)
                .containsExactly(new Told(
                        REFUSING.vip(), Optional.of(new Claimant(IP, MEMBER.bits(), ConflictKind.BEFORE_CLAIM))));
    }

    @Test
    void givesBackWhatIsOnThisMachineAlreadyWithoutAskingAnybody() {
        around.strays = List.of(stray(LINK, true));
        bindable(List.of(REFUSING));
        bench.advance(PROBED);
        assertThat(around.asked).isEmpty();
        assertThat(around.refused).containsExactly(REFUSING);
        assertThat(around.told).as("StrayWatch tells").isEmpty();
    }

    @Test
    void claimsWhatIsOnThisMachineAlreadyWhereThePolicyIsToReport() {
        around.strays = List.of(new StrayAddress(REPORTING.vip(), VipAddress.parse("192.0.2.50/24"), LINK, true));
        bindable(List.of(REPORTING));
        bench.advance(PROBED);
        assertThat(around.refused).isEmpty();
        assertThat(bindable(List.of(REPORTING))).containsExactly(REPORTING);
    }

    @Test
    void claimsWhatEachMemberHasForItself() {
        around.strays = List.of(stray(new Link(1, "lo", MacAddress.ZERO, true, true), false));
        bindable(List.of(REFUSING));
        bench.advance(Duration.ofMillis(50));
        hear(MEMBER);
        bench.advance(PROBED);
        assertThat(around.refused).isEmpty();
        assertThat(bindable(List.of(REFUSING))).containsExactly(REFUSING);
    }

    private static StrayAddress stray(Link link, boolean answered) {
        return new StrayAddress(REFUSING.vip(), VipAddress.parse("192.0.2.50/24"), link, answered);
    }

    @Test
    void takesNobodyForAStrangerBeforeItKnowsTheMembers() {
        ConflictDetector young = new ConflictDetector(bench.loop, () -> 0, around);
        bench.run(() -> young.bindable(List.of(REFUSING)));
        bench.run(() -> young.heard(1, claim(STRANGER)));
        bench.advance(PROBED);
        assertThat(around.refused).isEmpty();
    }

    @Test
    void claimsAllTheSameWhereThePolicyIsToReport() {
        bindable(List.of(REPORTING));
        hear(STRANGER);
        assertThat(around.refused).isEmpty();
        assertThat(bindable(List.of(REPORTING))).containsExactly(REPORTING);
        assertThat(around.told).containsExactly(told(REPORTING, ConflictKind.BEFORE_CLAIM));
        hold(REPORTING);
        assertThat(around.defended).containsExactly(IP);
        assertThat(around.told)
                .containsExactly(told(REPORTING, ConflictKind.BEFORE_CLAIM), told(REPORTING, ConflictKind.WHILE_HELD));
    }

    @Test
    void defendsWhatItHoldsOnceEachIntervalAndTellsUntilItIsOver() {
        hold(CLAIMED);
        hear(STRANGER);
        hear(STRANGER);
        assertThat(around.defended).containsExactly(IP);
        assertThat(around.told).containsExactly(told(CLAIMED, ConflictKind.WHILE_HELD));
        around.told.clear();
        bench.advance(Duration.ofSeconds(25));
        assertThat(around.told)
                .as("in case it was lost")
                .hasSize(2)
                .containsOnly(told(CLAIMED, ConflictKind.WHILE_HELD));
        around.told.clear();
        bench.advance(Duration.ofSeconds(40));
        assertThat(around.told).last().isEqualTo(new Told(CLAIMED.vip(), Optional.empty()));
        around.told.clear();
        bench.advance(Duration.ofSeconds(20));
        assertThat(around.told).isEmpty();
    }

    @Test
    void announcesAnewWhenAMemberStillClaimsIt() {
        hold(CLAIMED);
        hear(MEMBER);
        hear(OWN);
        assertThat(around.anew).containsExactly(IP);
        assertThat(around.defended).isEmpty();
        assertThat(around.told).isEmpty();
    }

    @Test
    void aConflictEndsWithTheHolding() {
        hold(CLAIMED);
        hear(STRANGER);
        around.told.clear();
        bench.run(() -> detector.holds(List.of()));
        assertThat(around.told).containsExactly(new Told(CLAIMED.vip(), Optional.empty()));
        hear(STRANGER);
        assertThat(around.defended).hasSize(1);
    }

    @Test
    void whatIsAssignedNoMoreIsNotAskedForAnyMore() {
        bindable(List.of(REFUSING));
        bench.run(detector::clear);
        bench.advance(PROBED);
        assertThat(around.asked).hasSizeLessThan(3);
        assertThat(around.cleared).isZero();
    }

    @Test
    void whatCanBeBoundNowhereIsNotAskedFor() {
        around.link = null;
        List<AssignedVip> wanted = List.of(REFUSING);
        assertThat(bindable(wanted)).isEqualTo(wanted);
    }

    private List<AssignedVip> bindable(List<AssignedVip> wanted) {
        return bench.ask(() -> detector.bindable(wanted));
    }

    private void hear(MacAddress mac) {
        bench.run(() -> detector.heard(1, claim(mac)));
    }

    private static NeighbourClaim claim(MacAddress mac) {
        return new NeighbourClaim(IP, mac, NeighbourClaim.Kind.ANSWER);
    }

    private void hold(AssignedVip vip) {
        bench.run(() -> detector.holds(List.of(new HeldVip(vip, new LiveLink(LINK), 0, 0))));
    }

    private static AssignedVip vip(long grant, Optional<ConflictPolicy> probe) {
        return new AssignedVip(
                "vip-" + grant,
                new GrantNumber(grant),
                List.of(VipAddress.parse("192.0.2.50/24")),
                InterfaceChoice.of(""),
                false,
                probe);
    }

    private static Told told(AssignedVip vip, ConflictKind kind) {
        return new Told(vip.vip(), Optional.of(new Claimant(IP, STRANGER.bits(), kind)));
    }

    private record Told(String vip, Optional<Claimant> claimant) {}

    /** What this class did, in order. */
    private static final class Around implements ConflictDetector.Surroundings {
        private final List<NeighbourPacket> asked = new ArrayList<>();
        private final List<AssignedVip> refused = new ArrayList<>();
        private final List<InetAddress> anew = new ArrayList<>();
        private final List<InetAddress> defended = new ArrayList<>();
        private final List<Told> told = new ArrayList<>();
        private final List<ConflictKind> noticed = new ArrayList<>();
        private List<StrayAddress> strays = List.of();
        private int cleared;
        private boolean inLog = true;
        private @Nullable Link link = LINK;

        @Override
        public boolean hasInLog(AssignedVip vip) {
            return inLog;
        }

        @Override
        public Map<GrantNumber, List<LiveLink>> interfacesFor(Collection<AssignedVip> vips) {
            if (link == null) {
                return Map.of();
            }
            LiveLink where = new LiveLink(link);
            return vips.stream()
                    .collect(Collectors.toMap(
                            AssignedVip::grant,
                            vip -> Collections.nCopies(vip.addresses().size(), where)));
        }

        @Override
        public List<StrayAddress> strays(Collection<AssignedVip> vips) {
            return strays.stream()
                    .filter(stray -> vips.stream().anyMatch(vip -> vip.vip().equals(stray.vip())))
                    .toList();
        }

        @Override
        public boolean ask(Link where, NeighbourPacket question) {
            asked.add(question);
            return true;
        }

        @Override
        public void announceAnew(InetAddress ip) {
            anew.add(ip);
        }

        @Override
        public void defend(InetAddress ip) {
            defended.add(ip);
        }

        @Override
        public void cleared() {
            cleared++;
        }

        @Override
        public void refuse(AssignedVip vip) {
            refused.add(vip);
        }

        @Override
        public void tellLeader(String vip, Optional<Claimant> claimant) {
            told.add(new Told(vip, claimant));
        }

        @Override
        public void noticed(ConflictKind kind) {
            noticed.add(kind);
        }
    }
}
