package dev.quorumvip.agent.quorum.founding;

import dev.quorumvip.agent.quorum.founding.FoundingMachine.FoundingEffect.Persist;
import dev.quorumvip.agent.quorum.founding.FoundingMachine.FoundingEffect.Send;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Delays an acceptor's replies until their promises are on disk. */
final class DurableReplies {
    /** Limits the memory if the disk hangs. A reply that is dropped will be requested again. */
    static final int MAX_KEPT_BACK = 256;

    private record KeptBack(long token, Send reply) {}

    private final ArrayDeque<KeptBack> keptBack = new ArrayDeque<>();
    private long lastToken;
    private long durableToken;

    /** The acceptor's record has changed and has to be written. */
    Persist changed(FoundingRecord record) {
        return new Persist(++lastToken, record);
    }

    /** Whether all promises so far are on disk, so that replies can be sent immediately. */
    boolean allDurable() {
        return durableToken == lastToken;
    }

    /** Delays {@code reply} until all promises so far are on disk. */
    void keep(Send reply) {
        keptBack.removeIf(kept -> kept.reply().equals(reply));
        keptBack.add(new KeptBack(lastToken, reply));
        if (keptBack.size() > MAX_KEPT_BACK) {
            keptBack.remove();
        }
    }

    /** Returns the replies that can be sent now that the record with {@code token} is on disk. */
    List<Send> durable(long token) {
        durableToken = Math.max(durableToken, Math.min(token, lastToken));
        List<Send> free = new ArrayList<>();
        while (!keptBack.isEmpty() && keptBack.element().token() <= durableToken) {
            free.add(keptBack.remove().reply());
        }
        return free;
    }
}
