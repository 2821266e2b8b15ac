package dev.quorumvip.agent.serving.unit;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Runs this machine's units, and lets nobody else start them. They stop within their {@linkplain UnitGroup#stopTime stop time}
 * after a run's deadline, its {@link Run#stop}, or the end of the agent's process. No method waits.
 */
public interface UnitSupervisor {
    /** For a machine without units. */
    UnitSupervisor NONE = new UnitSupervisor() {
        @Override
        public Map<String, UnitGroup> groups() {
            return Map.of();
        }

        @Override
        public CompletableFuture<Optional<String>> check(String vip) {
            throw new IllegalArgumentException(vip);
        }

        @Override
        public Run start(String vip, long deadlineNanos, Listener listener) {
            throw new IllegalArgumentException(vip);
        }
    };

    /** The units by the name of their VIP. They never change. */
    Map<String, UnitGroup> groups();

    /** Completes with the reason why this machine cannot run the VIP's units; empty if it can. */
    CompletableFuture<Optional<String>> check(String vip);

    /** Starts the units in order. Call only after a successful check, and after the VIP's previous run has ended. */
    Run start(String vip, long deadlineNanos, Listener listener);

    /** One period in which a VIP's units may run. */
    interface Run {
        /** Moves the deadline, unless the run has ended. */
        void extend(long deadlineNanos);

        void stop();
    }

    /** Called on any thread. */
    interface Listener {
        void started();

        /** A unit did not start or has died, or the run has ended unexpectedly. Other units may still run. */
        void failed(String error);

        /** No unit runs any more. Never called if that is not certain. */
        void stopped();
    }
}
