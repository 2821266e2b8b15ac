package dev.quorumvip.agent.serving.route;

import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Finds out which routers redirect this machine's neighbours to it. */
@FunctionalInterface
public interface RedirectProbe {
    /**
     * Sends packets to held addresses by way of the routers, without blocking. Subnets without other machines are left out.
     *
     * @return the source addresses of the ICMP redirects that came back
     */
    CompletableFuture<Set<InetAddress>> redirecting(Set<InetAddress> routers, List<InetAddress> vips);
}
