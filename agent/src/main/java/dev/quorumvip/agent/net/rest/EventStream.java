package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.model.events.EventId;
import dev.quorumvip.agent.model.events.EventLog;
import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Writes events to one client as they happen (WHATWG HTML §9.2).
 *
 * <ul>
 *   <li>First it writes the stored events after the client's position, and then the new ones.
 *   <li>If it has written nothing for a while, it writes a heartbeat with the current position. So a client that filters
 *       for a VIP moves past events about others.
 *   <li>If the client reads so slowly that events were deleted before it got them, the stream ends. The client reconnects
 *       with the last id that it has.
 *   <li>If this node no longer has a copy of the log, the stream ends at the next heartbeat. The client should ask another
 *       node.
 * </ul>
 */
final class EventStream implements Response.Stream {
    static final String MEDIA_TYPE = "text/event-stream";

    /** How many events to write together: some 20 KB. */
    private static final int AT_ONCE = 64;

    /** How long a client waits before it reconnects, in milliseconds. */
    private static final int RETRY = 1_000;

    private final EventLog log;
    private final ControlPlane plane;
    private final Optional<String> vip;
    private final Duration heartbeat;
    private final Semaphore woken = new Semaphore(0);
    private volatile boolean pinged;
    private volatile boolean ended;
    private EventId place;
    private long wroteAt;

    EventStream(EventLog log, ControlPlane plane, EventId place, Optional<String> vip, Duration heartbeat) {
        this.log = log;
        this.plane = plane;
        this.place = place;
        this.vip = vip;
        this.heartbeat = heartbeat;
    }

    @Override
    public void ping() {
        pinged = true;
        woken.release();
    }

    @Override
    public void end() {
        ended = true;
        woken.release();
    }

    @Override
    public void writeTo(Response.Sink sink) throws IOException {
        EventLog.Watch watch = log.watch(woken::release);
        try {
            write("retry: " + RETRY + "\nid: " + place + "\n\n", sink);
            boolean first = true;
            while (!ended) {
                EventLog.Page page = log.after(place, AT_ONCE);
                if (page.overrun() && !first) {
                    return;
                }
                first = false;
                place = page.next();
                write(page, sink);
                if (page.events().isEmpty() && !awaitEvents(sink)) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            // The server is stopping and does not wait any longer. It still writes the end of the body.
        } finally {
            watch.close();
        }
    }

    private void write(EventLog.Page page, Response.Sink sink) throws IOException {
        StringBuilder text = new StringBuilder();
        for (ClusterEvent event : page.events()) {
            if (EventRoutes.concerns(event, vip)) {
                // The JSON has no line breaks, which would end the field.
                text.append("id: ").append(event.id()).append('\n');
                text.append("event: ").append(event.type().word()).append('\n');
                text.append("data: ").append(new String(Json.bytes(event), StandardCharsets.UTF_8));
                text.append("\n\n");
            }
        }
        if (!text.isEmpty()) {
            write(text.toString(), sink);
        }
    }

    private void write(String text, Response.Sink sink) throws IOException {
        sink.write(text.getBytes(StandardCharsets.UTF_8));
        wroteAt = System.nanoTime();
    }

    /** Waits until there may be new events. Returns false if the stream has to end. */
    private boolean awaitEvents(Response.Sink sink) throws IOException, InterruptedException {
        long left = heartbeat.toNanos() - (System.nanoTime() - wroteAt);
        boolean news = woken.tryAcquire(left, TimeUnit.NANOSECONDS) && left > 0;
        woken.drainPermits();
        if (ended) {
            return false;
        }
        if (news && !pinged) {
            return true;
        }
        pinged = false;
        if (!hasLog()) {
            return false;
        }
        write(": nothing new\nid: " + place + "\n\n", sink);
        return true;
    }

    private boolean hasLog() {
        try {
            return plane.events() == log;
        } catch (ClusterUnavailableException e) {
            return false;
        }
    }
}
