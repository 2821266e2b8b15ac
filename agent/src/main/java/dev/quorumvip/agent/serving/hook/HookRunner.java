package dev.quorumvip.agent.serving.hook;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.serving.ProgramRunner;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.Severity;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Runs the programs of hooks in the background; the agent never waits for them. The programs of one virtual IP run one
 * after the other. While one runs, only the newest state is kept for the next, and states in between are skipped.
 */
public final class HookRunner implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HookRunner.class);

    /** How long to wait for killed programs to end. */
    private static final Duration KILLED = Duration.ofSeconds(1);

    private volatile Map<String, Hook> hooks;
    private final MonotonicClock clock;
    private final Duration patience;
    private final ProgramRunner programs;
    private final FindingBoard findings;
    private final Map<String, Turn> turns = new HashMap<>();

    /** The queue of one virtual IP's states. */
    private static final class Turn {
        private @Nullable HookCall next;
        private @Nullable Thread running;

        /** Used only by the thread that runs the programs, of which there is one at a time. */
        private Optional<HookState> told = Optional.empty();
    }

    /**
     * @param patience how long {@link #close} waits for programs before it kills them
     */
    public HookRunner(
            Map<String, Hook> hooks,
            MonotonicClock clock,
            Duration patience,
            ProgramRunner programs,
            FindingBoard findings) {
        this.findings = findings;
        this.hooks = Map.copyOf(hooks);
        this.clock = clock;
        this.patience = patience;
        this.programs = programs;
    }

    /** Replaces the hooks. Programs that are running continue. */
    public void use(Map<String, Hook> reloaded) {
        Map<String, Hook> before = hooks;
        hooks = Map.copyOf(reloaded);
        before.forEach((vip, hook) -> {
            if (!hook.equals(reloaded.get(vip))) {
                findings.clear(key(vip));
            }
        });
    }

    /** Runs the virtual IP's programs as soon as earlier ones have ended. */
    public synchronized void tell(HookCall call) {
        Turn turn = turns.computeIfAbsent(call.vip(), vip -> new Turn());
        if (turn.next != null) {
            LOG.atInfo()
                    .addKeyValue("vip", call.vip())
                    .addKeyValue("state", turn.next.state())
                    .log("skipped a hook, because the VIP's state changed again before the previous hook finished");
        }
        turn.next = call;
        if (turn.running == null) {
            turn.running = Thread.ofVirtual().name("hook-" + call.vip()).start(() -> run(turn));
        }
    }

    private void run(Turn turn) {
        try {
            for (HookCall call = next(turn); call != null; call = next(turn)) {
                Hook hook = hooks.get(call.vip());
                if (hook != null) {
                    run(call, hook, turn.told);
                }
                turn.told = Optional.of(call.state());
            }
        } catch (InterruptedException e) {
            LOG.atWarn().log("a hook was killed, because the agent is stopping");
            end(turn);
        }
    }

    private void run(HookCall call, Hook hook, Optional<HookState> told) throws InterruptedException {
        List<List<String>> commands = new ArrayList<>();
        hook.programFor(call.state(), told).ifPresent(commands::add);
        if (!hook.always().isEmpty()) {
            commands.add(call.withArguments(hook.always()));
        }
        boolean well = !commands.isEmpty();
        for (List<String> command : commands) {
            well &= run(call, command, hook.timeout());
        }
        if (well) {
            findings.clear(key(call.vip()));
        }
    }

    private static String key(String vip) {
        return "hook/" + vip;
    }

    /** Returns whether the program has succeeded. */
    private boolean run(HookCall call, List<String> command, Duration timeout) throws InterruptedException {
        long begun = clock.nanos();
        String reason;
        boolean well = false;
        try {
            ProgramRunner.Ended ended = programs.run(command, call.environment(), timeout);
            reason = ended.reason();
            well = ended.status().orElse(-1) == 0;
        } catch (IOException e) {
            reason = String.valueOf(e.getMessage());
        }
        LOG.atLevel(well ? Level.INFO : Level.WARN)
                .addKeyValue("vip", call.vip())
                .addKeyValue("state", call.state())
                .addKeyValue("program", command.getFirst())
                .addKeyValue("duration_ms", (clock.nanos() - begun) / 1_000_000)
                .addKeyValue("reason", reason)
                .log(well ? "a hook has run" : "a hook has failed");
        if (!well) {
            String cause = "a hook of " + call.vip() + " has failed: " + command.getFirst() + " for state "
                    + call.state() + ": " + reason;
            findings.raise(
                    key(call.vip()),
                    Finding.of(
                                    Severity.WARNING,
                                    "HOOK_FAILED",
                                    cause,
                                    "fix the hook program. The program's output is in the agent's log")
                            .forVips(List.of(call.vip())));
        }
        return well;
    }

    /** The next call, or null if there is none. The calling thread must end then. */
    private synchronized @Nullable HookCall next(Turn turn) {
        HookCall next = turn.next;
        turn.next = null;
        if (next == null) {
            end(turn);
        }
        return next;
    }

    private synchronized void end(Turn turn) {
        turn.running = null;
        notifyAll();
    }

    /** Waits for a limited time until all programs have run. Call it when there will be no more changes. */
    @Override
    public synchronized void close() {
        awaitRest(patience);
        for (Turn turn : turns.values()) {
            if (turn.running != null) {
                turn.running.interrupt();
            }
        }
        awaitRest(KILLED);
    }

    private void awaitRest(Duration limit) {
        long begun = clock.nanos();
        long left = limit.toMillis();
        try {
            while (left > 0 && turns.values().stream().anyMatch(turn -> turn.running != null)) {
                wait(left);
                left = limit.minusNanos(clock.nanos() - begun).toMillis();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
