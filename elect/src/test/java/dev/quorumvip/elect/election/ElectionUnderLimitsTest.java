package dev.quorumvip.elect.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.elect.consul.ConsulException;
import dev.quorumvip.elect.consul.ConsulTrouble;
import dev.quorumvip.elect.consul.KeyState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Consul refuses most of a leader's requests because of its limits, for five minutes of virtual time. */
class ElectionUnderLimitsTest {
    private static final String SESSION = "s-1";
    private static final long MILLI = 1_000_000;
    private static final int SEEDS = 3;
    private static final Duration TTL = Duration.ofSeconds(10);
    private static final Duration LOCK_DELAY = Duration.ofSeconds(1);

    /** See {@code HoldTiming}. */
    private static final Duration LEASE = Duration.ofMillis(900);

    /** What a Consul agent does with a request that its servers refuse. */
    private enum Agent {
        /** It answers with HTTP 429. */
        TELLS,
        /**
         * It repeats the request for up to seven seconds, with waits that double, and does not answer in the meantime:
         * {@code canRetry} and {@code getWaitTime} in Consul's {@code agent/consul/rpc.go}, since 1.15.
         */
        KEEPS
    }

    /**
     * @param ofReads Consul answers one of so many reads at random, or none if it is 0
     * @param ofWrites the same for writes
     * @param travel the round trip in milliseconds; 25 on a busy machine
     */
    @ParameterizedTest
    @CsvSource({
        "false, TELLS, 4, 4, 3",
        "false, TELLS, 0, 3, 3",
        "false, KEEPS, 4, 4, 3",
        "true, TELLS, 4, 4, 3",
        "true, TELLS, 4, 4, 25",
        "true, TELLS, 0, 2, 3",
        "true, KEEPS, 4, 4, 3",
        "true, KEEPS, 4, 4, 25"
    })
    void keepsLeadingWhileTheSessionExists(boolean holds, Agent agent, int ofReads, int ofWrites, int travel) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            FiveMinutes run = new FiveMinutes(holds, agent, ofReads, ofWrites, travel * MILLI, seed);
            run.pass();
            String which = "seed " + seed;
            assertThat(run.refused).as(which).isGreaterThan(500);
            assertThat(run.said(ElectionAction.Lead.class)).as(which).isEqualTo(1);
            assertThat(run.said(ElectionAction.Resign.class)).as(which).isZero();
            assertThat(run.said(ElectionAction.TellTrouble.class))
                    .as("told once a minute, " + which)
                    .isBetween(4L, 6L);
            assertThat(run.asked).as("this program's requests, " + which).isLessThan(300 * 30);
            assertThat(run.machine.takesPart()).as(which).isTrue();
        }
    }

    private record Due(long at, ElectionEvent event) {}

    private static final class FiveMinutes {
        private final PriorityQueue<Due> due = new PriorityQueue<>(Comparator.comparingLong(Due::at));
        private final List<ElectionAction> said = new ArrayList<>();
        private final Agent agent;
        private final int ofReads;
        private final int ofWrites;
        private final long travel;
        private final Random random;
        private final ElectionRules rules;
        private final ElectionMachine machine;
        private final ConsulException limited = new ConsulException(
                ConsulTrouble.LIMITED, "rate limit exceeded, try again later or against a different server");
        private long now;
        private long wakeAt;
        private long renewedAt;
        private boolean limits;
        private boolean seen;
        private int asked;
        private int refused;

        FiveMinutes(boolean holds, Agent agent, int ofReads, int ofWrites, long travel, int seed) {
            this.agent = agent;
            this.ofReads = ofReads;
            this.ofWrites = ofWrites;
            this.travel = travel;
            this.random = new Random(seed);
            this.rules = holds
                    ? ElectionRules.holdingVip("me", TTL, LEASE, LEASE.dividedBy(2), LOCK_DELAY)
                    : ElectionRules.keyOnly("me", TTL);
            this.machine = new ElectionMachine(rules, random, now);
        }

        void pass() {
            while (now < Duration.ofMinutes(5).toNanos()) {
                boolean wakes = due.isEmpty() || wakeAt < due.element().at();
                Due next = wakes ? new Due(wakeAt, new ElectionEvent.Tick()) : due.remove();
                now = Math.max(now, next.at());
                wakeAt = Long.MAX_VALUE;
                machine.step(next.event(), now).forEach(this::answer);
                limits = limits || said(ElectionAction.Lead.class) > 0;
                assertThat(now - renewedAt)
                        .as("the session lives")
                        .isLessThan(TTL.multipliedBy(2).toNanos());
            }
        }

        long said(Class<? extends ElectionAction> kind) {
            return said.stream().filter(kind::isInstance).count();
        }

        private void answer(ElectionAction action) {
            said.add(action);
            long sentAt = now;
            KeyState mine = KeyState.lockedBy(SESSION, "me");
            // The time-outs of ConsulRequests
            long patience = Math.min(rules.lease().toNanos() / 2, 1_500 * MILLI);
            long longPatience = 2_500 * MILLI;
            switch (action) {
                case ElectionAction.Open open -> due.add(new Due(now, new ElectionEvent.Opened(SESSION, sentAt)));
                case ElectionAction.WakeAt(long at) -> wakeAt = at;
                case ElectionAction.Acquire acquire ->
                    ask(
                            ofWrites,
                            7,
                            longPatience,
                            new ElectionEvent.AcquireAnswered(SESSION, sentAt, true),
                            new ElectionEvent.AcquireFailed(SESSION, limited));
                case ElectionAction.Rewrite rewrite ->
                    ask(
                            ofWrites,
                            1,
                            patience,
                            new ElectionEvent.Rewritten(SESSION, sentAt),
                            new ElectionEvent.ProofFailed(SESSION, limited));
                case ElectionAction.Prove prove ->
                    ask(
                            ofReads,
                            1,
                            patience,
                            new ElectionEvent.Proven(SESSION, sentAt, mine),
                            new ElectionEvent.ProofFailed(SESSION, limited));
                case ElectionAction.Renew renew ->
                    ask(
                                    ofWrites,
                                    7,
                                    longPatience,
                                    new ElectionEvent.Renewed(SESSION, sentAt),
                                    new ElectionEvent.RenewFailed(SESSION, limited))
                            .ifPresent(at -> renewedAt = at);
                case ElectionAction.Watch(String session, long index) -> {
                    if (!seen) {
                        seen = true;
                        due.add(new Due(
                                now, new ElectionEvent.Watched(SESSION, sentAt, new KeyState(1, Optional.empty()))));
                    } else {
                        // A watch without a change returns ten seconds after the servers have accepted it.
                        OptionalLong passed = passes(ofReads, 7);
                        due.add(
                                passed.isPresent()
                                        ? new Due(
                                                passed.getAsLong() + 10_000 * MILLI,
                                                new ElectionEvent.Watched(SESSION, sentAt, mine))
                                        : new Due(now + longPatience, new ElectionEvent.WatchFailed(SESSION, limited)));
                    }
                }
                default -> {}
            }
        }

        /** When Consul has done what was requested, even if the answer comes too late. Empty if it refused. */
        private OptionalLong ask(int of, int attempts, long patience, ElectionEvent done, ElectionEvent notDone) {
            OptionalLong passed = passes(of, attempts);
            if (passed.isPresent() && passed.getAsLong() + travel / 2 - now <= patience) {
                due.add(new Due(passed.getAsLong() + travel / 2, done));
            } else {
                due.add(new Due(now + (agent == Agent.TELLS && attempts == 1 ? travel : patience), notDone));
            }
            return passed;
        }

        /** When one of the attempts is accepted. The client repeats them, or the agent does. */
        private OptionalLong passes(int of, int attempts) {
            long at = now + travel / 2;
            long before = 0;
            long longest = agent == Agent.TELLS ? 50 * MILLI : 437 * MILLI;
            for (int attempt = 1; attempt <= (agent == Agent.TELLS ? attempts : 5); attempt++) {
                asked += agent == Agent.TELLS || attempt == 1 ? 1 : 0;
                if (!limits || (of > 0 && random.nextInt(of) == 0)) {
                    return OptionalLong.of(at);
                }
                refused++;
                if (agent == Agent.TELLS) {
                    at += travel + longest;
                    longest = Math.min(2 * longest, 400 * MILLI);
                } else {
                    before += random.nextLong(longest - before);
                    at += before;
                    longest *= 2;
                }
            }
            return OptionalLong.empty();
        }
    }
}
