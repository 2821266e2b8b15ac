package dev.quorumvip.agent.model.json;

/** The bytes are not JSON, or not of the form that was asked for. The message names the field and the reason. */
public final class WrongJsonException extends Exception {
    private static final long serialVersionUID = 1L;

    public WrongJsonException(String reason) {
        super(reason);
    }

    WrongJsonException(String reason, Throwable cause) {
        super(reason, cause);
    }
}
