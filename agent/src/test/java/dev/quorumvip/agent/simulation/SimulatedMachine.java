package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.quorum.membership.Departure;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.address.SimulatedRouteTable;
import dev.quorumvip.agent.serving.connection.SimulatedConnectionTable;
import dev.quorumvip.agent.serving.hook.HookWatch;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One machine: a clock that runs a little fast, another one that NTP slews, on which the kernel's timers run, a disk, a
 * kernel, and at times an agent's process on it, which may be stopped anywhere, or killed.
 */
final class SimulatedMachine {
    /** The process was killed in the midst of something. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;

        Killed() {
            super("killed", null, false, false);
        }
    }

    final int number;
    final ClusterAddress address;
    final StormPlan.Machine plan;
    final SimulatedKernel kernel;
    final SimulatedUnits units;
    final SimulatedMedium medium = new SimulatedMedium();
    final SimulatedConnectionTable connections = new SimulatedConnectionTable();
    /** VIPs whose application does not work here, whatever the agent's process does. */
    final Set<String> failing = new HashSet<>();

    /** The hooks of agents that start from now on. */
    Function<FindingBoard, HookWatch> hooks = findings -> HookWatch.none();

    /** Why the kernel refuses the nftables tables of agents that start from now on. */
    Optional<String> nftablesError = Optional.empty();

    /** Why the kernel fence cannot be armed, although it is not switched off. */
    Optional<String> fenceError = Optional.empty();

    /** Those of the newest life. */
    SimulatedRouteTable routes = new SimulatedRouteTable(SimulatedKernel.INDEX);

    private long cpuWaitNanos;

    private final SingleHolderSimulation world;
    private final long offset;
    private long rawFrom;
    private long slewedFrom;
    private double pace = 1;
    private int ticks;
    private final Deque<Runnable> backlog = new ArrayDeque<>();
    NodeId node;
    MachineLoad load = new MachineLoad();
    /** Reading the CPU time is a system call, which would slow storms down. */
    boolean measuresCpu;

    SimulatedDisk.Contents disk = new SimulatedDisk.Contents();
    /** Those of the newest life. */
    @Nullable
    SimulatedChecks checks;

    private @Nullable SimulatedLife life;
    private boolean paused;
    private boolean stopping;
    /** In the midst of a step: nothing else of this process can run until that is done. */
    private @Nullable SimulatedLife held;
    /** Whose instructions are being executed. */
    private @Nullable SimulatedLife inTurn;

    /** Whose loop waits for a lock in the kernel, and since when. */
    private @Nullable SimulatedLife waiting;

    private long waitingSince;
    private boolean heldUpInThisTurn;

    SimulatedMachine(SingleHolderSimulation world, int number, StormPlan.Machine plan, NodeId node) {
        this.world = world;
        this.number = number;
        this.address = addressOf(number);
        this.plan = plan;
        this.node = node;
        this.offset = world.chance.random().nextLong(Duration.ofDays(400).toNanos());
        this.kernel = new SimulatedKernel(this, world);
        this.units = new SimulatedUnits(world, this);
    }

    /** VIPs begin at 10.0.0.101. */
    private static ClusterAddress addressOf(int number) {
        return ClusterAddress.parse("10.0." + number / 100 + "." + (number % 100 + 1) + ":8800");
    }

    @Override
    public String toString() {
        SimulatedLife now = life;
        return node + "@" + address + (plan.fenced() ? " fenced" : "")
                + (now == null ? " down" : now.replica().leadership().leading() ? " leads" : " up")
                + (paused ? " paused" : "")
                + (now == null ? "" : " applied " + now.replica().index());
    }

    /** What the agent counts leases by. */
    long clock() {
        return world.sabotage == Sabotage.LEASES_ARE_SLEWED ? kernelClock() : rawClock();
    }

    private long rawClock() {
        return offset + (long) (world.time.now() * plan.rate());
    }

    /** What the kernel's timers run on. */
    long kernelClock() {
        return slewedFrom + (long) ((rawClock() - rawFrom) * pace);
    }

    /** From now on NTP lets the kernel's clock run at this pace; 1 is the usual one. */
    void slew(double newPace) {
        slewedFrom = kernelClock();
        rawFrom = rawClock();
        pace = newPace;
    }

    /** By which the agent works out what time-outs to give the kernel. */
    MonotonicClock fenceClock() {
        return new MonotonicClock() {
            @Override
            public long nanos() {
                return readClock();
            }

            @Override
            public long timeoutWithin(long nanos) {
                return switch (world.sabotage) {
                    case TIMEOUTS_ARE_NOT_SHORTENED, LEASES_ARE_SLEWED -> nanos;
                    default -> MonotonicClock.super.timeoutWithin(nanos);
                };
            }
        };
    }

    /** What the process makes of it: it may be held up before it acts on it. */
    long readClock(Happening heldUpAs) {
        long now = clock();
        heldUp(heldUpAs);
        return now;
    }

    long readClock() {
        return readClock(Happening.HELD_UP_AS_HOLDER);
    }

    /** From now on the VIP's application works here, or does not. */
    void application(String vip, boolean works) {
        boolean changed = works ? failing.remove(vip) : failing.add(vip);
        if (changed && checks != null) {
            checks.look(vip);
        }
    }

    SortedMap<String, String> labels() {
        return new TreeMap<>(Map.of("zone", plan.zone()));
    }

    boolean isPaused() {
        return paused;
    }

    boolean runs() {
        return life != null;
    }

    @Nullable
    SimulatedLife life() {
        return life;
    }

    /** How many VIPs its process holds on to without a lease. */
    int kept() {
        SimulatedLife now = life;
        return now == null ? 0 : now.kept();
    }

    /** Starts a process, as after a boot: leftovers go first. */
    void start(VoterSet known) {
        if (life == null) {
            SimulatedLife begun = new SimulatedLife(world, this);
            start(begun, () -> begun.begin(known));
        }
    }

    void start(SimulatedLife begun, Runnable first) {
        kernel.clear();
        life = begun;
        run(begun, first);
    }

    /** Whether its process was told to stop, and has not ended yet. */
    boolean stops() {
        return stopping;
    }

    void kill() {
        SimulatedLife now = life;
        if (now == null) {
            return;
        }
        if (held == now) {
            world.chance.happened(Happening.KILLED_WHILE_HELD_UP);
        }
        now.end();
        units.agentEnded();
        life = null;
        stopping = false;
        waiting = null;
        held = null;
        paused = false;
        backlog.clear();
    }

    /** With a new disk it comes back as a new node. */
    void wipe(NodeId next) {
        kill();
        long epoch = disk.epoch;
        disk = new SimulatedDisk.Contents();
        if (world.sabotage == Sabotage.EMPTY_DISK_GOES_UNNOTICED) {
            // The numbers of its sessions would tell.
            disk.epoch = epoch;
        } else {
            node = next;
        }
    }

    void pause(Duration span) {
        SimulatedLife now = life;
        if (now == null || paused) {
            return;
        }
        paused = true;
        world.time.after(span, () -> resume(now));
    }

    /** The process waits for a CPU. */
    void starve(Duration span) {
        cpuWaitNanos += span.toNanos();
        pause(span);
    }

    /** The clock of the agent's holder. */
    MonotonicClock agentClock() {
        return new MonotonicClock() {
            @Override
            public long nanos() {
                return readClock();
            }

            @Override
            public long cpuWaitNanos() {
                return cpuWaitNanos;
            }
        };
    }

    /** All that stopped it is over. */
    void resume() {
        SimulatedLife now = life;
        if (now != null) {
            resume(now);
        }
    }

    private void resume(SimulatedLife whose) {
        if (life != whose || !paused || held == whose) {
            return;
        }
        paused = false;
        while (!backlog.isEmpty() && life == whose && !paused) {
            run(whose, backlog.remove());
        }
    }

    void arrived(NodeId sender, ClusterAddress from, Message message) {
        SimulatedLife now = life;
        if (now != null) {
            load.datagrams++;
            run(now, (SimulatedLife.Arrival) () -> now.received(
                    sender,
                    from,
                    message instanceof Message.InCluster inside ? world.mail.told(this, inside) : message));
        }
    }

    /** Somebody takes the address off by hand. */
    void removeByHand(InetAddress ip) {
        SimulatedLife now = life;
        if (kernel.remove(ip) && now != null) {
            world.chance.happened(Happening.ADDRESS_TAKEN_OFF_BY_HAND);
            run(
                    now,
                    () -> now.observe(new NetworkEvent.AddressRemoved(
                            SimulatedKernel.INDEX, ip, ip.getAddress().length * Byte.SIZE)));
        }
    }

    /** Somebody types the address in, or has it in the machine's network configuration. */
    void addByHand(InetAddress ip) {
        SimulatedLife now = life;
        if (now == null || held != null || waiting != null || !kernel.addByHand(ip)) {
            return;
        }
        world.touched();
        world.chance.happened(
                kernel.serves(ip) ? Happening.ADDRESS_ADDED_TO_HOLDER : Happening.ADDRESS_ADDED_ELSEWHERE);
        run(now, () -> now.observe(new NetworkEvent.AddressAdded(SimulatedKernel.typedIn(ip))));
    }

    /** All that was typed in goes. */
    void removeWhatWasAddedByHand() {
        SimulatedLife now = life;
        for (BoundAddress gone : kernel.removeWhatWasAddedByHand()) {
            if (now != null) {
                run(
                        now,
                        () -> now.observe(new NetworkEvent.AddressRemoved(
                                gone.interfaceIndex(), gone.ip(), gone.prefixLength())));
            }
        }
    }

    void setCarrier(boolean present) {
        kernel.setCarrier(present);
        SimulatedLife now = life;
        if (now != null) {
            run(now, () -> now.observe(new NetworkEvent.LinkChanged(kernel.link())));
        }
    }

    /** SIGTERM: releases its VIPs and hands its vote over as far as it can, then ends. */
    void terminate() {
        SimulatedLife now = life;
        if (now == null) {
            return;
        }
        stopping = true;
        run(now, () -> {
            CompletableFuture<Void> unused = now.stop().whenComplete((done, failure) -> end(now));
        });
        world.time.after(Departure.LIMIT.plusSeconds(1), () -> end(now));
    }

    private void end(SimulatedLife whose) {
        world.time.after(Duration.ofMillis(1), () -> {
            if (life == whose) {
                kill();
            }
        });
    }

    /** Does what timers are due. */
    void tick() {
        SimulatedLife now = life;
        // A thread waits for a quarter of a second at a time, by the kernel's clock: if that is slow, a tenth longer.
        boolean awake = pace >= 1 || ++ticks % 4 == 0;
        if (now != null && !paused && awake) {
            run(now, SimulatedLife.NO_WORK);
            if (life == now && !paused) {
                now.turnConnections();
            }
        }
    }

    /** On the loop of that life, if it still lives; later, if it is paused. */
    void run(SimulatedLife whose, Runnable work) {
        if (life != whose) {
            return;
        }
        if (paused) {
            backlog.add(work);
            return;
        }
        SimulatedLife before = inTurn;
        inTurn = whose;
        heldUpInThisTurn = false;
        try {
            if (waiting == whose) {
                whose.turnWhileWaiting(work, Duration.ofNanos(world.time.now() - waitingSince));
            } else if (measuresCpu) {
                load.measure(() -> whose.turn(work));
            } else {
                whose.turn(work);
            }
        } catch (Killed e) {
            // It is no more.
        } finally {
            inTurn = before;
        }
        world.check();
    }

    /** The process makes a call that takes the kernel's lock for addresses and links. Time passes until it has the lock. */
    void awaitKernel() {
        SimulatedLife now = inTurn;
        if (now == null) {
            return;
        }
        if (waiting == now) {
            throw new AssertionError("a lease or a vote waits for the kernel's lock");
        }
        if (!kernel.isLocked()) {
            return;
        }
        world.chance.happened(Happening.WAITED_FOR_THE_KERNEL);
        waiting = now;
        waitingSince = world.time.now();
        inTurn = null;
        while (life == now && (kernel.isLocked() || paused)) {
            // These repeat only when they have returned, and either may have led to this call.
            tick();
            world.raft.replicate();
            world.time.pass(SingleHolderSimulation.TICK);
        }
        if (life != now) {
            throw new Killed();
        }
        waiting = null;
        inTurn = now;
    }

    /** The process makes a call that blocks all its work. It stays paused until its turn is over. */
    void block(Duration span) {
        SimulatedLife now = inTurn;
        if (now == null) {
            return;
        }
        long end = world.time.now() + span.toNanos();
        paused = true;
        held = now;
        inTurn = null;
        while (life == now && world.time.now() < end) {
            world.raft.replicate();
            world.time.pass(SingleHolderSimulation.TICK);
        }
        if (life != now) {
            throw new Killed();
        }
        inTurn = now;
        held = null;
        world.time.after(Duration.ZERO, () -> resume(now));
    }

    /** Between two instructions of the process. */
    void heldUp(Happening where) {
        SimulatedLife now = inTurn;
        if (now == null) {
            return;
        }
        if (life != now) {
            throw new Killed();
        }
        boolean inCall = where == Happening.HELD_UP_IN_KERNEL_CALL;
        // What the kernel does after a hold-up without a fence is undone by the next instruction, or after one more
        // lifetime if that one never comes: that this does not happen is assumed (ADR 3).
        if ((heldUpInThisTurn && !plan.fenced()) || !world.holdsUp(inCall)) {
            return;
        }
        world.chance.happened(where);
        heldUpInThisTurn = true;
        paused = true;
        held = now;
        inTurn = null;
        world.passWithin(world.chance.pause(
                plan.timing().leaseDuration(), plan.fencePlan().promise()));
        if (life != now) {
            throw new Killed();
        }
        inTurn = now;
        held = null;
        // What came meanwhile waits until this turn is over.
        world.time.after(Duration.ZERO, () -> resume(now));
    }
}
