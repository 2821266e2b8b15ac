package dev.quorumvip.agent.runtime.metrics;

import dev.quorumvip.agent.model.state.Transition;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.model.state.VipChanges.Changed;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Derives the metrics of moves from log entries. */
public final class TransitionMetrics {
    private TransitionMetrics() {}

    /**
     * Counts each move that has just reached the log, and measures the outage of each whose timing has. Every node does
     * so.
     */
    public static void count(List<Changed> changes, AgentMetrics metrics) {
        for (Changed vip : changes) {
            long before = vip.before().map(Vip::transitions).orElse(0L);
            long now = vip.after().map(Vip::transitions).orElse(0L);
            Optional<Transition> former = vip.before().flatMap(Vip::lastTransition);
            vip.after().flatMap(Vip::lastTransition).ifPresent(last -> {
                String reason = last.reason().name().toLowerCase(Locale.ROOT);
                if (now > before) {
                    metrics.transition(vip.name(), reason);
                }
                boolean known =
                        now == before && former.flatMap(Transition::timing).isPresent();
                last.timing().filter(taken -> !known).ifPresent(taken -> {
                    metrics.outage(vip.name(), reason, Duration.ofMillis(taken.outageMillis()));
                    metrics.clientOutage(
                            vip.name(), reason, taken.clientOutageMillis().map(Duration::ofMillis));
                });
            });
        }
    }
}
