package dev.quorumvip.operator.runtime;

/**
 * Something on the Kubernetes side that keeps agents from serving. It appears in the status of each VirtualIP that is not served.
 *
 * @param reason one word in CamelCase, for the Event
 * @param message what is wrong, and what to do. A command comes last, so that it can be copied
 * @param warning whether it gets an Event of its own
 */
public record Cause(String reason, String message, boolean warning) {
    /** A cause that lasts until a user acts. */
    public static Cause warning(String reason, String message) {
        return new Cause(reason, message, true);
    }

    /** A cause that may end by itself, or that has an Event already. */
    public static Cause note(String message) {
        return new Cause("Waiting", message, false);
    }
}
