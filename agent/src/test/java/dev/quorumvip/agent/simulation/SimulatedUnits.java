package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.ClockSlew;
import dev.quorumvip.agent.serving.unit.UnitGroup;
import dev.quorumvip.agent.serving.unit.UnitSupervisor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * One machine's systemd. It outlives the agent, and counts by the kernel's clock. Two runs of three ignore SIGTERM, and take
 * their whole stop time.
 */
final class SimulatedUnits implements UnitSupervisor {
    /** The configuration of agents that start from now on. */
    final Map<String, UnitGroup> listed = new HashMap<>();

    /** VIPs whose units do not start. */
    final Set<String> broken = new HashSet<>();

    /** Why the machine cannot control units. */
    Optional<String> problem = Optional.empty();

    private final SingleHolderSimulation world;
    private final SimulatedMachine machine;
    private final List<Instance> instances = new ArrayList<>();
    private int starts;

    SimulatedUnits(SingleHolderSimulation world, SimulatedMachine machine) {
        this.world = world;
        this.machine = machine;
    }

    @Override
    public Map<String, UnitGroup> groups() {
        return Map.copyOf(listed);
    }

    @Override
    public CompletableFuture<Optional<String>> check(String vip) {
        CompletableFuture<Optional<String>> result = new CompletableFuture<>();
        whenStopped(vip, () -> result.complete(problem));
        return result;
    }

    private void whenStopped(String vip, Runnable then) {
        if (instances.stream().anyMatch(instance -> instance.vip.equals(vip))) {
            world.time.after(SingleHolderSimulation.TICK, () -> whenStopped(vip, then));
        } else {
            then.run();
        }
    }

    @Override
    public Run start(String vip, long deadlineNanos, Listener listener) {
        Instance instance =
                new Instance(vip, groups().getOrDefault(vip, new UnitGroup(List.of(), Duration.ZERO)), listener);
        instance.extend(deadlineNanos);
        if (instance.isOverdue() || broken.contains(vip)) {
            if (broken.contains(vip)) {
                listener.failed("it did not start");
            }
            listener.stopped();
            return instance;
        }
        for (SimulatedMachine other : world.machines()) {
            if (other != machine && instance.group.units().stream().anyMatch(other.units::runs)) {
                throw new TwoHoldersError(instance.group.units() + " on " + machine + " and on " + other + "\n"
                        + String.join("\n", world.story()));
            }
        }
        world.tell(machine + " starts " + instance.group.units());
        starts++;
        instances.add(instance);
        listener.started();
        instance.watch();
        return instance;
    }

    int starts() {
        return starts;
    }

    boolean runs(String unit) {
        return instances.stream().anyMatch(instance -> instance.group.units().contains(unit));
    }

    /** A unit dies, and stays dead. */
    void die() {
        instances.forEach(instance -> instance.listener.failed("it has stopped"));
    }

    /** The kernel closes the agent's connections. */
    void agentEnded() {
        instances.forEach(Instance::stop);
    }

    private final class Instance implements Run {
        private final String vip;
        private final UnitGroup group;
        private final Listener listener;
        private final boolean stubborn = (starts + machine.number) % 3 != 2;
        private long deadline = machine.kernelClock();
        private boolean stopping;

        Instance(String vip, UnitGroup group, Listener listener) {
            this.vip = vip;
            this.group = group;
            this.listener = listener;
        }

        @Override
        public void extend(long deadlineNanos) {
            long left = deadlineNanos - machine.clock();
            if (!stopping && left > 0) {
                deadline = machine.kernelClock() + ClockSlew.within(left);
            }
        }

        @Override
        public void stop() {
            if (!stopping) {
                stopping = true;
                deadline = Math.min(deadline, machine.kernelClock());
                if (world.sabotage == Sabotage.RELEASE_BEFORE_UNITS_STOP) {
                    listener.stopped();
                }
            }
        }

        boolean isOverdue() {
            return machine.kernelClock() >= deadline;
        }

        void watch() {
            stopping |= isOverdue() && world.sabotage != Sabotage.UNITS_HAVE_NO_DEADLINE;
            // The next look must still be in time.
            Duration takes =
                    stubborn ? group.stopTime().minus(SingleHolderSimulation.TICK.multipliedBy(2)) : Duration.ZERO;
            if (stopping && machine.kernelClock() >= deadline + takes.toNanos()) {
                world.tell(machine + " has stopped " + group.units());
                instances.remove(this);
                listener.stopped();
            } else {
                world.time.after(SingleHolderSimulation.TICK, this::watch);
            }
        }
    }
}
