package dev.quorumvip.agent.linux.probe;

import dev.quorumvip.agent.linux.process.OneLine;
import dev.quorumvip.agent.model.check.TlsSettings;
import dev.quorumvip.tls.PemContext;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Creates TLS contexts with the certificates that checks accept. Checks with the same trust settings share one, and it
 * is discarded when no check uses it any more.
 */
final class TlsContexts {
    private record Trust(boolean verify, Optional<String> ca) {}

    private final Map<Trust, WeakReference<SSLContext>> made = new HashMap<>();

    /**
     * A context for these settings. The caller has to keep a reference to it.
     *
     * @throws FailedCheckException if the CA certificate in the settings is invalid
     * @throws IOException if this JDK cannot create the context
     */
    synchronized SSLContext get(TlsSettings settings) throws IOException, FailedCheckException {
        Trust trust = new Trust(settings.verify(), settings.ca());
        WeakReference<SSLContext> reference = made.get(trust);
        @Nullable SSLContext known = reference == null ? null : reference.get();
        if (known != null) {
            return known;
        }
        made.values().removeIf(other -> other.get() == null);
        SSLContext context = make(trust);
        made.put(trust, new WeakReference<>(context));
        return context;
    }

    private static SSLContext make(Trust trust) throws IOException, FailedCheckException {
        if (trust.ca().isEmpty()) {
            Optional<Path> none = Optional.empty();
            return PemContext.of(List.of(), none, none, Optional.empty(), trust.verify());
        }
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, managers(trust.ca().get()), null);
            return context;
        } catch (CertificateException e) {
            throw new FailedCheckException(
                    "TLS: the configured CA is not a valid certificate: " + OneLine.of(ProbeErrors.rootCause(e), 100));
        } catch (GeneralSecurityException e) {
            throw new IOException("TLS cannot be set up: " + e.getMessage(), e);
        }
    }

    private static TrustManager[] managers(String pem) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        byte[] bytes = pem.getBytes(StandardCharsets.US_ASCII);
        int count = 0;
        for (Certificate certificate :
                CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(bytes))) {
            store.setCertificateEntry("ca-" + count++, certificate);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
    }
}
