package dev.quorumvip.agent.status;

import dev.quorumvip.agent.runtime.SharedAnswers;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.api.Json;
import java.util.function.Supplier;

/** The leader's answers to the queries of nodes without a current replica. Any thread may use it. */
public final class LeaderAnswers {
    private final Consensus consensus;
    private final Supplier<View> view;
    private final SharedAnswers<byte[]> views = new SharedAnswers<>();
    private final DefinitionsQuery definitions = new DefinitionsQuery();

    /** @param view waits for this node's own view */
    public LeaderAnswers(Consensus consensus, Supplier<View> view) {
        this.consensus = consensus;
        this.view = view;
    }

    /** Spares that ask at the same time share the answer. */
    public byte[] answer(byte[] question) {
        if (DefinitionsQuery.is(question)) {
            return definitions.answer(consensus.applied().index(), view);
        }
        try {
            return views.get("view", () -> Json.bytes(view.get()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
