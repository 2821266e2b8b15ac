package dev.quorumvip.agent.serving.provider;

import dev.quorumvip.agent.serving.provider.ProviderCall.Action;
import dev.quorumvip.agent.serving.provider.ProviderCall.Answer;
import dev.quorumvip.retry.Backoff;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Decides which call of the provider program comes next for one held VIP, and when. Times are clock readings.
 *
 * <ul>
 *   <li>At first it attaches. After each attach it checks.
 *   <li>After a check has passed, the VIP is attached. Checks follow at growing intervals, because a former holder's
 *       late call is most likely soon after a move.
 *   <li>After a check has found the addresses elsewhere, it attaches again: at once the first time, and after growing
 *       pauses if they keep being taken away.
 *   <li>After a check that cannot tell, it checks again. An attached VIP stays attached: the provider's API may be down
 *       while its network works.
 *   <li>After each failure it waits twice as long.
 * </ul>
 */
final class Attachment {
    private static final Duration FIRST_RETRY = Duration.ofMillis(250);
    private static final Duration LONGEST_RETRY = Duration.ofSeconds(8);
    private static final Duration FIRST_RECHECK = Duration.ofSeconds(1);
    private static final Backoff TRUCE = new Backoff(Duration.ofSeconds(8), Duration.ofMinutes(5));

    private final Provider provider;
    private Action next = Action.ATTACH;
    private boolean accepted;
    private boolean attached;
    private long attachedAt;
    private OptionalLong failingSince = OptionalLong.empty();
    private Duration pause = Duration.ZERO;

    /** How often the addresses were taken away recently. */
    private int losses;

    Attachment(Provider provider) {
        this.provider = provider;
    }

    Action next() {
        return next;
    }

    boolean attached() {
        return attached;
    }

    /** Whether something else keeps attaching the addresses elsewhere. */
    boolean contested() {
        return losses > 1;
    }

    /** Whether attaching has failed for so long that another machine should try. */
    boolean keepsFailing(long now) {
        return failingSince.isPresent()
                && now - failingSince.getAsLong() >= provider.giveUpAfter().toNanos();
    }

    /**
     * The call {@link #next} has ended.
     *
     * @param lastHere whether the addresses were attached here already. A passed check then makes up for a failed attach
     * @return the time until the next call
     */
    Duration ended(Answer answer, boolean lastHere, long now) {
        if (next == Action.ATTACH) {
            accepted = answer == Answer.YES;
            next = Action.CHECK;
            return Duration.ZERO;
        }
        if (attached) {
            return rechecked(answer, now);
        }
        if (answer == Answer.YES && (accepted || lastHere)) {
            attached = true;
            attachedAt = now;
            failingSince = OptionalLong.empty();
            pause = Duration.ZERO;
            return longer(FIRST_RECHECK, provider.checkInterval());
        }
        if (answer == Answer.ELSEWHERE || !accepted) {
            next = Action.ATTACH;
        }
        failingSince = OptionalLong.of(failingSince.orElse(now));
        return longer(FIRST_RETRY, LONGEST_RETRY);
    }

    private Duration rechecked(Answer answer, long now) {
        if (answer == Answer.ELSEWHERE) {
            attached = false;
            next = Action.ATTACH;
            pause = Duration.ZERO;
            losses++;
            return contested() ? truce() : Duration.ZERO;
        }
        // A rival needs one check to notice its loss, and then pauses about as long as this node, or twice as long.
        Duration rivalGone = provider.checkInterval().plus(truce()).multipliedBy(3);
        if (now - attachedAt > rivalGone.toNanos()) {
            losses = 0;
        }
        return longer(FIRST_RECHECK, provider.checkInterval());
    }

    private Duration truce() {
        return TRUCE.doubled(losses - 2);
    }

    private Duration longer(Duration first, Duration longest) {
        pause = new Backoff(first, longest).after(pause);
        return pause;
    }
}
