package dev.quorumvip.cli;

import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.api.EventList;
import dev.quorumvip.api.HealthReport;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.MemberList;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.VipList;
import dev.quorumvip.client.AgentClient;
import java.util.List;
import java.util.Map;

/**
 * Initializes the HTTP client and Jackson on another thread, while picocli parses the arguments. Both take about the same time.
 */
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

    /** Starts preloading for the frequently used commands, and does nothing for the others. */
    static void start(List<String> args) {
        Class<?> response = args.isEmpty() ? null : RESPONSES.get(args.getFirst());
        if (response == null) {
            return;
        }
        Threads.worker("preload").start(() -> {
            AgentClient.preload();
            // With '-o json', most commands print the response without parsing it.
            if (!args.contains("json")) {
                Json.preload(response);
            }
        });
    }
}
