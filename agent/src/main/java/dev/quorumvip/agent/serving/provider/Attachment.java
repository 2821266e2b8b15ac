package dev.quorumvip.agent.serving.provider;

import dev.quorumvip.agent.serving.provider.ProviderCall.Action;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Decides which call of the provider program comes next for one held VIP, and when. Times are clock readings.
 *
 * <ul>
 *   <li>At first it attaches. After a successful attach it checks.
 *   <li>After a check has passed, the VIP is attached. Checks follow at growing intervals, because a former holder's
 *       late call is most likely soon after a move.
 *   <li>After a check has found the addresses elsewhere, it attaches again.
 *   <li>After a check that cannot tell, it checks again. An attached VIP stays attached: the provider's API may be down
 *       while its network works.
 *   <li>After each failure it waits twice as long.
 * </ul>
 */
final class Attachment {
    /** The exit status of a check that has found an address elsewhere or nowhere. */
    private static final int ELSEWHERE = 1;

    private static final Duration FIRST_RETRY = Duration.ofMillis(250);
    private static final Duration LONGEST_RETRY = Duration.ofSeconds(8);
    private static final Duration FIRST_RECHECK = Duration.ofSeconds(1);

    private final Provider provider;
    private Action next = Action.ATTACH;
    private boolean attached;
    private OptionalLong failingSince = OptionalLong.empty();
    private Duration pause = Duration.ZERO;

    Attachment(Provider provider) {
        this.provider = provider;
    }

    Action next() {
        return next;
    }

    boolean attached() {
        return attached;
    }

    /** Whether attaching has failed for so long that another machine should try. */
    boolean keepsFailing(long now) {
        return failingSince.isPresent()
                && now - failingSince.getAsLong() >= provider.giveUpAfter().toNanos();
    }

    /**
     * The call {@link #next} has ended.
     *
     * @param status empty if it was killed or could not be started
     * @return the time until the next call
     */
    Duration ended(OptionalInt status, long now) {
        boolean succeeded = status.orElse(-1) == 0;
        if (next == Action.ATTACH && succeeded) {
            next = Action.CHECK;
            return Duration.ZERO;
        }
        if (succeeded && !attached) {
            attached = true;
            failingSince = OptionalLong.empty();
            pause = Duration.ZERO;
        } else if (status.orElse(-1) == ELSEWHERE) {
            next = Action.ATTACH;
            if (attached) {
                attached = false;
                pause = Duration.ZERO;
                return pause;
            }
        }
        if (attached) {
            return longer(FIRST_RECHECK, provider.checkInterval());
        }
        failingSince = OptionalLong.of(failingSince.orElse(now));
        return longer(FIRST_RETRY, LONGEST_RETRY);
    }

    private Duration longer(Duration first, Duration longest) {
        Duration doubled = pause.isZero() ? first : pause.multipliedBy(2);
        pause = doubled.compareTo(longest) < 0 ? doubled : longest;
        return pause;
    }
}
