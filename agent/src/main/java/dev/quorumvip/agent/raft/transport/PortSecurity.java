package dev.quorumvip.agent.raft.transport;

import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.runtime.PeerProblems;
import dev.quorumvip.log.RootCause;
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
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;

/** Which connections an agent makes and accepts on the cluster port. Safe for use by several threads. */
public final class PortSecurity {
    /** Handshakes take milliseconds of CPU time each, for which established connections must not wait. */
    static final Executor HANDSHAKES = new ThreadPoolExecutor(
            0,
            1,
            5,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> Netty.daemon("raft-tls").newThread(task));

    private final PortKeys keys;
    private final Function<Diagnostic, String> wording;
    private final PeerProblems problems = new PeerProblems(System::nanoTime);
    private volatile Optional<HandOutServer.Source> handOut = Optional.empty();

    private PortSecurity(PortKeys keys, Function<Diagnostic, String> wording) {
        this.keys = keys;
        this.wording = wording;
    }

    /** Plaintext only. */
    public static PortSecurity none() {
        return of(new SecretKeys(peer -> true));
    }

    /** TLS only, between holders of an agent's certificate. */
    public static PortSecurity of(TlsIdentity identity) {
        SSLContext context = identity.context(identity.trusting(TlsRole.AGENT));
        return new PortSecurity(new PortKeys.Certificates(context), Diagnostic::toString);
    }

    /** TLS between holders of a cluster secret. */
    public static PortSecurity of(SecretKeys keys) {
        return new PortSecurity(keys, Diagnostic::toString);
    }

    /** Returns a copy that describes refused connections with {@code sentences}. */
    public PortSecurity describedBy(Function<Diagnostic, String> sentences) {
        return new PortSecurity(keys, sentences);
    }

    /** From now on the port also answers requests for the cluster secret. */
    public void handOutFrom(HandOutServer.Source source) {
        handOut = Optional.of(source);
    }

    Optional<HandOutServer.Source> handOut() {
        return handOut;
    }

    /** Whether clients with TLS, or those without it, are served. */
    boolean accepts(boolean tls) {
        return keys.accepts(tls);
    }

    /** The peers with which no connection could be agreed on lately. */
    public PeerProblems problems() {
        return problems;
    }

    /** The handler for a new connection to {@code peer}; empty for plaintext. */
    Optional<SslHandler> client(Channel channel, InetAddress peer) {
        return keys.client(channel, peer).map(engine -> handler(engine, true));
    }

    /** The handler for an accepted connection, whose client has begun with or without TLS; empty for plaintext. */
    Optional<SslHandler> server(Channel channel, boolean tls) {
        return keys.server(channel, tls).map(engine -> handler(engine, false));
    }

    private static SslHandler handler(SSLEngine engine, boolean client) {
        return handler(engine, client, HANDSHAKES);
    }

    static SslHandler handler(SSLEngine engine, boolean client, Executor handshakes) {
        engine.setUseClientMode(client);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(new String[] {TlsIdentity.PROTOCOL});
        parameters.setNeedClientAuth(true);
        parameters.setApplicationProtocols(new String[] {"h2"}); // RFC 9113 §3.2
        engine.setSSLParameters(parameters);
        SslHandler handler = new SslHandler(engine, handshakes);
        handler.setHandshakeTimeoutMillis(Netty.HANDSHAKE.toMillis());
        return handler;
    }

    /** If one side has rejected the other's keys, records that for the status and returns the reason. */
    Optional<String> rejection(InetAddress peer, Throwable failure) {
        return RootCause.chain(failure)
                .filter(SSLHandshakeException.class::isInstance)
                .findFirst()
                .map(cause -> report(
                        peer,
                        new MachineDiagnostic.HandshakeFailed(
                                peer, keys instanceof PortKeys.Certificates, String.valueOf(cause.getMessage()))));
    }

    /** Records for the status that only one side speaks TLS, and returns the reason. */
    String mismatch(InetAddress peer) {
        return report(peer, new MachineDiagnostic.TlsMismatch(peer, accepts(true)));
    }

    private String report(InetAddress peer, Diagnostic problem) {
        problems.report(peer, problem);
        return wording.apply(problem);
    }
}
