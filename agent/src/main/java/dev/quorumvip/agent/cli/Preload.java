package dev.quorumvip.agent.cli;

import dev.quorumvip.api.EventList;
import dev.quorumvip.api.HealthReport;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.MemberList;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.VipList;
import dev.quorumvip.client.AgentClient;
import java.util.List;
import java.util.Map;

/** Initializes the HTTP client and Jackson on another thread, while picocli reads the arguments. Both take about as long. */
final class Preload {
    /** The largest response that each frequently used command reads. */
    private static final Map<String, Class<?>> RESPONSES = Map.of(
            "status", NodeStatus.class,
            "vip", VipList.class,
            "apply", VipList.class,
            "members", MemberList.class,
            "health", HealthReport.class,
            "events", EventList.class);

    private Preload() {}

    /** Does nothing for other commands. */
    static void start(List<String> args) {
        Class<?> response = args.isEmpty() ? null : RESPONSES.get(args.getFirst());
        if (response == null) {
            return;
        }
        Thread.ofPlatform().name("preload").daemon().start(() -> {
            AgentClient.preload();
            // With '-o json', most commands print the response without reading it.
            if (!args.contains("json")) {
                Json.preload(response);
            }
        });
    }
}
