package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.model.definition.FieldProblem;
import dev.quorumvip.agent.model.definition.VipName;
import dev.quorumvip.agent.model.events.EventId;
import dev.quorumvip.agent.model.events.EventLog;
import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.EventList;
import dev.quorumvip.api.EventType;
import dev.quorumvip.api.ProblemReason;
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
record EventRoutes(ControlPlane plane, Duration heartbeat) {
    private static final String SINCE = "since";
    private static final String VIP = "vip";
    private static final String FOLLOW = "follow";

    void addTo(Router router) {
        router.add("GET", "/v1/events", this::events);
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
        return Response.json(200, new EventList(kept(log, place, vip)));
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
