package dev.quorumvip.agent.serving.route;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The BGP sessions of this machine, whichever daemon has them. */
@FunctionalInterface
public interface BgpSessions {
    /**
     * Finds the peers with an established session, without blocking. Call it again only after it has completed.
     *
     * @param search whether to look for new sessions even if all known ones are up, which costs more
     * @return for each peer, how long it has {@linkplain PeerSilence failed to answer}
     */
    CompletableFuture<Map<BgpPeer, Duration>> established(boolean search);
}
