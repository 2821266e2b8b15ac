package dev.quorumvip.agent.quorum.session;

import dev.quorumvip.agent.model.protocol.Message.Holding;
import dev.quorumvip.agent.model.protocol.MessagePages;
import dev.quorumvip.agent.model.protocol.MessagePages.Page;
import java.time.Duration;
import java.util.List;

/**
 * Chooses which of this node's VIPs each renewal lists. A few are in every renewal. More are listed a few times after a change,
 * and then only now and then: encrypting full datagrams would cause much of an agent's load.
 */
public final class HoldingPages {

    /** An empty page of several says nothing, while the only page would say that the node holds nothing. */
    private static final Page<Holding> NO_NEWS = new Page<>(2, List.of());

    /** Up to this many VIPs cost so little that every renewal lists them. */
    private static final int FEW = 4;

    /** How often each page is sent after a change, in case some are lost. */
    private static final int REPEATS = 3;

    /** After this long without a page, each is sent once more, in case a voter has forgotten them unnoticed. */
    private static final Duration PAUSE = Duration.ofSeconds(20);

    private List<Holding> all = List.of();
    private long pagesLeft;
    private long listedAt;

    /** The node has these VIPs on its interfaces now, in the order of their grants. */
    public void hold(List<Holding> now) {
        all = now;
        listAgain();
    }

    /** A voter may not know the list: it is new, was restarted, has lost renewals, or its replica lags. */
    public void listAgain() {
        pagesLeft = (long) REPEATS * MessagePages.holding(all, 0).pages();
    }

    /** The page for the renewal of this round. */
    public Page<Holding> next(long round, long now) {
        Page<Holding> page = MessagePages.holding(all, round);
        if (pagesLeft == 0 && now - listedAt >= PAUSE.toNanos()) {
            pagesLeft = page.pages();
        }
        if (pagesLeft > 0) {
            pagesLeft--;
            listedAt = now;
            return page;
        }
        return all.size() <= FEW ? page : NO_NEWS;
    }
}
