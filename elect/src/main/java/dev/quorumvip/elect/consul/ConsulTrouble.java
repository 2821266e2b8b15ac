package dev.quorumvip.elect.consul;

/** Why a request to Consul failed. Of several endpoints, the one with the last of these is reported. */
public enum ConsulTrouble {
    /** There was no answer. */
    UNREACHABLE,
    /** The agent reaches no server, or the servers have no leader. */
    NO_LEADER,
    /** The ACL token does not have the right. */
    DENIED,
    /** Consul does not know the ACL token: it has expired, was deleted, or has a typing error. */
    TOKEN_UNKNOWN,
    /** TLS failed because of a certificate. */
    CERTIFICATE,
    /** The agent does not have the check that the session should depend on. */
    CHECK_MISSING,
    /** The check that the session should depend on fails. */
    CHECK_CRITICAL,
    /** Consul does not accept the request itself. */
    REFUSED,
    /** Consul accepts no more requests for now because of its limits. This says nothing about the session or the lock. */
    LIMITED
}
