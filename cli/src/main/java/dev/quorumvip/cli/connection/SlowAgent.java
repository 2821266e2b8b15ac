package dev.quorumvip.cli.connection;

import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.VipClient;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Retries calls to an agent that has just started on a slow machine, and answers its first requests with 503. A multi-step
 * command should not fail halfway because of that.
 */
public final class SlowAgent {
    public static final int MOST_ATTEMPTS = 5;

    private static final Duration ASK_AGAIN = Duration.ofMillis(200);

    private SlowAgent() {}

    /** Makes a call, and retries it a few times while the response is 503. The call must be idempotent. */
    public static <T> T call(VipClient.Attempt<T> call) throws AgentCallException {
        for (int attempt = 1; ; attempt++) {
            try {
                return call.run();
            } catch (AgentCallException e) {
                if (attempt == MOST_ATTEMPTS || e.status().orElse(0) != HttpURLConnection.HTTP_UNAVAILABLE) {
                    throw e;
                }
            }
            LockSupport.parkNanos(ASK_AGAIN.toNanos());
        }
    }
}
