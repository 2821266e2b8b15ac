package dev.quorumvip.cli.events;

import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.EventList;
import dev.quorumvip.api.Json;
import dev.quorumvip.cli.command.PrintingCommand;
import dev.quorumvip.cli.connection.CallOptions;
import dev.quorumvip.cli.connection.FailureText;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.Endpoint;
import dev.quorumvip.client.EventFeed;
import dev.quorumvip.client.ServerSentEvents.Block;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code quorumvip events}.
 *
 * <p>Following, it outlives the agent that it reads from: it goes on with the next one that it was told of, or the same
 * again, after the last event it has seen. Every agent tells the same events under the same ids.
 */
@Command(
        name = "events",
        description =
                "Show the cluster's past events, such as failovers. With --follow, the command also prints new events.")
public final class EventsCommand extends PrintingCommand {
    /** Two heartbeats of an agent, and some more. */
    private static final Duration SILENCE = Duration.ofSeconds(40);

    private static final Duration BEFORE_THE_NEXT = Duration.ofSeconds(1);

    /** The forms there are. */
    enum Form {
        TEXT,
        JSON
    }

    /** Waits before the next agent is asked. */
    @FunctionalInterface
    interface Pause {
        /** Returns false if no other agent is to be asked. */
        boolean over() throws InterruptedException;
    }

    private final Pause pause;
    private final Duration silence;

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            split = ",",
            defaultValue = "${env:QUORUMVIP_HTTP:-127.0.0.1:9900}",
            description = "The agent's HTTP address. If you list several addresses, the command uses the first agent "
                    + "that answers. Environment variable: QUORUMVIP_HTTP. Default: ${DEFAULT-VALUE}")
    private List<Endpoint> endpoints = List.of();

    @Mixin
    private CallOptions call = new CallOptions();

    @Option(
            names = {"-f", "--follow"},
            description = "Print new events until you press Ctrl-C. If the agent becomes "
                    + "unavailable, the command continues with the next agent in --http.")
    private boolean follow;

    @Option(
            names = "--since",
            paramLabel = "ID|TIME",
            description = "Show only events after this event ID or time. Examples of times: 2h (two hours ago), "
                    + "09:30, yesterday, 2026-01-31 or 2026-01-31T09:30. Default: all stored events")
    private @Nullable String since;

    @Option(names = "--vip", paramLabel = "NAME", description = "Show only the events of this virtual IP.")
    private @Nullable String vip;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "text|json",
            defaultValue = "text",
            description = "The output format. 'text' prints one line per event. 'json' prints the agent's response,"
                    + " or one JSON object per line with --follow. Default: ${DEFAULT-VALUE}")
    private Form form = Form.TEXT;

    public EventsCommand() {
        this(
                () -> {
                    Thread.sleep(BEFORE_THE_NEXT);
                    return true;
                },
                SILENCE);
    }

    /** @param silence for how long an agent may say nothing */
    public EventsCommand(Pause pause, Duration silence) {
        this.pause = pause;
        this.silence = silence;
    }

    private EventsStart from = EventsStart.EVER;

    @Override
    protected void run() throws AgentCallException, InterruptedException {
        from = since == null ? EventsStart.EVER : EventsStart.parse(since, ZonedDateTime.now(ZoneId.systemDefault()));
        List<AgentClient> agents = endpoints.stream().map(call::client).toList();
        if (follow) {
            follow(agents);
        } else {
            list(agents);
        }
    }

    private void list(List<AgentClient> agents) throws AgentCallException {
        for (int turn = 0; ; turn++) {
            AgentClient agent = agents.get(turn);
            try {
                byte[] body = agent.get(path(false));
                if (form == Form.JSON && from.moment().isEmpty()) {
                    print(new String(body, StandardCharsets.UTF_8));
                    return;
                }
                List<ClusterEvent> events = agent.read(body, EventList.class).events().stream()
                        .filter(from::includes)
                        .toList();
                if (form == Form.JSON) {
                    print(new String(Json.bytes(new EventList(events)), StandardCharsets.UTF_8));
                } else {
                    events.forEach(event -> print(EventText.of(event)));
                }
                return;
            } catch (AgentCallException e) {
                if (e.lasting() || turn == agents.size() - 1) {
                    throw e;
                }
                warn(FailureText.of(e));
            }
        }
    }

    /** An agent that is away is left for the next one; only if none was ever there that is an error. */
    private void follow(List<AgentClient> agents) throws AgentCallException, InterruptedException {
        Optional<String> last = Optional.empty();
        boolean everHeard = false;
        int turn = 0;
        do {
            AgentClient agent = agents.get(turn % agents.size());
            try (EventFeed feed = agent.follow(path(true), last)) {
                if (turn > 0) {
                    warn("continuing with " + agent
                            + last.map(id -> " after " + id).orElse(""));
                }
                everHeard = true;
                Optional<Block> block = feed.next(silence);
                while (block.isPresent()) {
                    show(agent, block.get());
                    last = Optional.of(block.get().id()).filter(id -> !id.isEmpty());
                    block = feed.next(silence);
                }
                warn("the agent at " + agent + " has ended the stream");
            } catch (AgentCallException e) {
                if (e.lasting() || (!everHeard && turn == agents.size() - 1)) {
                    throw e;
                }
                warn(FailureText.of(e));
            }
            turn++;
        } while (pause.over());
    }

    private void show(AgentClient agent, Block block) throws AgentCallException {
        if (block.data().isEmpty()) {
            return;
        }
        ClusterEvent event = agent.read(block.data().getBytes(StandardCharsets.UTF_8), ClusterEvent.class);
        if (from.includes(event)) {
            print(form == Form.JSON ? block.data() : EventText.of(event));
        }
    }

    private String path(boolean following) {
        List<String> query = new ArrayList<>(List.of("follow=" + following));
        from.id().ifPresent(id -> query.add("since=" + AgentClient.segment(id)));
        if (vip != null) {
            query.add("vip=" + AgentClient.segment(vip));
        }
        return "/v1/events?" + String.join("&", query);
    }

    private void warn(String what) {
        printError("events: " + what);
    }
}
