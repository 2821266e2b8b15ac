package dev.quorumvip.cli.connection;

import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.client.AgentCallException;
import java.time.Duration;

/** Polls an agent until a condition holds. */
public final class Polling {
    private Polling() {}

    /** What is asked of an agent until the answer is yes. */
    public interface Question {
        boolean answeredYes() throws AgentCallException;
    }

    /** Asks until the answer is yes; false if it is not for so long. */
    public static boolean await(Question question, Duration patience, Duration pause) throws AgentCallException {
        long begun = System.nanoTime();
        while (!SlowAgent.call(question::answeredYes)) {
            if (System.nanoTime() - begun > patience.toNanos()) {
                return false;
            }
            try {
                Thread.sleep(pause);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CommandFailedException("interrupted");
            }
        }
        return true;
    }
}
