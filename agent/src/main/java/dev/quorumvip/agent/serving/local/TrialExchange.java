package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.DefinitionWriter;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.Objection;
import dev.quorumvip.agent.model.protocol.Message.Trial;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.runtime.Outbox;
import dev.quorumvip.api.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Asks members for a {@link DefinitionTrial}, and answers their questions. Call it only on the loop's thread. */
public final class TrialExchange {
    private static final Duration ASK_AGAIN = Duration.ofMillis(300);

    /** Longer than any request to the REST API takes, so that a repeated question runs no check again. */
    private static final Duration REMEMBERED = Duration.ofMinutes(1);

    /** More than the definitions in one request. Beyond this, the oldest question is forgotten. */
    private static final int MOST_QUESTIONS = 512;

    /** The pages of incomplete questions that are kept: those of four of the largest definitions. */
    private static final int MOST_PAGES = 1_024;

    private static final Objection NOT_TRIED = new Objection(Objection.Cause.NOT_TRIED, "");

    private record Key(ClusterAddress peer, long id) {}

    private final AgentLoop loop;
    private final Outbox outbox;
    private final ClusterAddress self;
    private final BiFunction<String, VipDefinition, CompletableFuture<Optional<Objection>>> trial;
    private final Map<Key, CompletableFuture<Optional<Objection>>> asked = new HashMap<>();
    private final SequencedMap<Key, CompletableFuture<Optional<Objection>>> begun = new LinkedHashMap<>();
    private final Map<Key, SortedMap<Integer, String>> incomplete = new HashMap<>();
    private final Alarm forget;
    private long lastId;

    TrialExchange(
            AgentLoop loop,
            Outbox outbox,
            ClusterAddress self,
            BiFunction<String, VipDefinition, CompletableFuture<Optional<Objection>>> trial) {
        this.loop = loop;
        this.outbox = outbox;
        this.self = self;
        this.trial = trial;
        this.forget = new Alarm(loop, () -> {
            begun.clear();
            incomplete.clear();
        });
    }

    /** Asks the member at an address, which may be this one, until {@code answer} is completed or cancelled. */
    public void ask(
            UUID cluster,
            ClusterAddress to,
            String vip,
            VipDefinition next,
            CompletableFuture<Optional<Objection>> answer) {
        if (to.equals(self)) {
            whenAnswered(trial.apply(vip, next), answer::complete);
            return;
        }
        // The clock keeps the ids of a restarted agent apart from those that the peer remembers.
        lastId = Math.max(lastId + 1, loop.now());
        String text = Base64.getEncoder().encodeToString(Json.bytes(DefinitionWriter.write(next)));
        int size = Trial.Ask.LONGEST_TEXT;
        int pages = Math.ceilDiv(text.length(), size);
        Key key = new Key(to, lastId);
        asked.put(key, answer);
        repeat(
                key,
                answer,
                IntStream.range(0, pages)
                        .mapToObj(page -> new Trial.Ask(
                                cluster,
                                key.id,
                                vip,
                                page,
                                pages,
                                text.substring(page * size, Math.min(text.length(), (page + 1) * size))))
                        .toList());
    }

    private void repeat(Key key, CompletableFuture<?> answer, List<Trial.Ask> pages) {
        if (answer.isDone()) {
            asked.remove(key);
            return;
        }
        pages.forEach(page -> outbox.send(key.peer, page));
        loop.after(ASK_AGAIN, () -> repeat(key, answer, pages));
    }

    public void received(ClusterAddress from, Trial message) {
        switch (message) {
            case Trial.Reply reply ->
                Optional.ofNullable(asked.get(new Key(from, reply.id())))
                        .ifPresent(answer -> answer.complete(reply.objection()));
            case Trial.Ask ask -> answer(new Key(from, ask.id()), ask);
        }
    }

    private void answer(Key key, Trial.Ask ask) {
        forget.after(REMEMBERED);
        Consumer<Optional<Objection>> reply =
                result -> outbox.send(key.peer, new Trial.Reply(ask.clusterId(), key.id, result));
        CompletableFuture<Optional<Objection>> known = begun.get(key);
        if (known != null) {
            if (known.isDone() && ask.page() == 0) {
                whenAnswered(known, reply);
            }
            return;
        }
        if (incomplete.values().stream().mapToInt(Map::size).sum() >= MOST_PAGES) {
            incomplete.clear();
        }
        SortedMap<Integer, String> pages = incomplete.computeIfAbsent(key, first -> new TreeMap<>());
        pages.put(ask.page(), ask.text());
        if (pages.size() >= ask.pages()) {
            incomplete.remove(key);
            CompletableFuture<Optional<Objection>> result = read(String.join("", pages.values()))
                    .map(next -> trial.apply(ask.vip(), next))
                    .orElseGet(() -> CompletableFuture.completedFuture(Optional.of(NOT_TRIED)));
            begun.put(key, result);
            if (begun.size() > MOST_QUESTIONS) {
                begun.pollFirstEntry();
            }
            whenAnswered(result, reply);
        }
    }

    private void whenAnswered(CompletableFuture<Optional<Objection>> result, Consumer<Optional<Objection>> then) {
        loop.whenDone(
                result, (objection, failure) -> then.accept(failure == null ? objection : Optional.of(NOT_TRIED)));
    }

    private static Optional<VipDefinition> read(String text) {
        try {
            return DefinitionReader.parse(Base64.getDecoder().decode(text))
                            instanceof DefinitionReader.Reading.Read(VipDefinition definition)
                    ? Optional.of(definition)
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
