package dev.quorumvip.agent.serving.provider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.ProgramRunner.Ended;
import dev.quorumvip.agent.status.catalogue.Catalogue;
import dev.quorumvip.agent.testkit.LoopBench;
import dev.quorumvip.api.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ProviderAdvertiserTest implements Advertiser.Listener {
    private static final Provider PROVIDER =
            new Provider(List.of("/p"), Duration.ofSeconds(30), Duration.ofSeconds(5), Duration.ofSeconds(3));
    private static final HeldVip WEB = vip("web", "192.0.2.5");
    private static final String ATTACH = "attach 7 192.0.2.5";
    private static final String CHECK = "check 7 192.0.2.5";
    private static final String DETACH = "detach 7 192.0.2.5";

    private record Call(String arguments, CompletableFuture<Ended> result) {}

    private final LoopBench bench = new LoopBench();
    private final FindingBoard findings = new FindingBoard();
    private final List<Call> calls = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private final ProviderAdvertiser advertiser =
            new ProviderAdvertiser(PROVIDER, this::start, bench.loop, findings, this);
    private volatile boolean leased = true;

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void confirmsOnlyOnceACheckHasPassed() {
        advertise(WEB);
        answer(ATTACH, 0);
        assertThat(advertiser.confirmed(WEB)).isFalse();
        answer(CHECK, 1);
        answerAfter(250, ATTACH, 0);
        assertThat(told).isEmpty();
        answer(CHECK, 0);
        assertThat(advertiser.confirmed(WEB)).isTrue();
        assertThat(told).containsExactly("advertised", "changed");
        assertThat(findings.all()).isEmpty();
    }

    @Test
    void backsOffAndThenGivesUp() {
        advertise(WEB);
        answer(ATTACH, 1);
        answer(CHECK, 1);
        for (int pause : new int[] {250, 500, 1_000}) {
            answerAfter(pause, ATTACH, 2);
            answer(CHECK, 1);
        }
        assertThat(told).isEmpty();
        assertThat(findings.all())
                .map(Catalogue::describe)
                .extracting(Finding::code)
                .containsExactly("PROVIDER_NOT_ATTACHED");
        answerAfter(2_000, ATTACH, 2);
        assertThat(told).containsExactly("failed");
    }

    @Test
    void waitsLongerEachTimeThatTheAddressIsTakenAway() {
        attach();
        answerAfter(1_000, CHECK, 1);
        answer(ATTACH, 0);
        answer(CHECK, 0);
        assertThat(findings.all()).isEmpty();
        for (int truce : new int[] {8_000, 16_000}) {
            answerAfter(1_000, CHECK, 1);
            answerAfter(truce, ATTACH, 0);
            answer(CHECK, 0);
            assertThat(findings.all())
                    .map(Catalogue::describe)
                    .extracting(Finding::code)
                    .containsExactly("PROVIDER_CONTESTED");
        }
        assertThat(told).doesNotContain("failed");

        for (int check = 0; check < 13; check++) {
            pass(5_000);
            answer(CHECK, 0);
        }
        assertThat(findings.all()).isEmpty();
    }

    @Test
    void aStandbyChecksOneVipInEachIntervalAndReportsLastingFailures() {
        VipDefinition a = VipDefinition.of(VipAddress.parse("192.0.2.5/32")).advertisedBy(Advertise.PROVIDER);
        VipDefinition b = VipDefinition.of(VipAddress.parse("192.0.2.6/32")).advertisedBy(Advertise.PROVIDER);
        bench.run(() -> advertiser.defined(List.of(a, b), Map.of("a", a, "b", b)));
        settle();
        answer("check 0 192.0.2.5", 1);
        answerAfter(5_000, "check 0 192.0.2.6", 2);
        assertThat(advertiser.inability(a)).isEmpty();
        answerAfter(2_000, "check 0 192.0.2.5", 127);
        assertThat(advertiser.inability(a)).contains(InabilityReason.PROVIDER_FAILING);
        answerAfter(5_000, "check 0 192.0.2.6", 1);
        assertThat(advertiser.inability(a)).isEmpty();
    }

    @Test
    void checksAtGrowingIntervalsAndCorrectsALateCall() {
        attach();
        for (int pause : new int[] {1_000, 2_000, 4_000, 5_000}) {
            answerAfter(pause, CHECK, 0);
        }
        answerAfter(5_000, CHECK, 1);
        assertThat(advertiser.confirmed(WEB)).isFalse();
        answer(ATTACH, 0);
        answer(CHECK, 0);
        answerAfter(1_000, CHECK, 0);
        assertThat(told).containsExactly("changed", "changed");
    }

    @Test
    void keepsAnAttachedVipWhileTheApiIsDown() {
        attach();
        for (int pause : new int[] {1_000, 2_000, 4_000}) {
            answerAfter(pause, CHECK, 2);
        }
        assertThat(advertiser.confirmed(WEB)).isTrue();
        assertThat(told).doesNotContain("failed");
        assertThat(findings.all())
                .map(Catalogue::describe)
                .extracting(Finding::code)
                .containsExactly("PROVIDER_CHECK_FAILING");
        bench.run(() -> advertiser.advertiseAgain(WEB));
        answer(CHECK, 0);
        assertThat(findings.all()).isEmpty();
    }

    @Test
    void doesNotAttachWithoutALease() {
        leased = false;
        advertise(WEB);
        bench.advance(Duration.ofSeconds(1));
        leased = true;
        answerAfter(250, ATTACH, 0);
    }

    @Test
    void killsARunningAttachAndReleasesAfterTheDetach() {
        advertise(WEB);
        Call attach = calls.removeFirst();
        withdraw();
        assertThat(attach.result()).isCancelled();
        assertThat(told).isEmpty();
        answer(DETACH, 2);
        assertThat(told).containsExactly("released");
        bench.advance(Duration.ofSeconds(2));
        assertThat(calls).isEmpty();
        assertThat(told).containsExactly("released");
    }

    @Test
    void releasesAlsoIfTheDetachHangs() {
        attach();
        withdraw();
        bench.advance(ProviderAdvertiser.DETACH_WAIT);
        assertThat(told).containsExactly("released");
        assertThat(calls).extracting(Call::arguments).containsExactly(DETACH);
    }

    @Test
    void staysAttachedThroughARename() {
        attach();
        advertise(vip("front", "192.0.2.5"));
        assertThat(advertiser.confirmed(WEB)).isTrue();
        answer(CHECK, 0);
        assertThat(told).containsExactly("advertised");
    }

    @Test
    void anAddedAddressThatFailsMovesNothingAndIsDetachedAlone() {
        attach();
        advertise(vip("web", "192.0.2.5", "192.0.2.6"));
        answer(ATTACH + " 192.0.2.6", 2);
        answer(CHECK + " 192.0.2.6", 1);
        for (int pause : new int[] {250, 500, 1_000, 2_000}) {
            answerAfter(pause, ATTACH + " 192.0.2.6", 2);
            answer(CHECK + " 192.0.2.6", 1);
        }
        assertThat(told).isEmpty();
        assertThat(advertiser.confirmed(WEB)).isFalse();

        advertise(WEB);
        assertThat(calls).extracting(Call::arguments).containsExactly("detach 7 192.0.2.6", ATTACH);
    }

    private void advertise(HeldVip vip) {
        bench.run(() ->
                advertiser.advertise(vip, () -> VipDefinition.DEFAULT_ANNOUNCEMENT, () -> told.add("advertised")));
        settle();
    }

    private void attach() {
        advertise(WEB);
        answer(ATTACH, 0);
        answer(CHECK, 0);
        told.clear();
    }

    private void withdraw() {
        bench.run(() -> {
            advertiser.withdraw(WEB);
            advertiser.afterWithdrawal(WEB.vip().grant(), () -> told.add("released"));
        });
    }

    private void answerAfter(int millis, String arguments, int status) {
        pass(millis - 1);
        assertThat(calls).as("calls before %d ms", millis).isEmpty();
        pass(1);
        answer(arguments, status);
    }

    private void pass(int millis) {
        bench.run(() -> bench.clock.advance(Duration.ofMillis(millis)));
        settle();
    }

    private void answer(String arguments, int status) {
        assertThat(calls).extracting(Call::arguments).containsExactly(arguments);
        Call call = calls.removeFirst();
        bench.run(() -> call.result().complete(new Ended(OptionalInt.of(status), "exit status " + status)));
        settle();
    }

    /** A result is delivered in one turn of the loop, and the timer that it sets runs in the next. */
    private void settle() {
        bench.run(() -> {});
    }

    private CompletableFuture<Ended> start(ProviderCall call) {
        calls.add(new Call(String.join(" ", call.command(List.of())), new CompletableFuture<>()));
        return calls.getLast().result();
    }

    private static HeldVip vip(String name, String... ips) {
        List<VipAddress> addresses =
                Stream.of(ips).map(ip -> VipAddress.parse(ip + "/32")).toList();
        AssignedVip assigned = new AssignedVip(
                name, new GrantNumber(7), addresses, new InterfaceChoice.NodeDefault(), false, Optional.empty());
        return new HeldVip(assigned, assigned.ips(), List.of(), 0, 0);
    }

    @Override
    public void changed() {
        told.add("changed");
    }

    @Override
    public void failed(AssignedVip vip) {
        told.add("failed");
    }

    @Override
    public boolean mayHold() {
        return leased;
    }
}
