package dev.quorumvip.agent.linux.probe;

/** A check got another answer than expected. The message says which, as a text for users. */
final class FailedCheckException extends Exception {
    FailedCheckException(String reason) {
        super(reason);
    }
}
