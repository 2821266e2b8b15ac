package dev.quorumvip.agent.linux.nftables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchIOException;

import dev.quorumvip.agent.model.ClockSlew;
import dev.quorumvip.agent.model.SettableClock;
import dev.quorumvip.agent.model.finding.FenceFault;
import dev.quorumvip.agent.serving.address.AddressFamily;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests when a gate is open, however the process is delayed. {@link NftFenceKernelTest} tests the rules in a real
 * kernel.
 */
class NftFenceTest {
    private static final InetAddress WEB = ip("192.0.2.10");
    private static final InetAddress DB = ip("192.0.2.11");
    private static final InetAddress WEB6 = ip("2001:db8::10");
    private static final Duration LEASE = Duration.ofMillis(500);
    private static final Duration PERMIT = Duration.ofMillis(CommandChain.PERMITS.getFirst());

    /** No step is longer than the lease without this margin for NTP. */
    private static final Duration SLEW = LEASE.minusNanos(ClockSlew.within(LEASE.toNanos()));

    private final SettableClock clock = new SettableClock();
    private Runnable pauseBefore = () -> {};
    private Runnable pauseAfter = () -> {};
    private final SimulatedNft kernel = new SimulatedNft(clock, () -> pauseBefore.run(), () -> pauseAfter.run());
    private final NftFence fence = kernel.fence(LEASE, clock);

    @Test
    void aGuardedAddressIsClosedUntilItIsGrantedUnderALease() throws Exception {
        assertThat(kernel.passes(WEB)).as("not ours to close").isTrue();
        fence.guard(List.of(WEB));
        assertThat(kernel.passes(WEB)).isFalse();
        assertThat(kernel.passes(DB)).isTrue();
        assertThat(fence.begin(in(LEASE))).isTrue();
        assertThat(kernel.passes(WEB)).isFalse();
        assertThat(fence.grant(List.of(WEB))).isTrue();
        assertThat(kernel.passes(WEB)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.10", "2001:db8::10"})
    void theKernelClosesAGateBeforeTheDeadline(String address) throws Exception {
        InetAddress ip = ip(address);
        open(LEASE, ip);
        clock.advance(LEASE.minus(SLEW).minus(PERMIT).minusMillis(10));
        assertThat(kernel.passes(ip)).isTrue();
        clock.advance(SLEW.plus(PERMIT).plusMillis(10));
        assertThat(kernel.passes(ip)).isFalse();
    }

    @Test
    void theKernelClosesAGateInTimeEvenIfNtpSlowsItsClock() throws Exception {
        SimulatedNft slow = new SimulatedNft(() -> clock.nanos() / 10 * 9, () -> {}, () -> {});
        NftFence its = slow.fence(LEASE, () -> clock.nanos());
        its.guard(List.of(WEB));
        assertThat(its.begin(in(LEASE))).isTrue();
        its.grant(List.of(WEB));
        clock.advance(LEASE.minusMillis(50));
        assertThat(slow.passes(WEB)).isTrue();
        clock.advance(Duration.ofMillis(50));
        assertThat(slow.passes(WEB)).isFalse();
    }

    @Test
    void anExtensionKeepsAllGrantedGatesOpen() throws Exception {
        fence.guard(List.of(WEB, WEB6, DB));
        fence.begin(in(LEASE));
        fence.grant(List.of(WEB, WEB6));
        clock.advance(LEASE.dividedBy(2));
        assertThat(fence.extend(in(LEASE))).isTrue();
        clock.advance(LEASE.dividedBy(2));
        assertThat(kernel.passes(WEB)).isTrue();
        assertThat(kernel.passes(WEB6)).isTrue();
        assertThat(kernel.passes(DB)).as("an extension grants nothing").isFalse();
    }

    @Test
    void anExtensionDoesNotBeginALease() throws Exception {
        assertThat(fence.extend(in(LEASE))).as("no lease was begun").isFalse();
        open(LEASE, WEB);
        clock.advance(LEASE);
        assertThat(fence.extend(in(LEASE))).isFalse();
        assertThat(kernel.passes(WEB)).isFalse();
    }

    @Test
    void aGateOfThePreviousLeaseStaysClosedUnderTheNext() throws Exception {
        open(LEASE, WEB, WEB6);
        clock.advance(LEASE);
        assertThat(fence.begin(in(LEASE))).isTrue();
        assertThat(kernel.passes(WEB)).isFalse();
        assertThat(kernel.passes(WEB6)).isFalse();
        assertThat(fence.grant(List.of(WEB))).isTrue();
        assertThat(kernel.passes(WEB)).isTrue();
        assertThat(kernel.passes(WEB6)).isFalse();
    }

    @Test
    void aGateOfThePreviousLeaseStaysClosedEvenIfThatLeaseIsStillValid() throws Exception {
        open(LEASE, WEB);
        assertThat(fence.begin(in(LEASE))).isTrue();
        assertThat(kernel.passes(WEB)).isFalse();
    }

    /** The process decides under a lease, is paused until the lease has expired, and resumes. */
    @Test
    void aLateGrantNeverOpensAGate() throws Exception {
        open(LEASE, DB);
        fence.guard(List.of(WEB));
        clock.advance(LEASE);
        fence.grant(List.of(WEB));
        assertThat(kernel.isGranted(WEB)).isTrue();
        assertThat(kernel.passes(WEB)).isFalse();
        assertThat(fence.extend(in(LEASE))).isFalse();
        open(LEASE, DB);
        assertThat(kernel.passes(WEB)).isFalse();
    }

    @Test
    void doesNotBeginALeaseTooLate() throws Exception {
        fence.guard(List.of(WEB));
        assertThat(fence.begin(clock.nanos())).isFalse();
        assertThat(fence.begin(in(PERMIT))).isFalse();
        assertThat(kernel.leaseRuns()).isFalse();
    }

    /** Some kernels treat a timeout of less than one tick as no timeout, so the gate would never close. */
    @ParameterizedTest
    @ValueSource(ints = {100, 200, 500, 2_000, 30_000})
    void hasAStepNearEachTimeoutButNoneOfLessThanATick(int lease) {
        NavigableSet<Integer> steps =
                CommandChain.forLease(Duration.ofMillis(lease)).steps();
        assertThat(steps).hasSizeLessThan(25).allMatch(step -> step >= FenceTable.TICK.toMillis());
        for (int wanted = steps.first(); wanted < ClockSlew.within(lease) - PERMIT.toMillis(); wanted++) {
            assertThat(steps.floor(wanted)).isGreaterThanOrEqualTo(wanted - lease / 16 - 1);
        }
    }

    @Test
    void allowsMoreTimeOnABusyMachine() throws Exception {
        open(LEASE, WEB);
        pauseBefore = () -> clock.advance(PERMIT);
        assertThat(fence.extend(in(LEASE))).isTrue();
        assertThat(fence.extend(in(LEASE))).isTrue();
        assertThat(kernel.passes(WEB)).isTrue();
    }

    @Test
    void grantsNothingWithoutALease() throws Exception {
        fence.guard(List.of(WEB));
        assertThat(fence.grant(List.of(WEB))).isFalse();
        assertThat(kernel.isGranted(WEB)).isFalse();
    }

    @Test
    void closesAGateImmediatelyAndReleasesIt() throws Exception {
        open(LEASE, WEB, WEB6, DB);
        fence.shut(List.of(WEB, WEB6));
        assertThat(kernel.passes(WEB)).isFalse();
        assertThat(kernel.passes(WEB6)).isFalse();
        assertThat(kernel.passes(DB)).isTrue();
        fence.shut(List.of(WEB, DB));
        assertThat(kernel.passes(DB)).isFalse();
        fence.remove(List.of(WEB, DB));
        assertThat(kernel.isGuarded(WEB)).isFalse();
        assertThat(kernel.isGuarded(WEB6)).isTrue();
        fence.remove(List.of(WEB, WEB6));
        assertThat(kernel.isGuarded(WEB6)).isFalse();
        assertThat(kernel.isGranted(WEB6)).isFalse();
    }

    @Test
    void guardingAgainClosesNoGate() throws Exception {
        open(LEASE, WEB);
        fence.guard(List.of(WEB, DB));
        assertThat(kernel.passes(WEB)).isTrue();
        assertThat(kernel.passes(DB)).isFalse();
    }

    @Test
    void recreatesADeletedTable() throws Exception {
        open(LEASE, WEB);
        fence.guard(List.of(DB));
        kernel.flushRuleset();
        assertThat(fence.extend(in(LEASE))).isFalse();
        assertThat(fence.isArmed()).isFalse();
        assertThat(fence.guard(List.of(WEB6))).isFalse();
        assertThat(fence.begin(in(LEASE))).isFalse();
        restore();
        assertThat(kernel.passes(WEB))
                .as("closed, as nobody knows how long it was open")
                .isFalse();
        assertThat(kernel.isGuarded(DB)).isTrue();
        assertThat(fence.begin(in(LEASE))).isTrue();
        assertThat(fence.grant(List.of(WEB))).isTrue();
        assertThat(kernel.passes(WEB)).isTrue();
        kernel.flushRuleset();
        assertThat(fence.guard(List.of(WEB6))).isFalse();
        restore();
        assertThat(kernel.isGuarded(WEB)).isTrue();
        assertThat(kernel.isGuarded(WEB6)).isTrue();
        assertThat(fence.grant(List.of(WEB6))).as("no lease runs there").isFalse();
        assertThat(kernel.passes(WEB6)).isFalse();
    }

    @Test
    void aLeaseContinuesInTablesThatWereRestoredBeforeAnyCallFailed() throws Exception {
        open(LEASE, WEB, DB);
        fence.shut(List.of(DB));
        kernel.flushRuleset();
        clock.advance(LEASE.dividedBy(2));
        restore();
        assertThat(kernel.passes(WEB)).isTrue();
        assertThat(kernel.passes(DB)).isFalse();
        clock.advance(LEASE.dividedBy(2));
        assertThat(kernel.passes(WEB)).as("the deadline is the same").isFalse();

        kernel.flushRuleset();
        restore();
        assertThat(kernel.passes(WEB)).as("restored after the deadline").isFalse();
        assertThat(fence.extend(in(LEASE))).isFalse();
    }

    /** Otherwise the saved gates would apply, and VIPs that were acquired later would have none. */
    @Test
    void recreatesATableThatWasReplacedByASavedCopy() throws Exception {
        open(LEASE, WEB);
        Runnable load = kernel.save();
        assertThat(fence.extend(in(LEASE))).isTrue();
        fence.guard(List.of(DB));
        load.run();
        assertThat(kernel.isGuarded(DB)).isFalse();
        assertThat(fence.extend(in(LEASE))).isFalse();
        restore();
        assertThat(kernel.isGuarded(DB)).isTrue();
        assertThat(kernel.passes(WEB)).isFalse();
        assertThat(fence.begin(in(LEASE))).isTrue();
        assertThat(fence.grant(List.of(WEB))).isTrue();
        assertThat(kernel.passes(WEB)).isTrue();
    }

    @Test
    void grantsNothingInATableThatIsGone() throws Exception {
        open(LEASE, WEB);
        kernel.flushRuleset();
        assertThat(fence.grant(List.of(DB))).isFalse();
        fence.shut(List.of(WEB));
        fence.remove(List.of(WEB));
        assertThat(kernel.hasTable()).isFalse();
        restore();
        assertThat(fence.begin(in(LEASE))).isTrue();
        assertThat(kernel.isGuarded(WEB)).as("it was let go meanwhile").isFalse();
    }

    @Test
    void cleansUpEverythingExceptGuardedAddresses() throws Exception {
        fence.guard(List.of(WEB));
        fence.close();
        assertThat(kernel.hasTable()).isTrue();
        fence.remove(List.of(WEB));
        kernel.unlocked(Executors.callable(fence::close));
        assertThat(kernel.hasTable()).isFalse();
    }

    /** This happens long after the kernel has removed the address. */
    @Test
    void aGateWithoutAnAgentEventuallyOpens() throws Exception {
        open(LEASE, WEB);
        clock.advance(FenceTable.WITHOUT_AGENT.minusSeconds(1));
        assertThat(kernel.passes(WEB)).isFalse();
        clock.advance(Duration.ofSeconds(1));
        assertThat(kernel.passes(WEB)).isTrue();
        fence.guard(List.of(DB));
        assertThat(kernel.passes(WEB)).as("each command is a sign of life").isFalse();
    }

    @Test
    void extensionsCountAsHeartbeats() throws Exception {
        open(LEASE, WEB);
        Duration step = LEASE.dividedBy(2);
        for (long left = 2 * FenceTable.WITHOUT_AGENT.dividedBy(step); left > 0; left--) {
            clock.advance(step);
            assertThat(fence.extend(in(LEASE))).isTrue();
        }
        clock.advance(FenceTable.WITHOUT_AGENT.minusSeconds(3));
        assertThat(kernel.passes(WEB)).isFalse();
    }

    @Test
    void replacesTheTableOfAnEarlierRun() throws Exception {
        open(LEASE, WEB);
        NftFence next = kernel.fence(LEASE, clock);
        assertThat(kernel.isGuarded(WEB)).isFalse();
        next.guard(List.of(WEB));
        assertThat(next.grant(List.of(WEB))).isFalse();
        assertThat(kernel.passes(WEB)).isFalse();
    }

    @Test
    void retriesAfterAShortPause() throws Exception {
        open(LEASE, WEB);
        clock.advance(LEASE.dividedBy(5));
        long deadline = in(LEASE);
        Duration[] pauses = {Duration.ZERO, Duration.ofMillis(30)};
        int[] calls = {0};
        pauseBefore = () -> clock.advance(calls[0] < pauses.length ? pauses[calls[0]++] : Duration.ZERO);
        assertThat(fence.extend(deadline)).isTrue();
        clock.advance(Duration.ofNanos(deadline - clock.nanos()).minus(SLEW).minusMillis(30));
        assertThat(kernel.passes(WEB)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10, 200, 1000, 2500})
    void anExtensionCostsTheSameForOneAddressAndForMany(int many) throws Exception {
        InetAddress[] ips = IntStream.range(0, many)
                .mapToObj(i -> ip("10.0." + i / 250 + "." + i % 250))
                .toArray(InetAddress[]::new);
        open(LEASE, ips);
        assertThat(kernel.passes(ips[many - 1])).isTrue();
        int before = kernel.commands();
        assertThat(fence.extend(in(LEASE))).isTrue();
        assertThat(kernel.commands() - before)
                .as("a permit and its use, for ARP and IPv4")
                .isEqualTo(4);
    }

    /**
     * The process may be paused for any time before and after each command, or killed after it. With an even seed, the
     * kernel delays and reorders commands. The process may release one address and keep the others.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void noGateIsEverOpenPastTheDeadlineOfTheLeaseItWasGrantedUnder(long seed) throws Exception {
        Random random = new Random(seed);
        final class Ended extends RuntimeException {
            private static final long serialVersionUID = 1L;
        }
        Runnable stoppedOrKilled = () -> {
            clock.advance(pause(random));
            if (random.nextInt(200) == 0) {
                throw new Ended();
            }
        };
        int everOpen = 0;
        for (int life = 0; life < 2_000; life++) {
            long latest = Long.MIN_VALUE;
            long latestForDb = clock.nanos();
            boolean holdsDb = random.nextBoolean();
            try {
                pauseBefore = () -> {};
                pauseAfter = pauseBefore;
                kernel.delayCommands(() -> false, pauseBefore);
                NftFence fence = kernel.fence(LEASE, clock);
                fence.guard(List.of(WEB, DB));
                pauseBefore = stoppedOrKilled;
                pauseAfter = stoppedOrKilled;
                kernel.delayCommands(() -> seed % 2 == 0 && random.nextBoolean(), stoppedOrKilled);
                for (int round = 0; round < 10; round++) {
                    long deadline = in(LEASE);
                    latest = deadline;
                    latestForDb = holdsDb ? deadline : latestForDb;
                    if (!fence.extend(deadline) && fence.begin(deadline)) {
                        fence.grant(holdsDb ? List.of(WEB, DB) : List.of(WEB));
                    }
                    everOpen += kernel.passes(WEB) ? 1 : 0;
                    if (holdsDb && random.nextInt(5) == 0) {
                        // The fence is not notified, as when a lease has expired and the VIP is not assigned under the
                        // next one.
                        holdsDb = false;
                        clock.advance(LEASE);
                    }
                    if (!holdsDb && clock.nanos() - latestForDb >= 0) {
                        assertThat(kernel.passes(DB))
                                .as("seed %d, life %d, round %d", seed, life, round)
                                .isFalse();
                    }
                    clock.advance(Duration.ofMillis(random.nextInt(200)));
                }
            } catch (Ended e) {
                // The process was killed during an operation.
            }
            if (latest != Long.MIN_VALUE && kernel.isGuarded(WEB)) {
                clock.advance(Duration.ofNanos(Math.max(0, latest - clock.nanos())));
                kernel.delayCommands(() -> false, () -> {});
                kernel.work();
                assertThat(kernel.passes(WEB))
                        .as("seed %d, life %d", seed, life)
                        .isFalse();
            }
        }
        assertThat(everOpen).as("else this proves nothing").isGreaterThan(1_000);
    }

    @Test
    void noDelayedCommandUndoesALaterOne() throws Exception {
        open(LEASE, DB);
        Random random = new Random(1);
        kernel.delayCommands(() -> random.nextInt(8) > 0, () -> clock.advance(Duration.ofMillis(5)));
        int opened = 0;
        for (int round = 0; round < 2_000; round++) {
            boolean guarded = fence.guard(List.of(WEB));
            opened += guarded && fence.begin(in(LEASE)) && fence.grant(List.of(WEB)) ? 1 : 0;
            boolean shut = catchIOException(() -> fence.shut(List.of(WEB))) == null;
            IntStream.range(0, 20).forEach(turn -> kernel.work());
            assertThat(guarded && !kernel.isGuarded(WEB)).isFalse();
            assertThat(shut && kernel.isGranted(WEB)).isFalse();
            var unused = catchIOException(() -> fence.remove(List.of(WEB)));
        }
        assertThat(opened).as("else this proves nothing").isGreaterThan(500);
    }

    /** The former lease ends so near the new deadline that it looks like the effect of the command. */
    @Test
    void aDelayedCommandDoesNotReviveALeaseThatWasBegunOverARunningOne() throws Exception {
        Duration shortest = Duration.ofMillis(40);
        open(shortest, DB);
        clock.advance(Duration.ofMillis(8));
        kernel.holdBack(command -> command.verb().set().equals(FenceTable.LEASE));
        open(shortest, WEB);
        assertThat(kernel.passes(WEB)).isTrue();
        clock.advance(Duration.ofMillis(8));
        assertThat(kernel.passes(WEB)).as("the former lease has expired").isFalse();

        kernel.holdBack(command -> false);
        kernel.work();

        assertThat(kernel.passes(WEB)).as("after the delayed command").isFalse();
    }

    @Test
    void letsTheLeaseExpireIfAGateCannotBeShut() throws Exception {
        open(LEASE, WEB, DB);
        kernel.delayCommands(() -> true, () -> {});
        assertThatIOException().isThrownBy(() -> fence.shut(List.of(WEB)));
        kernel.delayCommands(() -> false, () -> {});
        assertThat(fence.extend(in(LEASE))).isFalse();
        open(LEASE, DB);
        assertThat(kernel.passes(WEB)).isFalse();
    }

    @Test
    void aFamilyThatFailsLosesOnlyItsOwnLease() throws Exception {
        open(LEASE, WEB, WEB6);
        kernel.dropCommands(AddressFamily.IPV4, FenceFault.LOOPBACK_WITHOUT_ARP);
        clock.advance(LEASE.dividedBy(2));
        assertThat(fence.extend(in(LEASE))).isTrue();
        assertThatIOException().isThrownBy(() -> fence.shut(List.of(WEB)));
        clock.advance(LEASE.dividedBy(2));
        assertThat(fence.extend(in(LEASE))).isTrue();
        assertThat(kernel.passes(WEB)).isFalse();
        assertThat(kernel.passes(WEB6)).isTrue();

        assertThatIOException().isThrownBy(() -> fence.remove(List.of(WEB)));
        kernel.repair();
        assertThat(fence.rehearse(AddressFamily.IPV4, in(LEASE))).isTrue();
        assertThat(kernel.isGranted(WEB) || kernel.isGuarded(WEB)).isFalse();
    }

    /** Otherwise a failure that ends before the holder looks would leave a bound address behind a closed gate. */
    @Test
    void reportsALapsedGateThatWasNotShut() throws Exception {
        open(LEASE, WEB, WEB6);
        kernel.dropCommands(AddressFamily.IPV6, FenceFault.IPV6_DISABLED);
        assertThat(fence.extend(in(LEASE))).isTrue();
        kernel.repair();
        fence.recover();
        assertThat(fence.failure(AddressFamily.IPV6)).isEmpty();
        assertThat(fence.extend(in(LEASE))).isFalse();
    }

    @Test
    void noLeaseOpensTheOldGrantsOfAFamilyThatHadFailed() throws Exception {
        InetAddress other = ip("2001:db8::11");
        open(LEASE, WEB6);
        fence.guard(List.of(other));
        kernel.dropCommands(AddressFamily.IPV6, FenceFault.IPV6_DISABLED);
        clock.advance(LEASE);
        open(LEASE, WEB);
        kernel.repair();

        assertThat(fence.grant(List.of(other))).isFalse();
        assertThat(kernel.passes(WEB6)).isFalse();
        open(LEASE, other);
        assertThat(kernel.passes(WEB6)).isFalse();
    }

    /** Families fail and recover at any command, between rehearsals, while the caller takes and drops addresses. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void noFailureOrRehearsalOpensAGatePastItsDeadline(long seed) throws Exception {
        Random random = new Random(seed);
        List<InetAddress> all = List.of(WEB, DB, WEB6, ip("2001:db8::11"));
        fence.guard(all);
        kernel.delayCommands(() -> false, () -> clock.advance(Duration.ofMillis(1)));
        pauseBefore = () -> {
            clock.advance(pause(random));
            switch (random.nextInt(60)) {
                case 0 -> kernel.dropCommands(AddressFamily.IPV4, FenceFault.LOOPBACK_WITHOUT_ARP);
                case 1 -> kernel.dropCommands(AddressFamily.IPV4, FenceFault.FILTERED);
                case 2 -> kernel.dropCommands(AddressFamily.IPV6, FenceFault.IPV6_DISABLED);
                case 3, 4, 5, 6, 7, 8 -> kernel.repair();
                case 9 -> kernel.disableArpOnLoopback();
                default -> {}
            }
        };
        Set<InetAddress> held = new HashSet<>();
        Map<InetAddress, Long> allowedUntil = new HashMap<>();
        int open = 0;
        for (int round = 0; round < 3_000; round++) {
            long deadline = in(LEASE);
            InetAddress ip = all.get(random.nextInt(all.size()));
            held.forEach(each -> allowedUntil.put(each, deadline));
            switch (random.nextInt(5)) {
                case 0 -> {
                    var unused = fence.rehearse(AddressFamily.of(ip), deadline);
                }
                case 1 -> {
                    var unused = catchIOException(() -> fence.shut(List.of(ip)));
                    held.remove(ip);
                }
                case 2 -> fence.recover();
                default -> {
                    if (!fence.extend(deadline)) {
                        held.clear();
                        var unused = fence.begin(deadline);
                    }
                    held.add(ip);
                    allowedUntil.put(ip, deadline);
                    var unused = fence.grant(List.of(ip));
                }
            }
            clock.advance(Duration.ofMillis(random.nextInt(100)));
            for (InetAddress each : all.stream().filter(kernel::passes).toList()) {
                open++;
                assertThat(allowedUntil.getOrDefault(each, clock.nanos()) - clock.nanos())
                        .as("%s in round %d", each, round)
                        .isPositive();
            }
        }
        assertThat(open).as("else this proves nothing").isGreaterThan(300);
    }

    @Test
    void extendsTheIpv6LeaseByAnotherRouteIfTheLoopbackInterfaceLosesIpv6() throws Exception {
        open(LEASE, WEB6);
        kernel.disableIpv6OnLoopback();
        clock.advance(LEASE.dividedBy(2));
        assertThat(fence.extend(in(LEASE))).isTrue();
        clock.advance(LEASE.dividedBy(2));
        assertThat(kernel.passes(WEB6)).isTrue();
    }

    @Test
    void aRehearsalNeitherOpensNorClosesAnotherGate() throws Exception {
        open(LEASE, WEB);
        fence.guard(List.of(WEB6));
        for (AddressFamily family : AddressFamily.values()) {
            assertThat(fence.rehearse(family, in(LEASE))).isTrue();
            assertThat(kernel.isGuarded(family.unused()) || kernel.isGranted(family.unused()))
                    .isFalse();
        }
        assertThat(kernel.passes(WEB)).isTrue();
        assertThat(kernel.passes(WEB6)).isFalse();
        int before = kernel.commands();
        assertThat(fence.extend(in(LEASE))).isTrue();
        assertThat(kernel.commands() - before).as("none for IPv6").isEqualTo(4);

        clock.advance(LEASE);
        assertThat(fence.rehearse(AddressFamily.IPV4, in(LEASE))).isTrue();
        assertThat(kernel.passes(WEB)).as("a grant of an expired lease").isFalse();
    }

    @Test
    void aRehearsalSetsTheLeaseOnAStandby() throws Exception {
        assertThat(fence.rehearse(AddressFamily.IPV4, in(LEASE))).isTrue();
        assertThat(kernel.leaseRuns()).isTrue();
        clock.advance(LEASE);
        kernel.holdBack(command -> command.verb().set().equals(FenceTable.LEASE));
        kernel.delayCommands(() -> false, () -> clock.advance(Duration.ofMillis(1)));
        assertThat(fence.rehearse(AddressFamily.IPV4, in(LEASE))).isFalse();
    }

    /** As the fence's own thread does, once it gets the lock. */
    private void restore() {
        kernel.restore(fence);
    }

    private void open(Duration lease, InetAddress... ips) throws Exception {
        fence.guard(List.of(ips));
        assertThat(fence.begin(in(lease))).isTrue();
        assertThat(fence.grant(List.of(ips))).isTrue();
    }

    private static Duration pause(Random random) {
        return switch (random.nextInt(30)) {
            case 0 -> Duration.ofMillis(random.nextInt(700));
            case 1 -> Duration.ofMillis(random.nextInt(40));
            default -> Duration.ofNanos(random.nextInt(200_000));
        };
    }

    private long in(Duration span) {
        return clock.nanos() + span.toNanos();
    }

    private static InetAddress ip(String text) {
        return InetAddress.ofLiteral(text);
    }

    @Test
    void startupPausesAreNotMistakenForAKernelThatIgnoresCommands() {
        int[] pauses = {5};
        pauseAfter = () -> clock.advance(pauses[0]-- > 0 ? LEASE : Duration.ZERO);
        assertThat(kernel.fence(LEASE, clock).isArmed()).isTrue();
        assertThat(pauses[0]).isNegative();
    }
}
