package dev.quorumvip.agent.serving.connection;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.protocol.ClientMessage;
import dev.quorumvip.agent.runtime.AgentLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BiConsumer;

/** Sends messages a few at a time, because a burst could push renewals out of the receiver's socket buffer. */
final class Mailer {
    private static final int TOGETHER = 8;
    private static final Duration PAUSE = Duration.ofMillis(4);

    /** More are dropped. Whoever waits for them asks again. */
    private static final int CAPACITY = 4_096;

    private record Letter(ClusterAddress to, ClientMessage message) {}

    private final AgentLoop loop;
    private final BiConsumer<ClusterAddress, ClientMessage> out;
    private final Queue<Letter> waiting = new ArrayDeque<>();
    private int sentTogether;

    Mailer(AgentLoop loop, BiConsumer<ClusterAddress, ClientMessage> out) {
        this.loop = loop;
        this.out = out;
    }

    void send(ClusterAddress to, ClientMessage message) {
        if (waiting.size() < CAPACITY) {
            waiting.add(new Letter(to, message));
            flush();
        }
    }

    boolean isIdle() {
        return waiting.isEmpty();
    }

    private void flush() {
        while (sentTogether < TOGETHER && !waiting.isEmpty()) {
            if (sentTogether++ == 0) {
                loop.after(PAUSE, () -> {
                    sentTogether = 0;
                    flush();
                });
            }
            Letter letter = waiting.remove();
            out.accept(letter.to(), letter.message());
        }
    }
}
