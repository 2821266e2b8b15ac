package dev.quorumvip.agent.placement.health;

import java.util.List;
import java.util.Optional;

/** A VIP with its checks. */
final class WatchedVip {
    final String name;
    List<ScheduledCheck> checks = List.of();
    VipHealth health = VipHealth.UNKNOWN;
    Moment since;

    WatchedVip(String name, Moment now) {
        this.name = name;
        this.since = now;
    }

    /** The reason for its health: the first check that does not pass, or that all pass. */
    String reason() {
        return switch (health) {
            case FAILING -> first(CheckState.FAILING);
            case UNKNOWN -> first(CheckState.UNKNOWN);
            case PASSING -> passing();
        };
    }

    /** The earliest {@link ScheduledCheck#failingSinceNanos}; empty unless a check fails. */
    Optional<Long> failingSinceNanos() {
        return checks.stream()
                .filter(watch -> watch.state() == CheckState.FAILING)
                .map(ScheduledCheck::failingSinceNanos)
                .min((a, b) -> Long.signum(a - b));
    }

    private String first(CheckState state) {
        return checks.stream()
                .filter(watch -> watch.state() == state)
                .findFirst()
                .map(WatchedVip::verdict)
                .orElse("no result yet");
    }

    private String passing() {
        return switch (checks.size()) {
            case 0 -> "no health checks";
            case 1 -> verdict(checks.getFirst());
            default -> "all " + checks.size() + " checks pass";
        };
    }

    private static String verdict(ScheduledCheck watch) {
        return watch.check.name() + ": " + watch.verdict();
    }
}
