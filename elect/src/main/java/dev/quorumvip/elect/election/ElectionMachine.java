package dev.quorumvip.elect.election;

import dev.quorumvip.elect.consul.ConsulException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One node's part in the election, as a state machine.
 *
 * <ul>
 *   <li>It creates a session at startup, and whenever the session is lost. After failures it backs off for up to five seconds.
 *   <li>It watches the key, and renews the session every half TTL. While the key is free it tries to acquire the lock, even
 *       during the lock delay.
 *   <li>When the session has the lock, this node leads. Its lease starts at the send time of the request that confirmed the lock,
 *       and each later confirmation extends the lease.
 *   <li>If nodes hold the VIP themselves, a new leader first makes sure that the previous lease has ended. That is the case if
 *       the previous leader released the lock itself, or if the lock delay has passed. Otherwise the new leader waits for another
 *       lock delay.
 *   <li>It stops leading if its lease expires, if another node has the lock, or if the value, the key or the session is gone. If
 *       it does not hold the VIP itself, it also stops when Consul does not answer. It leads again after the next confirmation
 *       that the session still has the lock.
 *   <li>If it cannot hold the VIP, it releases the lock, ends the session, and stays out of the election for a few seconds, so
 *       that another node takes over. It does the same if it renews the session, but gets no confirmation in time to bind the
 *       VIP.
 *   <li>After {@link ElectionEvent.Stop} it releases the lock and ends the session.
 * </ul>
 */
public final class ElectionMachine {
    /** How long a node that cannot hold the VIP stays out of the election, so that another node takes over. */
    private static final Duration STAY_OUT = Duration.ofSeconds(5);

    private final ElectionRules rules;
    private final RandomGenerator random;
    private final JitteredBackoff untilSession;
    private final RequestTimer sessions;
    private final List<ElectionAction> actions = new ArrayList<>();
    private @Nullable Candidacy candidacy;
    private boolean able = true;
    private boolean stopped;

    public ElectionMachine(ElectionRules rules, RandomGenerator random, long now) {
        this.rules = rules;
        this.random = random;
        this.untilSession = JitteredBackoff.afterFailures(random);
        this.sessions = new RequestTimer(now);
    }

    /** Whether this node has a session, and Consul answers. */
    public boolean takesPart() {
        return candidacy != null && candidacy.isWell();
    }

    /** Handles an event, and returns the actions to execute in order. */
    public List<ElectionAction> step(ElectionEvent event, long now) {
        actions.clear();
        if (stopped) {
            endAfterOpening(event);
        } else {
            handle(event, now);
        }
        if (!stopped) {
            sendDue(now);
        }
        return List.copyOf(actions);
    }

    private void handle(ElectionEvent event, long now) {
        switch (event) {
            case ElectionEvent.Tick tick -> {}
            case ElectionEvent.Opened(String session, long sentAt) -> {
                sessions.endedNextAt(now);
                candidacy = new Candidacy(session, sentAt, now, able, rules, random, actions);
            }
            case ElectionEvent.OpenFailed(ConsulException why) -> {
                long wait = untilSession.take();
                sessions.endedNextAt(now + wait);
                actions.add(new ElectionAction.TellOpenFailed(why, wait));
            }
            case ElectionEvent.OfSession answer -> {
                if (candidacy != null && candidacy.session().equals(answer.session())) {
                    handle(answer, candidacy, now);
                }
            }
            case ElectionEvent.AgentChanged changed -> {
                if (candidacy != null) {
                    candidacy.watchAgain();
                }
            }
            case ElectionEvent.Able(boolean is, String why) -> {
                able = is;
                if (candidacy != null) {
                    candidacy.able(is);
                }
                if (!is) {
                    giveUp(why, now);
                }
            }
            case ElectionEvent.CannotHold(String why) -> giveUp(why, now);
            case ElectionEvent.Stop stop -> stop(now);
        }
    }

    private void handle(ElectionEvent.OfSession event, Candidacy current, long now) {
        current.handle(event, now);
        if (event instanceof ElectionEvent.SessionGone) {
            candidacy = null;
            sessions.endedNextAt(now + untilSession.take());
        } else if (event instanceof ElectionEvent.Renewed) {
            // The session was stable, so reset the backoff.
            untilSession.reset();
            if (current.blocksOthers(now)) {
                actions.add(new ElectionAction.TellTooSlow());
                giveUp("Consul answered too slowly for this node to hold the VIP safely", now);
            }
        } else if (!able) {
            // The lock may have been requested before this node became unable.
            giveUp("this node cannot hold the VIP", now);
        }
    }

    /**
     * Releases the lock if this session has it or may still acquire it. The session is not used again: its release may reach
     * Consul late, when this node already holds the VIP again.
     */
    private void giveUp(String why, long now) {
        if (candidacy != null && candidacy.mayHaveLock()) {
            candidacy.resign(why);
            actions.add(new ElectionAction.Release(candidacy.session(), candidacy.isPreviousOver(now)));
            candidacy = null;
            sessions.endedNextAt(now + STAY_OUT.toNanos());
        }
    }

    private void stop(long now) {
        stopped = true;
        if (candidacy != null) {
            candidacy.resign("the elector is stopping");
            actions.add(new ElectionAction.ReleaseAndEnd(candidacy.session(), candidacy.isPreviousOver(now)));
            candidacy = null;
        } else if (!sessions.isPending()) {
            actions.add(new ElectionAction.End());
        }
    }

    /** Ends a session that was still being created when the stop was requested. */
    private void endAfterOpening(ElectionEvent event) {
        if (event instanceof ElectionEvent.Opened(String session, long sentAt)) {
            actions.add(new ElectionAction.ReleaseAndEnd(session, false));
        } else if (event instanceof ElectionEvent.OpenFailed) {
            actions.add(new ElectionAction.End());
        }
    }

    private void sendDue(long now) {
        List<Long> wakeUps = new ArrayList<>();
        if (candidacy != null) {
            candidacy.sendDue(now, wakeUps);
        } else if (sessions.start(now, wakeUps)) {
            actions.add(new ElectionAction.Open());
        }
        wakeUps.stream().min((a, b) -> Long.signum(a - b)).ifPresent(at -> actions.add(new ElectionAction.WakeAt(at)));
    }
}
