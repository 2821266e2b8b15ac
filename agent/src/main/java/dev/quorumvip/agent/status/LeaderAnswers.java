package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.quorum.spare.StateQuery;
import dev.quorumvip.agent.runtime.SharedAnswers;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.api.Json;
import java.util.function.Supplier;

/** The leader's answers to the queries of nodes without a current replica. Thread-safe. */
public final class LeaderAnswers {
    private final Consensus consensus;
    private final Supplier<View> view;
    private final SharedAnswers<byte[]> views = new SharedAnswers<>();
    private final MonotonicClock clock;
    private final StateQuery states = new StateQuery();
    private final ViewQueries.Definitions definitions = new ViewQueries.Definitions();

    /** @param view returns this node's own view, and may block */
    public LeaderAnswers(Consensus consensus, MonotonicClock clock, Supplier<View> view) {
        this.clock = clock;
        this.consensus = consensus;
        this.view = view;
    }

    /** Answers a query. Concurrent queries from spares share one answer. */
    public byte[] answer(byte[] question) {
        Consensus.Applied applied = consensus.applied();
        return states.answer(question, applied, clock.nanos())
                .or(() -> definitions.answer(question, applied.index(), view))
                .orElseGet(this::wholeView);
    }

    private byte[] wholeView() {
        try {
            return views.get("view", () -> Json.bytes(view.get()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
