package dev.quorumvip.agent.status;

import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.VipStatus;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * A spare's query for the leader's view without the members. Every spare asks whenever the log grows, so neither the
 * answer's size nor the work for it may grow with the members. Leaders before 0.3.0 answer with the whole view.
 */
public final class DefinitionsQuery {
    private static final byte[] QUESTION = "definitions".getBytes(StandardCharsets.US_ASCII);

    private long answeredIndex = -1;
    private byte[] answer = new byte[0];

    static byte[] question() {
        return QUESTION.clone();
    }

    public static boolean is(byte[] question) {
        return Arrays.equals(question, QUESTION);
    }

    /**
     * The leader's answer, which is computed once for each log index. Any thread may call it.
     *
     * @param index the last entry that the leader has applied
     */
    public synchronized byte[] answer(long index, Supplier<View> whole) {
        if (answeredIndex < index) {
            View view = whole.get();
            answer = Json.bytes(new View(
                    view.vips().stream().map(DefinitionsQuery::withoutMembers).toList(),
                    List.of(),
                    view.rebalancing(),
                    view.featureLevel(),
                    view.logIndex()));
            answeredIndex = view.logIndex();
        }
        return answer;
    }

    private static VipStatus withoutMembers(VipStatus vip) {
        return new VipStatus(
                vip.name(),
                vip.revision(),
                vip.addresses(),
                vip.spec(),
                vip.state(),
                vip.holder(),
                false,
                List.of(),
                null,
                List.of(),
                null,
                vip.transitions());
    }
}
