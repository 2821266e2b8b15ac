package dev.quorumvip.agent.serving.hook;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.runtime.HookMemory;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.serving.ProgramRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Runs the programs of hooks in the background; the agent never waits for them. The programs of one virtual IP run one
 * after the other. While one runs, only the newest state is kept for the next, and states in between are skipped.
 *
 * <p>A program runs once for each change, so a repeated call runs only programs that a reload has added. After {@code
 * MASTER}, the other states get all addresses that {@code MASTER} got, until {@code BACKUP} has succeeded.
 */
public final class HookRunner implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HookRunner.class);

    /** How long to wait for killed programs to end. */
    private static final Duration KILLED = Duration.ofSeconds(1);

    /** How long the last state's programs may run, after an earlier program has used up the patience. */
    private static final Duration LAST_CALL = Duration.ofSeconds(2);

    private volatile Map<String, Hook> hooks;
    private final MonotonicClock clock;
    private final Duration patience;
    private final ProgramRunner programs;
    private final HookMemory memory;
    private final FindingBoard findings;
    private final Map<String, Turn> turns = new HashMap<>();

    /** @param changed whether it, or a call that it has replaced, is a change */
    private record Pending(HookCall call, boolean changed) {}

    /** The queue of one virtual IP's states. */
    private static final class Turn {
        private @Nullable HookCall newest;
        private @Nullable Pending next;
        private @Nullable Thread running;

        // Used only by the thread that runs the programs, of which there is one at a time.
        private Optional<HookState> state = Optional.empty();
        private Optional<HookState> formerState = Optional.empty();
        private List<List<String>> done = List.of();
        private final Set<VipAddress> toUndo = new LinkedHashSet<>();

        Turn(Optional<HookCall> remembered) {
            remembered.ifPresent(call -> toUndo.addAll(call.addresses()));
        }
    }

    /**
     * @param patience how long {@link #close} waits for programs before it kills them
     */
    public HookRunner(
            Map<String, Hook> hooks,
            MonotonicClock clock,
            Duration patience,
            ProgramRunner programs,
            HookMemory memory,
            FindingBoard findings) {
        this.memory = memory;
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
        Turn turn = turns.computeIfAbsent(call.vip(), vip -> new Turn(HookCall.recalled(memory, vip)));
        boolean changed = turn.newest == null || call.isChangeFrom(turn.newest);
        if (turn.next != null && turn.next.changed()) {
            if (changed) {
                LOG.atInfo()
                        .addKeyValue("vip", call.vip())
                        .addKeyValue("state", turn.next.call().state())
                        .log("skipped a hook, because the VIP's state changed again before the previous hook finished");
            }
            changed = true;
        }
        turn.newest = call;
        turn.next = new Pending(call, changed);
        if (turn.running == null) {
            turn.running = Threads.task("hook-" + call.vip()).start(() -> run(turn));
        }
    }

    private void run(Turn turn) {
        for (Pending next = next(turn); next != null; next = next(turn)) {
            if (next.changed()) {
                turn.formerState = turn.state;
                turn.state = Optional.of(next.call().state());
                turn.done = List.of();
            }
            Hook hook = hooks.get(next.call().vip());
            if (hook == null) {
                turn.done = List.of();
                continue;
            }
            try {
                run(turn, next.call(), hook);
            } catch (InterruptedException e) {
                LOG.atWarn().log("a hook was killed, because the agent is stopping");
            } catch (RuntimeException | Error e) {
                // The later calls of this VIP wait for this thread.
                Threads.taskFailed(e);
            }
        }
    }

    private void run(Turn turn, HookCall call, Hook hook) throws InterruptedException {
        boolean master = call.state() == HookState.MASTER;
        if (master) {
            turn.toUndo.addAll(call.addresses());
        }
        HookCall undo = remember(turn, call);
        HookCall passed = master ? call : undo;
        List<String> own = hook.programFor(call.state(), turn.formerState).orElse(List.of());
        List<List<String>> due = new ArrayList<>();
        if (!own.isEmpty() && (turn.done.isEmpty() || !own.equals(turn.done.getFirst()))) {
            due.add(own);
        }
        if (!hook.always().isEmpty() && (turn.done.isEmpty() || !hook.always().equals(turn.done.getLast()))) {
            due.add(call.withArguments(hook.always()));
        }
        turn.done = List.of(own, hook.always());
        boolean well = true;
        for (List<String> command : due) {
            well &= run(passed, command, hook.timeout());
        }
        if (well && !due.isEmpty()) {
            findings.clear(key(call.vip()));
        }
        if (well && call.state() == HookState.BACKUP) {
            turn.toUndo.clear();
            remember(turn, call);
        }
    }

    /** Stores and returns the call with the addresses whose work may have to be undone. */
    private HookCall remember(Turn turn, HookCall call) {
        HookCall undo = turn.toUndo.isEmpty() ? call : call.with(List.copyOf(turn.toUndo));
        if (!undo.addresses().isEmpty()) {
            memory.remember(undo.vip(), undo.priority(), undo.addresses());
        }
        return undo;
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
            findings.raise(
                    key(call.vip()),
                    new MachineDiagnostic.HookFailed(
                            call.vip(), command.getFirst(), call.state().toString(), reason));
        }
        return well;
    }

    /** The next call, or null if there is none. The calling thread must end then. */
    private synchronized @Nullable Pending next(Turn turn) {
        Pending next = turn.next;
        turn.next = null;
        if (next == null) {
            turn.running = null;
            notifyAll();
        }
        return next;
    }

    /** Waits for a limited time until all programs have run. Call it when there will be no more changes. */
    @Override
    public synchronized void close() {
        awaitRest(patience);
        killRunning();
        awaitRest(LAST_CALL);
        killRunning();
        awaitRest(KILLED);
    }

    private void killRunning() {
        for (Turn turn : turns.values()) {
            if (turn.running != null) {
                turn.running.interrupt();
            }
        }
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
