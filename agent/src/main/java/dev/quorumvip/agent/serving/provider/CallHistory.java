package dev.quorumvip.agent.serving.provider;

import dev.quorumvip.agent.serving.provider.ProviderCall.Action;
import dev.quorumvip.agent.serving.provider.ProviderCall.Answer;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The results of this node's provider calls, across grants: whether the program works, and which addresses were last attached
 * here.
 *
 * <p>A node cannot distinguish a broken program from an API outage that affects all nodes. If the API is down, the node with the
 * addresses is the only one that gets their traffic. That node therefore suppresses its failures until the other nodes have had
 * time to notice theirs. Times are clock readings.
 */
final class CallHistory {
    /** Checks that fail for a shorter time do not count. */
    static final Duration BLIP = Duration.ofMillis(1_500);

    private final long quietNanos;

    /** The addresses last attached here, each with the start of its suppression period. */
    private final Map<InetAddress, Long> lastHere = new HashMap<>();

    private boolean lastFailed;
    private long firstFailure;
    private long lastFailure;

    CallHistory(Provider provider) {
        // Another node's next check, and its retry, may each time out.
        this.quietNanos = provider.checkInterval()
                .plus(provider.timeout().plus(BLIP).multipliedBy(3))
                .toNanos();
    }

    /** Records the result of an attach or a check. */
    void ended(ProviderCall call, Answer answer, long now) {
        if (call.action() == Action.ATTACH) {
            if (answer == Answer.YES) {
                call.ips().forEach(ip -> lastHere.put(ip, now));
            }
        } else if (answer == Answer.UNKNOWN) {
            firstFailure = lastFailed ? firstFailure : now;
            lastFailure = now;
            lastFailed = true;
            if (call.grant().isEmpty() && failsFor(call.ips())) {
                call.ips().forEach(lastHere::remove); // another node may have attached them unnoticed
            }
        } else {
            lastFailed = false;
            if (answer == Answer.ELSEWHERE) {
                call.ips().forEach(lastHere::remove);
            }
        }
    }

    /** Restarts the suppression period, because the VIP has left this node or this node has no lease. */
    void interrupted(Collection<InetAddress> ips, long now) {
        ips.forEach(ip -> lastHere.replace(ip, now));
    }

    /** Forgets the addresses of VIPs that are not defined any more. */
    void retain(Collection<InetAddress> ips) {
        lastHere.keySet().retainAll(ips);
    }

    boolean wasLastHere(List<InetAddress> ips) {
        return lastHere.keySet().containsAll(ips);
    }

    /** Whether checks have only just begun to fail. */
    boolean beginsToFail() {
        return lastFailed && !fails();
    }

    boolean fails() {
        return lastFailed && lastFailure - firstFailure >= BLIP.toNanos();
    }

    /** Whether a node with a working program should have these addresses instead. */
    boolean failsFor(List<InetAddress> ips) {
        return fails()
                && ips.stream()
                        .map(lastHere::get)
                        .anyMatch(since -> since == null
                                || Math.min(lastFailure - since, lastFailure - firstFailure) > quietNanos);
    }
}
