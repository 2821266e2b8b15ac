package dev.quorumvip.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Mutual TLS between holders of the cluster secret. Each derives the same key pair from it, and trusts only a peer that
 * proves in the handshake that it has this private key.
 *
 * <p>While the secret is being changed, an agent has several. The client lists the ids of its secrets as the server name
 * (SNI). The server shows the key of one that it has too, and the client then shows the same.
 *
 * <p>Safe for use by several threads.
 */
public final class SecretIdentity {
    private static final String DOMAIN = ".quorumvip";

    private final List<byte[]> secrets;
    private @Nullable Keys keys;

    private record Keys(List<SecretKeyPair> pairs, SSLContext context, SNIHostName name) {}

    public SecretIdentity(byte[] secret) {
        this(List.of(secret));
    }

    /** @param secrets a server prefers the earlier ones */
    public SecretIdentity(List<byte[]> secrets) {
        this.secrets = secrets.stream().map(byte[]::clone).toList();
    }

    /** Whether the peer of this session has proved that it has one of the secrets. */
    public boolean trusts(SSLSession session) {
        try {
            return pairOf(keys().pairs(), session.getPeerCertificates()[0]).isPresent();
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    public SSLEngine clientEngine() {
        Keys now = keys();
        SSLEngine engine = now.context().createSSLEngine();
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setServerNames(List.of(now.name()));
        // By default a client also makes a P-256 key, which costs a starting agent a quarter of a second.
        parameters.setNamedGroups(new String[] {"x25519"});
        engine.setSSLParameters(parameters);
        return engine;
    }

    public SSLEngine serverEngine() {
        SSLEngine engine = keys().context().createSSLEngine();
        engine.setUseClientMode(false);
        engine.setNeedClientAuth(true);
        return engine;
    }

    private synchronized Keys keys() {
        if (keys == null) {
            List<SecretKeyPair> pairs = secrets.stream().map(SecretKeyPair::of).toList();
            keys = new Keys(
                    pairs,
                    TlsIdentity.context(new Shown(pairs), new Trusted(pairs)),
                    new SNIHostName(pairs.stream().map(SecretKeyPair::id).collect(Collectors.joining(".")) + DOMAIN));
        }
        return keys;
    }

    private static Optional<SecretKeyPair> pairOf(List<SecretKeyPair> pairs, Certificate shown) {
        byte[] key = shown.getPublicKey().getEncoded();
        return pairs.stream()
                .filter(pair -> Arrays.equals(pair.certificate().getPublicKey().getEncoded(), key))
                .findFirst();
    }

    private static final class Trusted extends ChainTrustManager {
        private final List<SecretKeyPair> pairs;

        Trusted(List<SecretKeyPair> pairs) {
            this.pairs = pairs;
        }

        /** TLS verifies the handshake's signature with the first certificate, so no other counts. */
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            if (chain.length == 0 || pairOf(pairs, chain[0]).isEmpty()) {
                throw new CertificateException("the peer's key is not derived from this cluster's secret");
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            checkClientTrusted(chain, authType);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    /** An alias is the id of a secret. Only engines are supported, not sockets. */
    private static final class Shown extends X509ExtendedKeyManager {
        private final List<SecretKeyPair> pairs;

        Shown(List<SecretKeyPair> pairs) {
            this.pairs = pairs;
        }

        @Override
        public @Nullable String chooseEngineServerAlias(
                String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
            List<String> offered = ((ExtendedSSLSession) engine.getHandshakeSession())
                    .getRequestedServerNames().stream()
                            .filter(SNIHostName.class::isInstance)
                            .flatMap(name -> Arrays.stream(
                                    ((SNIHostName) name).getAsciiName().split("\\.")))
                            .toList();
            return pairs.stream()
                    .filter(pair -> pair.key().getAlgorithm().equals(keyType))
                    .map(SecretKeyPair::id)
                    .filter(offered::contains)
                    .findFirst()
                    .orElse(null);
        }

        @Override
        public @Nullable String chooseEngineClientAlias(
                String[] keyTypes, Principal @Nullable [] issuers, SSLEngine engine) {
            try {
                return pairOf(pairs, engine.getHandshakeSession().getPeerCertificates()[0])
                        .filter(pair -> List.of(keyTypes).contains(pair.key().getAlgorithm()))
                        .map(SecretKeyPair::id)
                        .orElse(null);
            } catch (SSLPeerUnverifiedException e) {
                return null;
            }
        }

        @Override
        public X509Certificate @Nullable [] getCertificateChain(String alias) {
            return named(alias)
                    .map(pair -> new X509Certificate[] {pair.certificate()})
                    .orElse(null);
        }

        @Override
        public @Nullable PrivateKey getPrivateKey(String alias) {
            return named(alias).map(SecretKeyPair::key).orElse(null);
        }

        private Optional<SecretKeyPair> named(String alias) {
            return pairs.stream().filter(pair -> pair.id().equals(alias)).findFirst();
        }

        @Override
        public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, Socket socket) {
            return null;
        }

        @Override
        public @Nullable String chooseClientAlias(String[] keyTypes, Principal @Nullable [] issuers, Socket socket) {
            return null;
        }

        @Override
        public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
            return null;
        }

        @Override
        public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
            return null;
        }
    }
}
