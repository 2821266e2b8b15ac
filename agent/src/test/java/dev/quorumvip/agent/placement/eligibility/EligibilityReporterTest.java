package dev.quorumvip.agent.placement.eligibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.check.CheckTiming;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.check.TcpCheck;
import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.NamedTiming;
import dev.quorumvip.agent.model.definition.VipDefinition.NoneHealthyPolicy;
import dev.quorumvip.agent.model.protocol.Message.Inability;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.placement.eligibility.EligibilityReporter.Defined;
import dev.quorumvip.agent.placement.health.VipHealth;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.testkit.LoopBench;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EligibilityReporterTest {
    private static final HealthCheck CHECK = new TcpCheck("db", "127.0.0.1", 5432, CheckTiming.DEFAULT);
    private static final VipDefinition PLAIN = VipDefinition.of(VipAddress.parse("192.0.2.50/24"));
    private static final VipDefinition CHECKED = PLAIN.checked(List.of(CHECK), NoneHealthyPolicy.RELEASE);

    private final LoopBench bench = new LoopBench();
    private final List<Map<String, List<HealthCheck>>> watched = new ArrayList<>();
    private final List<Said> said = new ArrayList<>();

    /** This node's interfaces, and the selectors by which VIPs find one. */
    private final Set<String> there = new HashSet<>();

    private int looks;
    private final EligibilityReporter reporter = new EligibilityReporter(
            bench.loop,
            FailoverProfile.BALANCED.timing(),
            watched::add,
            vips -> {
                looks++;
                return vips.entrySet().stream()
                        .filter(vip ->
                                !there.contains(vip.getValue().interfaceChoice().text()))
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet());
            },
            (sequence, upTo, inabilities) -> said.add(new Said(sequence, upTo, inabilities)),
            false);

    @AfterEach
    void close() {
        bench.close();
    }

    private record Said(long sequence, long upTo, List<Inability> inabilities) {}

    @Test
    void reportsNothingIfNoVipHasChecks() {
        learn(3, "web", 3, PLAIN);
        pass(Duration.ofSeconds(3));
        assertThat(said).isEmpty();
        assertThat(watched).isEmpty();
        assertThat(reporter.health("web")).isEqualTo(VipHealth.PASSING);
    }

    @Test
    void cannotServeAVipUntilItsChecksPass() {
        learn(3, "web", 2, CHECKED);
        assertThat(watched).containsExactly(Map.of("web", List.of(CHECK)));
        assertThat(last()).isEqualTo(new Said(1, 3, List.of(inability(2, InabilityReason.UNCHECKED))));
        run(() -> reporter.healthChanged("web", VipHealth.PASSING));
        assertThat(last()).isEqualTo(new Said(2, 3, List.of()));
        run(() -> reporter.healthChanged("web", VipHealth.FAILING));
        assertThat(last()).isEqualTo(new Said(3, 3, List.of(inability(2, InabilityReason.UNHEALTHY))));
    }

    @Test
    void aFailingWeightedCheckOnlyLowersThePriority() {
        HealthCheck weighted = new TcpCheck(
                "cache",
                "127.0.0.1",
                6379,
                new CheckTiming(Duration.ofSeconds(1), Duration.ofMillis(500), 3, 2, Duration.ZERO, -20));
        learn(2, "web", 2, PLAIN.checked(List.of(CHECK, weighted), NoneHealthyPolicy.RELEASE));
        assertThat(watched).containsExactly(Map.of("web", List.of(CHECK), "web/cache", List.of(weighted)));
        run(() -> reporter.healthChanged("web", VipHealth.PASSING));
        assertThat(last().inabilities()).as("not known yet").isEmpty();
        run(() -> reporter.healthChanged("web/cache", VipHealth.FAILING));
        assertThat(last().inabilities())
                .containsExactly(new Inability(new DefinitionNumber(2), InabilityReason.LOWERED, 20));
        assertThat(reporter.isUnable("web")).isFalse();
        assertThat(reporter.passing()).containsOnlyKeys("web");
        run(() -> reporter.healthChanged("web", VipHealth.FAILING));
        assertThat(last().inabilities()).containsExactly(inability(2, InabilityReason.UNHEALTHY));
        assertThat(reporter.isUnable("web")).isTrue();
    }

    @Test
    void keepsResultsWhenAVipIsAddedAndForgetsDeletedVips() {
        learn(1, "web", 1, CHECKED);
        run(() -> reporter.healthChanged("web", VipHealth.PASSING));
        TreeMap<String, Defined> both = new TreeMap<>();
        both.put("web", new Defined(new DefinitionNumber(1), CHECKED));
        both.put("db", new Defined(new DefinitionNumber(2), CHECKED));
        run(() -> reporter.learn(both, 2));
        assertThat(last().inabilities()).containsExactly(inability(2, InabilityReason.UNCHECKED));
        learn(3, "db", 2, CHECKED);
        assertThat(reporter.health("web")).isEqualTo(VipHealth.PASSING);
        run(() -> reporter.healthChanged("web", VipHealth.FAILING));
        assertThat(last().inabilities())
                .as("a late word about what is gone")
                .containsExactly(inability(2, InabilityReason.UNCHECKED));
        learn(3, "none", 3, PLAIN);
        assertThat(watched.getLast()).isEmpty();
    }

    @Test
    void cannotServeAVipThatNeedsAnotherTiming() {
        learn(3, "web", 2, PLAIN.needing(NamedTiming.FAST));
        assertThat(last().inabilities()).containsExactly(inability(2, InabilityReason.OTHER_TIMING));
        assertThat(watched).isEmpty();
        learn(4, "web", 4, CHECKED.needing(NamedTiming.FAST));
        run(() -> reporter.healthChanged("web", VipHealth.PASSING));
        assertThat(last().inabilities())
                .as("however well it does")
                .containsExactly(inability(4, InabilityReason.OTHER_TIMING));
    }

    @Test
    void canServeAVipThatNeedsItsTiming() {
        learn(3, "web", 2, PLAIN.needing(NamedTiming.BALANCED));
        assertThat(last()).isEqualTo(new Said(1, 3, List.of()));
    }

    @Test
    void cannotServeAVipUntilItsInterfaceExists() {
        learn(3, "web", 2, PLAIN.on(InterfaceChoice.of("vlan7")));
        assertThat(last()).isEqualTo(new Said(1, 3, List.of(inability(2, InabilityReason.NO_INTERFACE))));
        there.add("vlan7");
        run(reporter::interfacesChanged);
        run(reporter::interfacesChanged);
        int before = looks;
        pass(Duration.ofMillis(50));
        assertThat(looks).as("many changes are looked at once").isEqualTo(before + 1);
        assertThat(last()).isEqualTo(new Said(2, 3, List.of()));
        there.clear();
        run(reporter::interfacesChanged);
        pass(Duration.ofMillis(50));
        assertThat(last()).isEqualTo(new Said(3, 3, List.of(inability(2, InabilityReason.NO_INTERFACE))));
    }

    @Test
    void detectsAnUnreportedChangeWithinASecond() {
        learn(3, "web", 2, PLAIN.on(InterfaceChoice.of("eth*")));
        there.add("eth*");
        pass(Duration.ofSeconds(1));
        assertThat(last()).isEqualTo(new Said(2, 3, List.of()));
    }

    @Test
    void aMissingInterfaceTakesPrecedenceOverCheckResults() {
        there.add("eth1");
        learn(3, "web", 2, CHECKED.on(InterfaceChoice.of("eth1")));
        run(() -> reporter.healthChanged("web", VipHealth.PASSING));
        assertThat(last().inabilities()).isEmpty();
        there.clear();
        run(reporter::interfacesChanged);
        pass(Duration.ofMillis(50));
        assertThat(last().inabilities()).containsExactly(inability(2, InabilityReason.NO_INTERFACE));
        assertThat(reporter.health("web")).as("which go on").isEqualTo(VipHealth.PASSING);
        there.add("eth1");
        run(reporter::interfacesChanged);
        pass(Duration.ofMillis(50));
        assertThat(last().inabilities()).isEmpty();
    }

    @Test
    void looksUpNoInterfaceIfNoVipNamesOne() {
        learn(3, "web", 2, CHECKED);
        run(reporter::interfacesChanged);
        pass(Duration.ofSeconds(3));
        assertThat(looks).isZero();
        learn(4, "web", 4, CHECKED.on(InterfaceChoice.of("eth1")));
        assertThat(last().inabilities()).containsExactly(inability(4, InabilityReason.NO_INTERFACE));
        learn(5, "web", 5, PLAIN);
        int before = said.size();
        pass(Duration.ofSeconds(3));
        assertThat(said).as("no VIP of which there is anything to say").hasSize(before);
    }

    /** The application listens only on the VIP, so a check from another node would reach the holder or nothing. */
    @Test
    void aCheckOfTheVipsOwnAddressCountsOnlyOnItsHolder() {
        HealthCheck own = new TcpCheck("vip", "192.0.2.50", 5432, CheckTiming.DEFAULT);
        learn(3, "web", 2, PLAIN.checked(List.of(CHECK, own), NoneHealthyPolicy.RELEASE));
        assertThat(watched).containsExactly(Map.of("web", List.of(CHECK)));
        run(() -> reporter.healthChanged("web", VipHealth.PASSING));
        assertThat(last().inabilities()).isEmpty();

        run(() -> assertThat(reporter.holds(Set.of("web", "db"))).isTrue());
        assertThat(watched.getLast()).isEqualTo(Map.of("web", List.of(CHECK, own)));
        run(() -> reporter.healthChanged("web", VipHealth.FAILING));
        assertThat(last().inabilities()).containsExactly(inability(2, InabilityReason.UNHEALTHY));

        run(() -> reporter.holds(Set.of("db")));
        assertThat(watched.getLast()).isEqualTo(Map.of("web", List.of(CHECK)));
    }

    @Test
    void withoutOtherChecksANodeIsEligibleUntilItHoldsTheVip() {
        HealthCheck own = new TcpCheck("vip", "192.0.2.50", 5432, CheckTiming.DEFAULT);
        learn(3, "web", 2, PLAIN.checked(List.of(own), NoneHealthyPolicy.RELEASE));
        assertThat(watched).isEmpty();
        assertThat(last()).isEqualTo(new Said(1, 3, List.of()));
        run(() -> reporter.holds(Set.of("web")));
        assertThat(last().inabilities()).containsExactly(inability(2, InabilityReason.UNCHECKED));
        run(() -> reporter.healthChanged("web", VipHealth.FAILING));
        run(() -> reporter.holds(Set.of()));
        assertThat(last().inabilities()).isEmpty();
        run(() -> reporter.holds(Set.of("web")));
        assertThat(last().inabilities())
                .as("what it came to the last time counts no more")
                .containsExactly(inability(2, InabilityReason.UNCHECKED));
    }

    @Test
    void holdingAVipWithoutSuchACheckChangesNothing() {
        learn(1, "web", 1, CHECKED);
        run(() -> assertThat(reporter.holds(Set.of("web"))).isFalse());
        assertThat(said).hasSize(1);
        assertThat(watched).hasSize(1);
    }

    @Test
    void aRepeatedUpdateChangesNothing() {
        learn(1, "web", 1, CHECKED);
        learn(1, "web", 1, CHECKED);
        run(() -> reporter.healthChanged("web", VipHealth.PASSING));
        run(() -> reporter.healthChanged("web", VipHealth.PASSING));
        assertThat(said).hasSize(2);
        assertThat(watched).hasSize(1);
    }

    private static Inability inability(long definition, InabilityReason reason) {
        return new Inability(new DefinitionNumber(definition), reason);
    }

    private Said last() {
        return said.getLast();
    }

    private void learn(long upTo, String name, long number, VipDefinition definition) {
        TreeMap<String, Defined> known = new TreeMap<>();
        known.put(name, new Defined(new DefinitionNumber(number), definition));
        run(() -> reporter.learn(known, upTo));
    }

    private void run(Runnable work) {
        bench.run(work);
    }

    private void pass(Duration span) {
        bench.advance(span);
    }
}
