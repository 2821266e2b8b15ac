package dev.quorumvip.elect.consul;

/** A request to Consul has failed. The message is for users, and says what to do if that is known. */
public final class ConsulException extends Exception {
    private final ConsulTrouble trouble;

    public ConsulException(ConsulTrouble trouble, String message) {
        super(message);
        this.trouble = trouble;
    }

    public ConsulTrouble trouble() {
        return trouble;
    }

    /** The message, which is never null. */
    public String text() {
        return String.valueOf(getMessage());
    }

    /** Whether the same request may succeed at another agent. */
    public boolean elsewhere() {
        return trouble == ConsulTrouble.UNREACHABLE
                || trouble == ConsulTrouble.NO_LEADER
                || trouble == ConsulTrouble.CERTIFICATE
                || trouble == ConsulTrouble.LIMITED;
    }
}
