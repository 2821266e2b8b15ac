package dev.quorumvip.agent.serving.route;

import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Detects which routers send ICMP redirects that point this machine's neighbours to it. */
@FunctionalInterface
public interface RedirectProbe {
    /**
     * Sends packets to held addresses via the routers, without blocking. Subnets without other machines are skipped.
     *
     * @return the source addresses of the ICMP redirects that came back
     */
    CompletableFuture<Set<InetAddress>> redirecting(Set<InetAddress> routers, List<InetAddress> vips);
}
