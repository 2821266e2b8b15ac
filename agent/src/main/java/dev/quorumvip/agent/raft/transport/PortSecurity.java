package dev.quorumvip.agent.raft.transport;

import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.runtime.PeerProblems;
import dev.quorumvip.log.RootCause;
import dev.quorumvip.tls.SecretIdentity;
import dev.quorumvip.tls.TlsIdentity;
import dev.quorumvip.tls.TlsRole;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

/** Which connections an agent makes and accepts on the cluster port. Safe for use by several threads. */
public final class PortSecurity {
    /** Handshakes take milliseconds of CPU time each, for which established connections must not wait. */
    private static final Executor HANDSHAKES = new ThreadPoolExecutor(
            0,
            1,
            5,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> Netty.daemon("raft-tls").newThread(task));

    /** Creates the engine of a client (true) or of a server (false). */
    private final @Nullable Function<Boolean, SSLEngine> engines;

    /** Whether the keys are from certificate files, and not from the secret. */
    private final boolean certificates;

    private final Function<Diagnostic, String> wording;
    private final PeerProblems problems = new PeerProblems(System::nanoTime);

    private PortSecurity(@Nullable Function<Boolean, SSLEngine> engines, boolean certificates) {
        this(engines, certificates, Diagnostic::toString);
    }

    private PortSecurity(
            @Nullable Function<Boolean, SSLEngine> engines,
            boolean certificates,
            Function<Diagnostic, String> wording) {
        this.wording = wording;
        this.engines = engines;
        this.certificates = certificates;
    }

    /** Plaintext only. */
    public static PortSecurity none() {
        return new PortSecurity(null, false);
    }

    /** TLS only, between holders of an agent's certificate. */
    public static PortSecurity of(TlsIdentity identity) {
        SSLContext context = identity.context(identity.trusting(TlsRole.AGENT));
        return new PortSecurity(client -> context.createSSLEngine(), true);
    }

    /** TLS only, between holders of the cluster secret. */
    public static PortSecurity of(SecretIdentity identity) {
        return new PortSecurity(client -> client ? identity.clientEngine() : identity.serverEngine(), false);
    }

    /** Returns a copy that describes refused connections with {@code sentences}. */
    public PortSecurity describedBy(Function<Diagnostic, String> sentences) {
        return new PortSecurity(engines, certificates, sentences);
    }

    public boolean hasTls() {
        return engines != null;
    }

    /** The peers with which no connection could be agreed on lately. */
    public PeerProblems problems() {
        return problems;
    }

    /** A new handler for one connection; empty without keys. */
    Optional<SslHandler> tls(boolean client) {
        if (engines == null) {
            return Optional.empty();
        }
        SSLEngine engine = engines.apply(client);
        engine.setUseClientMode(client);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(new String[] {TlsIdentity.PROTOCOL});
        parameters.setNeedClientAuth(true);
        parameters.setApplicationProtocols(new String[] {"h2"}); // RFC 9113 §3.2
        engine.setSSLParameters(parameters);
        SslHandler handler = new SslHandler(engine, HANDSHAKES);
        handler.setHandshakeTimeoutMillis(Netty.HANDSHAKE.toMillis());
        return Optional.of(handler);
    }

    /** If one side has rejected the other's keys, records that for the status and returns the reason. */
    Optional<String> rejection(InetAddress peer, Throwable failure) {
        return RootCause.chain(failure)
                .filter(SSLHandshakeException.class::isInstance)
                .findFirst()
                .map(cause -> report(
                        peer,
                        new MachineDiagnostic.HandshakeFailed(peer, certificates, String.valueOf(cause.getMessage()))));
    }

    /** Records for the status that only one side speaks TLS, and returns the reason. */
    String mismatch(InetAddress peer) {
        return report(peer, new MachineDiagnostic.TlsMismatch(peer, hasTls()));
    }

    private String report(InetAddress peer, Diagnostic problem) {
        problems.report(peer, problem);
        return wording.apply(problem);
    }
}
