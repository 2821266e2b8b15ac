package dev.quorumvip.agent.raft.transport;

import java.net.InetAddress;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;

/** The source of the TLS engines for the cluster port. An empty engine means plaintext. */
interface PortKeys {
    /** Whether clients with TLS, or those without it, are served. */
    boolean accepts(boolean tls);

    Optional<SSLEngine> client(Channel channel, InetAddress peer);

    /** @param tls whether the client has begun with TLS */
    Optional<SSLEngine> server(Channel channel, boolean tls);

    /** The keys of certificate files. */
    record Certificates(SSLContext context) implements PortKeys {
        @Override
        public boolean accepts(boolean tls) {
            return tls;
        }

        @Override
        public Optional<SSLEngine> client(Channel channel, InetAddress peer) {
            return Optional.of(context.createSSLEngine());
        }

        @Override
        public Optional<SSLEngine> server(Channel channel, boolean tls) {
            return Optional.of(context.createSSLEngine());
        }
    }
}
