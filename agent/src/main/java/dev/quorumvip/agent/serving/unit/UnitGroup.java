package dev.quorumvip.agent.serving.unit;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The units of one VIP on this machine.
 *
 * @param units in the order of their start
 * @param stopTime within which they have stopped, after the lease has ended or a stop was requested
 */
public record UnitGroup(List<String> units, Duration stopTime) {
    public static final Duration DEFAULT_STOP_TIME = Duration.ofSeconds(10);

    /** The watchdog of quorumvip-units@.service takes two seconds, and SIGKILL gets one. */
    public static final Duration SHORTEST_STOP_TIME = Duration.ofSeconds(3);

    public static final Duration LONGEST_STOP_TIME = Duration.ofMinutes(10);

    public UnitGroup {
        units = List.copyOf(units);
    }

    /** Each VIP's name, stop time in milliseconds and units, sorted, for bin/quorumvip-units. */
    public static List<String> lines(Map<String, UnitGroup> groups) {
        return groups.entrySet().stream()
                .map(vip -> vip.getKey() + " " + vip.getValue().stopTime.toMillis() + " "
                        + String.join(" ", vip.getValue().units))
                .sorted()
                .toList();
    }
}
