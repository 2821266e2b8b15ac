package dev.quorumvip.agent.model.check;

import java.util.Optional;

/**
 * How an https check verifies the server.
 *
 * @param verify whether to verify it at all
 * @param ca the only accepted authorities, as certificates in PEM format; if empty, those that the machine's Java trusts
 * @param serverName the name for SNI, which the certificate must contain; if empty, it is the check's host
 */
public record TlsSettings(boolean verify, Optional<String> ca, Optional<String> serverName) {
    /** Accepts certificates of public authorities for the check's host, as browsers do. */
    public static final TlsSettings SYSTEM = new TlsSettings(true, Optional.empty(), Optional.empty());

    public TlsSettings {
        // Many VIPs have the same bundle.
        ca = ca.map(String::intern);
    }
}
