package dev.quorumvip.agent.quorum.spare;

import dev.quorumvip.agent.model.state.LogCodec;
import dev.quorumvip.agent.model.state.StateDelta;
import dev.quorumvip.agent.model.state.UnknownEntryException;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The query {@code state INDEX}, by which a spare asks the leader for the changes since the state that it has. The leader answers
 * with a {@link StateDelta}, which is the whole state only if the leader does not remember that index. Thread-safe.
 */
public final class StateQuery {
    private static final String PREFIX = "state ";

    /** How long a state is remembered after a newer one was sent. Every spare has asked by then. */
    private static final Duration REMEMBERED = StateCopy.POLL_INTERVAL.multipliedBy(3);

    private record Superseded(Applied state, long atNanos) {}

    private final Deque<Superseded> older = new ArrayDeque<>();
    private Applied newest = StateCopy.EMPTY;

    /** The answers that lead to {@link #newest}, by their base. */
    private final Map<Long, byte[]> answers = new HashMap<>();

    public static byte[] question(Applied known) {
        return (PREFIX + known.index()).getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * The state that results from the leader's answer to {@link #question}.
     *
     * @throws IllegalArgumentException if the answer cannot be decoded
     */
    public static Applied read(Applied known, byte[] answer) {
        try {
            StateDelta delta = LogCodec.decodeDelta(answer);
            return new Applied(delta.index(), delta.applyTo(known.state()));
        } catch (UnknownEntryException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** The leader's answer; empty if the question is another query. */
    public synchronized Optional<byte[]> answer(byte[] question, Applied applied, long now) {
        String text = new String(question, StandardCharsets.US_ASCII);
        if (!text.startsWith(PREFIX)) {
            return Optional.empty();
        }
        if (applied.index() > newest.index()) {
            older.add(new Superseded(newest, now));
            newest = applied;
            answers.clear();
        }
        older.removeIf(each -> now - each.atNanos() > REMEMBERED.toNanos());
        long known = Long.parseLong(text.substring(PREFIX.length()));
        Applied base = Stream.concat(Stream.of(newest), older.stream().map(Superseded::state))
                .filter(state -> state.index() == known)
                .findAny()
                .orElse(StateCopy.EMPTY);
        return Optional.of(answers.computeIfAbsent(
                base.index(),
                index ->
                        LogCodec.encodeDelta(StateDelta.between(index, base.state(), newest.index(), newest.state()))));
    }
}
