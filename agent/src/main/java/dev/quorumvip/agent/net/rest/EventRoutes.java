package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.model.definition.FieldProblem;
import dev.quorumvip.agent.model.definition.VipName;
import dev.quorumvip.agent.model.events.EventId;
import dev.quorumvip.agent.model.events.EventLog;
import dev.quorumvip.agent.net.rest.Operation.Parameter;
import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.EventList;
import dev.quorumvip.api.EventType;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.Schema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Serves {@code /v1/events}: the cluster's events as a list, or as a stream of server-sent events (WHATWG HTML §9.2).
 *
 * @param heartbeat how often a stream without events writes something
 */
record EventRoutes(ControlPlane plane, Duration heartbeat, SharedReads lists) {
    private static final String SINCE = "since";
    private static final String VIP = "vip";
    private static final String FOLLOW = "follow";

    private static final Parameter[] PARAMETERS = {
        Parameter.flag(
                FOLLOW,
                "If true (the default), the response is a stream of server-sent events. Each event has an ID, an "
                        + "event type and a ClusterEvent as its data. The agent sends a keep-alive comment every 15 s. If "
                        + "false, the response is a list of the stored events."),
        new Parameter(
                "query",
                SINCE,
                "Return only the events after the event with this ID. If some of those events are no longer "
                        + "stored, the first event has the type gap. By default, the agent returns all stored events (at "
                        + "most 4,096).",
                Map.of("pattern", Schema.EVENT_ID)),
        new Parameter(
                "query",
                VIP,
                "Return only the events of the virtual IP with this name.",
                Map.of("$ref", Schema.VIP_NAME)),
        new Parameter(
                "header",
                "Last-Event-ID",
                "Works like the since parameter and takes precedence over it. Clients send this header when they "
                        + "reconnect to any node.")
    };

    void addTo(Router router) {
        router.add(
                new Operation(
                                "GET",
                                "/v1/events",
                                "events",
                                "Get or follow the cluster's events. All voters report the same events with the same IDs")
                        .with(PARAMETERS)
                        .repliesText("text/event-stream", "The events")
                        .replies(200, EventList.class, "The events")
                        .errors(400),
                this::events);
    }

    private Response events(Request request) throws ControlPlaneException {
        QueryFields query = QueryFields.read(request.query(), Set.of(SINCE, VIP, FOLLOW));
        Optional<String> vip = query.find(VIP);
        Optional<FieldProblem> wrongName = vip.flatMap(name -> VipName.problemOf(VIP, name));
        if (wrongName.isPresent()) {
            throw new InvalidRequestException(List.of(wrongName.get()));
        }
        boolean follow = query.flag(FOLLOW, true);
        Optional<EventId> since = since(request, query);
        EventLog log = plane.events();
        EventId place = since.orElseGet(log::floor);
        if (follow) {
            // Otherwise nginx would buffer the stream and pass nothing on.
            return Response.stream(
                    EventStream.MEDIA_TYPE,
                    Map.of("X-Accel-Buffering", "no"),
                    new EventStream(log, plane, place, vip, heartbeat));
        }
        return lists.answer(place + " " + vip, () -> Response.json(200, new EventList(kept(log, place, vip))));
    }

    private static List<ClusterEvent> kept(EventLog log, EventId after, Optional<String> vip) {
        List<ClusterEvent> kept =
                new ArrayList<>(log.after(after, EventLog.CAPACITY + 1).events());
        kept.removeIf(event -> !concerns(event, vip));
        return kept;
    }

    /** A gap is for everybody, because the missing events may have been about any VIP. */
    static boolean concerns(ClusterEvent event, Optional<String> vip) {
        return vip.isEmpty() || event.type() == EventType.GAP || vip.get().equals(event.vip());
    }

    /** The header wins, because a browser that reconnects sends it in addition to the original query. */
    private static Optional<EventId> since(Request request, QueryFields query) throws InvalidRequestException {
        Optional<String> header = Optional.ofNullable(request.lastEventId()).filter(id -> !id.isEmpty());
        Optional<String> given = header.or(() -> query.find(SINCE));
        if (given.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(EventId.parse(given.get()));
        } catch (IllegalArgumentException e) {
            throw new InvalidRequestException(
                    header.isPresent() ? "Last-Event-ID" : SINCE,
                    ProblemReason.INVALID_EVENT_ID,
                    String.valueOf(e.getMessage()));
        }
    }
}
