package dev.quorumvip.api;

import java.util.List;

/** The events that the answering node has stored, oldest first. */
public record EventList(List<ClusterEvent> events) {
    public EventList {
        events = List.copyOf(events);
    }
}
