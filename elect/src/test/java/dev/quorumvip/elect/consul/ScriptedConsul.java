package dev.quorumvip.elect.consul;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Gives scripted answers, for each endpoint in their order, and records the requests. */
public final class ScriptedConsul implements ConsulPort {
    private final List<URI> endpoints;
    private final Map<URI, Deque<Object>> answers = new HashMap<>();
    public final List<String> asked = new ArrayList<>();
    final List<Duration> patience = new ArrayList<>();

    public ScriptedConsul(String... endpoints) {
        this.endpoints = Arrays.stream(endpoints).map(URI::create).toList();
    }

    public ScriptedConsul at(String endpoint, int status, String body) {
        answersOf(URI.create(endpoint)).add(new Reply(status, 17, body));
        return this;
    }

    public ScriptedConsul failing(String endpoint, ConsulTrouble trouble) {
        answersOf(URI.create(endpoint)).add(new ConsulException(trouble, "scripted at " + endpoint));
        return this;
    }

    /** Runs this while the next request is on its way. Its own requests are answered first. */
    public ScriptedConsul meanwhile(String endpoint, Happening happening) {
        answersOf(URI.create(endpoint)).add(happening);
        return this;
    }

    public interface Happening {
        void happen() throws ConsulException, InterruptedException;
    }

    private Deque<Object> answersOf(URI endpoint) {
        return answers.computeIfAbsent(endpoint, unknown -> new ArrayDeque<>());
    }

    @Override
    public List<URI> endpoints() {
        return endpoints;
    }

    @Override
    public Reply send(URI endpoint, String method, String path, byte[] body, Duration timeout)
            throws ConsulException, InterruptedException {
        asked.add(method + " " + endpoint + path
                + (body.length == 0 ? "" : " " + new String(body, java.nio.charset.StandardCharsets.UTF_8)));
        patience.add(timeout);
        String question = asked.getLast();
        if (answersOf(endpoint).peek() instanceof Happening happening) {
            answersOf(endpoint).remove();
            happening.happen();
        }
        return switch (answersOf(endpoint).poll()) {
            case Reply reply -> reply;
            case ConsulException e -> throw e;
            case null, default -> throw new AssertionError("not scripted: " + question);
        };
    }
}
