package dev.quorumvip.agent.model.check;

/** Whether an HTTP check uses TLS. */
public enum HttpScheme {
    HTTP,
    HTTPS;

    /** The default port, which is left out of a {@code Host} header (RFC 9110 §4.2). */
    public int port() {
        return this == HTTP ? 80 : 443;
    }
}
