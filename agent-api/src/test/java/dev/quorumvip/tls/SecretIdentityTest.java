package dev.quorumvip.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Test;

class SecretIdentityTest {
    private static final byte[] SECRET = "the secret of the cluster".getBytes(US_ASCII);
    private static final SecretKeyPair MEMBER = SecretKeyPair.of(SECRET);
    private static final SecretKeyPair OTHER = SecretKeyPair.of("the secret of another one".getBytes(US_ASCII));

    private final SecretIdentity identity = new SecretIdentity(SECRET);

    /** The values are those of {@code openssl kdf} and {@code openssl pkey}. */
    @Test
    void keepsTheReleasedDerivation() {
        assertThat(MEMBER.id()).isEqualTo("1ef23d8f2b5aee4f");
        assertThat(MEMBER.certificate().getPublicKey().getEncoded())
                .asBase64Encoded()
                .isEqualTo("MCowBQYDK2VwAyEAmyHYQEqjLqJiK+rvKa1/1dAA6Q6a3gte+jqhPKBri2w=");
    }

    @Test
    void acceptsOnlyAPeerWithThePrivateKey() throws Exception {
        SSLEngine server = identity.serverEngine();
        handshake(engine(true, MEMBER, MEMBER.certificate()), server);
        assertThat(server.getSession().getProtocol()).isEqualTo("TLSv1.3");
        handshake(identity.clientEngine(), engine(false, MEMBER, MEMBER.certificate()));

        // The id and the certificate are no secrets.
        for (X509Certificate shown : new X509Certificate[] {OTHER.certificate(), MEMBER.certificate()}) {
            assertThatThrownBy(() -> handshake(engine(true, OTHER, shown), identity.serverEngine()))
                    .isInstanceOf(SSLHandshakeException.class);
            assertThatThrownBy(() -> handshake(identity.clientEngine(), engine(false, OTHER, shown)))
                    .isInstanceOf(SSLHandshakeException.class);
        }
    }

    @Test
    void refusesAClientWithoutACertificate() {
        assertThatThrownBy(() -> handshake(engine(true, OTHER), identity.serverEngine()))
                .isInstanceOf(SSLHandshakeException.class);
    }

    /** A peer that trusts everybody, and names the members' secret. */
    private SSLEngine engine(boolean client, SecretKeyPair signer, X509Certificate... shown) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        if (shown.length > 0) {
            store.setKeyEntry("own", signer.key(), new char[0], shown);
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        SSLEngine engine =
                TlsIdentity.context(keys.getKeyManagers()[0], new Trusting()).createSSLEngine();
        engine.setUseClientMode(client);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setServerNames(identity.clientEngine().getSSLParameters().getServerNames());
        engine.setSSLParameters(parameters);
        return engine;
    }

    private static void handshake(SSLEngine client, SSLEngine server) throws SSLException {
        ByteBuffer toServer = ByteBuffer.allocate(1 << 17);
        ByteBuffer toClient = ByteBuffer.allocate(1 << 17);
        for (int record = 0; record < 30; record++) {
            step(client, toClient, toServer);
            step(server, toServer, toClient);
        }
        assertThat(client.getSession().isValid() && server.getSession().isValid())
                .as("complete")
                .isTrue();
    }

    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        engine.wrap(ByteBuffer.allocate(0), out);
        engine.unwrap(in.flip(), ByteBuffer.allocate(1 << 15));
        in.compact();
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
    }

    private static final class Trusting extends ChainTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
