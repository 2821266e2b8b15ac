package dev.quorumvip.elect.election;

import dev.quorumvip.elect.consul.ConsulException;
import dev.quorumvip.elect.consul.ConsulTrouble;
import dev.quorumvip.elect.consul.KeyState;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** This node's part in the election with one Consul session, from its creation until it is gone or given up. */
final class Candidacy {
    /** During the lock delay a server refuses an attempt without writing to its log, so frequent attempts cost little. */
    private static final Duration FIRST_ATTEMPT = Duration.ofMillis(50);

    private static final Duration LONGEST_ATTEMPT = Duration.ofMillis(100);

    /** The shortest time between two watches, in case Consul returns them immediately. */
    private static final Duration BETWEEN_WATCHES = Duration.ofMillis(20);

    private static final Duration BETWEEN_WARNINGS_OF_LIMITS = Duration.ofMinutes(1);

    /** How often a failing renewal is repeated within a TTL. */
    private static final int RENEWAL_ATTEMPTS = 20;

    private final String session;
    private final ElectionRules rules;
    private final List<ElectionAction> actions;
    private final LeaderLease lease;
    private final KnownLock lock;
    private final JitteredBackoff untilAttempt;
    private final JitteredBackoff untilWatch;
    private final RequestTimer renewals;
    private final RequestTimer watches;
    private final RequestTimer attempts;
    private final ProofTimer proofs;
    private boolean able;
    private long index;
    private boolean renewalFails;
    private boolean troubled;
    private @Nullable ElectionAction toldOfLock;

    /** Whether the value was written again. If the lock was lost before, that has taken it again, which nobody noticed. */
    private boolean rewritten;

    private OptionalLong limitsToldAt = OptionalLong.empty();

    /** The first renewal at which this node could have held the VIP, if no proof has come in time since. */
    private OptionalLong unprovenSince = OptionalLong.empty();

    /**
     * @param sentAt when the session was requested
     * @param able whether this node is able to hold the VIP
     * @param actions where to add what has to be done
     */
    Candidacy(
            String session,
            long sentAt,
            long now,
            boolean able,
            ElectionRules rules,
            RandomGenerator random,
            List<ElectionAction> actions) {
        this.session = session;
        this.able = able;
        this.rules = rules;
        this.actions = actions;
        this.lease = new LeaderLease(rules);
        this.lock = new KnownLock(session, rules.value());
        this.untilAttempt = new JitteredBackoff(FIRST_ATTEMPT, LONGEST_ATTEMPT, random);
        this.untilWatch = JitteredBackoff.afterFailures(random);
        this.proofs = new ProofTimer(session, rules, now, random);
        this.renewals = new RequestTimer(sentAt + rules.ttl().toNanos() / 2);
        this.watches = new RequestTimer(now);
        this.attempts = new RequestTimer(now);
    }

    String session() {
        return session;
    }

    /** Whether Consul answers. */
    boolean isWell() {
        return !troubled;
    }

    /** Whether this session has the lock, or has asked for it and may still get it. */
    boolean mayHaveLock() {
        return lock.isOurs() || rewritten || attempts.isPending();
    }

    /** Whether the lease of the leader before this session is known to be over. */
    boolean isPreviousOver(long now) {
        return lock.isOurs() && lease.isPreviousOver(now);
    }

    /** Whether this session has kept the lock from one renewal to the next, without a proof in time to bind the VIP. */
    boolean blocksOthers(long now) {
        return unprovenSince.isPresent()
                && now - unprovenSince.getAsLong() >= rules.ttl().toNanos() / 4;
    }

    void able(boolean is) {
        able = is;
        watchAgain();
    }

    void handle(ElectionEvent.OfSession event, long now) {
        switch (event) {
            case ElectionEvent.SessionGone gone -> resign("the session is gone");
            case ElectionEvent.Renewed(String id, long sentAt) -> renewed(sentAt, now);
            case ElectionEvent.RenewFailed(String id, ConsulException why) -> {
                // Consul may be down for all nodes. Then another one would do no better.
                unprovenSince = OptionalLong.empty();
                renewalFails |= why.trouble() != ConsulTrouble.LIMITED;
                renewals.endedNextAt(now + rules.ttl().toNanos() / RENEWAL_ATTEMPTS);
                noAnswer("the session could not be renewed", why, now);
            }
            case ElectionEvent.Watched(String id, long sentAt, KeyState state) -> {
                watches.endedNextAt(sentAt + BETWEEN_WATCHES.toNanos());
                untilWatch.reset();
                troubled = false;
                seen(state, sentAt, now);
            }
            case ElectionEvent.WatchFailed(String id, ConsulException why) -> {
                watches.endedNextAt(now + untilWatch.take());
                index = 0;
                noAnswer("the key could not be watched", why, now);
            }
            case ElectionEvent.Proven(String id, long sentAt, KeyState state) -> {
                proofs.answered(sentAt);
                seen(state, sentAt, now);
            }
            case ElectionEvent.Rewritten(String id, long sentAt) -> {
                proofs.answered(sentAt);
                // If this node has stopped leading in the meantime, another one may have led, and this is no proof.
                if (lease.isHeld()) {
                    proven(sentAt, now);
                }
            }
            case ElectionEvent.ProofFailed(String id, ConsulException why) -> {
                proofs.failed(why, now);
                // There is no need to report this if a later request was answered already.
                if (why.trouble() == ConsulTrouble.LIMITED || !rules.holdsVip() || !lease.isFresh(now)) {
                    noAnswer("cannot confirm that this node still has the lock", why, now);
                }
            }
            case ElectionEvent.AcquireAnswered(String id, long sentAt, boolean taken) ->
                acquireAnswered(sentAt, taken, now);
            case ElectionEvent.AcquireFailed(String id, ConsulException why) -> {
                attempts.endedNextAt(now + untilWatch.take());
                watchAgain();
                noAnswer("the lock could not be requested", why, now);
            }
        }
    }

    private void renewed(long sentAt, long now) {
        renewals.endedNextAt(sentAt + rules.ttl().toNanos() / 2);
        troubled = false;
        if (renewalFails) {
            renewalFails = false;
            watches.endedNextAt(now);
            index = 0;
        }
        if (lease.isHeld() && !rules.holdsVip()) {
            proven(sentAt, now);
        }
        if (!rules.holdsVip() || !isPreviousOver(now)) {
            unprovenSince = OptionalLong.empty();
        } else if (unprovenSince.isEmpty()) {
            unprovenSince = OptionalLong.of(now);
        }
    }

    private void seen(KeyState state, long sentAt, long now) {
        if (lock.isNewerThan(state, sentAt)) {
            watchAgain();
            return;
        }
        boolean wasFree = lock.isFree();
        index = state.index() < index ? 0 : state.index();
        if (lock.learn(state, now)) {
            lease.lockTaken(lock.isPreviousOver(), now);
        }
        if (lock.isOursByName()) {
            proven(sentAt, now);
            return;
        }
        if (lease.isHeld()) {
            // Usually the session is gone. A renewal will tell.
            renewals.nextAt(now);
        }
        resign(lock.trouble());
        if (lock.isFree() && !wasFree) {
            untilAttempt.reset();
        }
        if (!lock.isOurs()) {
            tellOfLock(state);
        }
    }

    /** Logs who has the lock, or that the key is not a lock, if that is not what was logged last. */
    private void tellOfLock(KeyState state) {
        ElectionAction tell = state.entry()
                .<ElectionAction>map(entry -> entry.session().isEmpty() && !entry.isLock()
                        ? new ElectionAction.TellConflict(entry.flags())
                        : new ElectionAction.TellHolder(entry.session().isEmpty() ? "" : entry.value()))
                .orElse(new ElectionAction.TellHolder(""));
        if (!tell.equals(toldOfLock)) {
            toldOfLock = tell;
            actions.add(tell);
        }
    }

    private void acquireAnswered(long sentAt, boolean taken, long now) {
        if (taken) {
            untilAttempt.reset();
            attempts.endedNextAt(now);
            if (lock.taken(now)) {
                lease.lockTaken(lock.isPreviousOver(), now);
            }
            proven(sentAt, now);
            watchAgain();
        } else {
            lock.refused();
            attempts.endedNextAt(now + untilAttempt.take());
        }
    }

    /** At {@code sentAt} or later this session had the lock, and the key had this node's name. */
    private void proven(long sentAt, long now) {
        boolean withoutRenewals = renewalFails && !rules.holdsVip();
        if (!able || withoutRenewals || !lease.allows(sentAt, now)) {
            return;
        }
        troubled = false;
        if (!lease.isHeld()) {
            toldOfLock = null;
        }
        if (now - sentAt < rules.bindWindow().toNanos()) {
            unprovenSince = OptionalLong.empty();
        }
        lease.proven(session, sentAt).ifPresent(actions::add);
    }

    private void noAnswer(String what, ConsulException why, long now) {
        if (why.trouble() == ConsulTrouble.LIMITED) {
            // This does not give the lock to another node, and the session exists for as long as the lease lasts.
            if (limitsToldAt.isEmpty() || now - limitsToldAt.getAsLong() >= BETWEEN_WARNINGS_OF_LIMITS.toNanos()) {
                limitsToldAt = OptionalLong.of(now);
                actions.add(new ElectionAction.TellTrouble(what, why));
            }
            return;
        }
        if (!troubled) {
            troubled = true;
            actions.add(new ElectionAction.TellTrouble(what, why));
        }
        if (lease.isHeld() && !rules.holdsVip()) {
            resign("Consul: " + why.text());
            watchAgain();
        }
    }

    void resign(String why) {
        if (lease.end()) {
            actions.add(new ElectionAction.Resign(why));
        }
    }

    /** Adds the requests that are due to the actions, and the times when others will be due to {@code wakeUps}. */
    void sendDue(long now, List<Long> wakeUps) {
        if (lease.isOver(now)) {
            resign("Consul did not confirm the session in time");
            proofs.restart(now);
            watchAgain();
            if (rewritten) {
                // Another node may have had the lock in between, and may still hold the VIP. So this session counts as
                // new.
                lock.forget();
            }
        }
        if (renewals.start(now, wakeUps)) {
            actions.add(new ElectionAction.Renew(session));
            if (proofs.isLimited(now)) {
                // The agent may not answer this request for some time. Then another one is sent as well.
                long next = now + rules.ttl().toNanos() / RENEWAL_ATTEMPTS * 2;
                renewals.endedNextAt(next);
                wakeUps.add(next);
            }
        }
        // Under limits a leader that holds the VIP saves its requests for proofs, which show the same as a watch.
        boolean proofsOnly = lease.isHeld() && rules.holdsVip() && proofs.isLimited(now);
        if (!proofsOnly && watches.start(now, wakeUps)) {
            actions.add(new ElectionAction.Watch(session, index));
        }
        if (wantsLock() && attempts.start(now, wakeUps)) {
            actions.add(new ElectionAction.Acquire(session));
        }
        if (lease.isHeld() || lock.isOursByName() || (rewritten && lock.isUnknown())) {
            proofs.next(lease, now, wakeUps).ifPresent(request -> {
                rewritten |= request instanceof ElectionAction.Rewrite;
                actions.add(request);
            });
        }
        if (lease.isHeld()) {
            wakeUps.add(lease.deadline());
        }
    }

    private boolean wantsLock() {
        boolean available = lock.isFree() || (lock.isOurs() && !lock.isOursByName());
        return able && !lease.isHeld() && available;
    }

    /** Requests the key as it is now, and not its next change. */
    void watchAgain() {
        watches.abandon();
        index = 0;
    }
}
