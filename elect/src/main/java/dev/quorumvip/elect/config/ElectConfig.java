package dev.quorumvip.elect.config;

import dev.quorumvip.agent.app.config.HostPort;
import dev.quorumvip.agent.app.config.KernelFenceMode;
import dev.quorumvip.agent.app.config.LogFormat;
import dev.quorumvip.agent.model.cluster.VipAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.slf4j.event.Level;

/**
 * The complete and valid configuration of {@code quorumvip elect}.
 *
 * @param endpoints the Consul agents, at least one, without a path. They are tried in this order
 * @param auth for a proxy in front of Consul
 * @param tenancy the namespace and partition of Consul Enterprise, as a query; empty for the default ones
 * @param key the lock, without a leading slash
 * @param hostname what the leader writes to the key
 * @param checkId a check of the Consul agent, for a service or for the node, that must pass
 * @param checkUrl what the Consul agent checks for this program every {@code checkInterval}
 * @param ttl of the session
 * @param lockDelay how long Consul gives the lock to nobody after the session has ended
 * @param livenessTtl Consul ends the session if this program does not report for so long; with zero it need not report
 * @param bind the VIP to hold, instead of vip-manager
 */
public record ElectConfig(
        List<URI> endpoints,
        TokenSource token,
        Optional<BasicAuth> auth,
        String tenancy,
        ConsulTlsFiles tls,
        String key,
        String hostname,
        Optional<String> checkId,
        Optional<URI> checkUrl,
        Duration checkInterval,
        Duration ttl,
        Duration lockDelay,
        Duration livenessTtl,
        Optional<Bind> bind,
        Optional<HostPort> bindHttp,
        LogFormat logFormat,
        Level logLevel) {
    public record Bind(VipAddress vip, String interfaceName, KernelFenceMode kernelFence) {}

    public ElectConfig {
        endpoints = List.copyOf(endpoints);
    }

    /** {@code user:password} for HTTP basic authentication, from {@code CONSUL_HTTP_AUTH}. */
    public record BasicAuth(String userAndPassword) {
        /** The value of the header {@code Authorization}. */
        public String header() {
            String both = userAndPassword.contains(":") ? userAndPassword : userAndPassword + ":";
            return "Basic " + Base64.getEncoder().encodeToString(both.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String toString() {
            return "BasicAuth[a user]";
        }
    }
}
