package dev.quorumvip.operator.quorum;

import dev.quorumvip.client.AgentCallException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls agents in the background. Every failure is passed on, because the watch starts no new call until it has an outcome. */
final class AgentCalls {
    private static final Logger LOG = LoggerFactory.getLogger(AgentCalls.class);

    interface Call {
        void run() throws AgentCallException;
    }

    private AgentCalls() {}

    /** @param failed receives the reason */
    static void start(String thread, Call call, Consumer<String> failed) {
        Thread.ofVirtual().name(thread).start(() -> {
            try {
                call.run();
            } catch (AgentCallException e) {
                failed.accept(String.valueOf(e.getMessage()));
            } catch (RuntimeException | Error e) {
                LOG.atError().setCause(e).addKeyValue("thread", thread).log("a task failed with an internal error");
                failed.accept("the operator had an internal error");
            }
        });
    }
}
