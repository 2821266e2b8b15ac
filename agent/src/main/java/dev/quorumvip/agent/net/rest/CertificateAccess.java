package dev.quorumvip.agent.net.rest;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsExchange;
import dev.quorumvip.tls.TlsIdentity;
import dev.quorumvip.tls.TlsRole;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Set;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Decides by the role in the client's certificate: an operator may do everything, an agent may read.
 *
 * <p>The TLS handshake has checked the certificate. It is checked again if the CA has changed since, and its expiry at each
 * request, because a connection may stay open for longer.
 */
record CertificateAccess(TlsIdentity identity) implements AccessPolicy {
    /** The attribute of a TLS session with the version of the CA that its certificate was last checked against. */
    private static final String CHECKED = "quorumvip.checked";

    @Override
    public Access accessOf(HttpExchange exchange) {
        SSLSession session = ((HttpsExchange) exchange).getSSLSession();
        X509Certificate[] chain;
        try {
            chain = Arrays.copyOf(
                    session.getPeerCertificates(), session.getPeerCertificates().length, X509Certificate[].class);
        } catch (SSLPeerUnverifiedException e) {
            return new Access(
                    Level.PROBES,
                    "no certificate",
                    "this request needs a client certificate signed by the cluster's CA. Without a certificate, you can only read /livez,"
                            + " /readyz, /metrics and /holder/NAME");
        }
        String client = "certificate " + chain[0].getSubjectX500Principal().getName() + ", serial "
                + chain[0].getSerialNumber().toString(16);
        if (!isTrusted(session, chain)) {
            return new Access(Level.PROBES, client, "the client certificate is no longer trusted");
        }
        Set<TlsRole> roles = TlsRole.of(chain[0]);
        if (roles.contains(TlsRole.OPERATOR)) {
            return new Access(Level.ALL, client, "");
        }
        if (roles.contains(TlsRole.AGENT)) {
            return new Access(
                    Level.READ,
                    client,
                    "the certificate of an agent allows only reading. Changes need a certificate with the DNS name "
                            + TlsRole.OPERATOR.dnsName());
        }
        return new Access(
                Level.PROBES,
                client,
                "the client certificate grants no access. To make changes, the certificate must contain the"
                        + " DNS name " + TlsRole.OPERATOR.dnsName() + ". To read, it must contain either that name or "
                        + TlsRole.AGENT.dnsName());
    }

    private boolean isTrusted(SSLSession session, X509Certificate[] chain) {
        Long now = identity.version();
        if (!now.equals(session.getValue(CHECKED))) {
            if (!identity.stillTrusts(chain)) {
                return false;
            }
            session.putValue(CHECKED, now);
        }
        return chain[0].getNotAfter().toInstant().isAfter(Instant.now());
    }
}
