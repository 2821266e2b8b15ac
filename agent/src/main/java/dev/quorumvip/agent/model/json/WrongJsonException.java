package dev.quorumvip.agent.model.json;

/** The bytes are not JSON, or not of the form that was asked for. The message names the field and the reason. */
public final class WrongJsonException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String path;
    private final String reason;

    public WrongJsonException(String reason) {
        this("", reason);
    }

    private WrongJsonException(String path, String reason) {
        super(path.isEmpty() ? reason : path + ": " + reason);
        this.path = path;
        this.reason = reason;
    }

    /** The same fault, seen from the object or list that has the value under this name or index. */
    WrongJsonException within(Object place) {
        return new WrongJsonException(path.isEmpty() ? place.toString() : place + "." + path, reason);
    }
}
