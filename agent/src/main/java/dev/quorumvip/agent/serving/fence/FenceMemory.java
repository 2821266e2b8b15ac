package dev.quorumvip.agent.serving.fence;

import dev.quorumvip.agent.model.cluster.FenceRecord;
import java.util.function.Consumer;

/**
 * Carries the fenced addresses from one run of the agent to the next.
 *
 * @param before what the previous run stored last
 * @param store is called on the fence's thread after each change, and must not wait for the disk
 */
public record FenceMemory(FenceRecord before, Consumer<FenceRecord> store) {
    public static final FenceMemory NONE = new FenceMemory(FenceRecord.NONE, record -> {});
}
