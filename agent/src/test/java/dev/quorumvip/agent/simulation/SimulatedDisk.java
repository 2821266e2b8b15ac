package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.BoundRecord;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.finding.DiskState;
import dev.quorumvip.agent.quorum.founding.FoundingRecord;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.quorum.lease.PromisedRecord;
import dev.quorumvip.agent.quorum.lifecycle.Journal;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.quorum.proof.DiskRehearsal;
import dev.quorumvip.agent.quorum.recovery.Generations;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import dev.quorumvip.agent.quorum.recovery.RollbackRecord;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.runtime.LeaseWork;
import dev.quorumvip.agent.storage.FileJournal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * What one process writes to its machine's disk: in order, each a while after it was asked for. What a crash overtakes
 * may reach the disk or not.
 */
final class SimulatedDisk implements Journal {
    /** What outlives the process. */
    static final class Contents {
        PromisedRecord promised = PromisedRecord.blank();
        long epoch;
        Optional<Membership> membership = Optional.empty();
        Optional<RecoveryRecord> recovery = Optional.empty();
        Optional<NodeId> former = Optional.empty();
        Optional<Instruction> instruction = Optional.empty();
        Optional<SavedDefinitions> copy = Optional.empty();
        Optional<SimulatedPeer.Stored> log = Optional.empty();
        Generations generations = Generations.NONE;
        FoundingRecord founding = FoundingRecord.EMPTY;
        List<Integer> secrets = List.of(SimulatedSecrets.NONE);
        Optional<RollbackRecord> rollback = Optional.empty();

        /** Whether this is a snapshot. Only the simulation's checks know that. */
        boolean restored;

        Contents snapshot() {
            Contents snapshot = new Contents();
            snapshot.promised = promised;
            snapshot.epoch = epoch;
            snapshot.membership = membership;
            snapshot.recovery = recovery;
            snapshot.former = former;
            snapshot.instruction = instruction;
            snapshot.copy = copy;
            snapshot.log = log.map(SimulatedPeer.Stored::copy);
            snapshot.generations = generations;
            snapshot.rollback = rollback;
            snapshot.founding = founding;
            snapshot.secrets = secrets;
            snapshot.restored = true;
            return snapshot;
        }
    }

    private final Contents contents;
    private final SimulatedMachine machine;
    private final SimulatedLife life;
    private final SingleHolderSimulation world;
    private final Chance chance;
    private final List<PromisedRecord> promises = new ArrayList<>();
    private final List<Runnable> thenOfPromises = new ArrayList<>();
    private final List<Runnable> underWay = new ArrayList<>();
    private long freeAt;

    SimulatedDisk(Contents contents, SimulatedMachine machine, SimulatedLife life, SingleHolderSimulation world) {
        this.contents = contents;
        this.machine = machine;
        this.life = life;
        this.world = world;
        this.chance = world.chance;
    }

    @Override
    public void promised(PromisedRecord record, Runnable then) {
        machine.heldUp(Happening.HELD_UP_BEFORE_A_WRITE);
        promises.add(record);
        thenOfPromises.add(then);
        if (promises.size() > 1) {
            return;
        }
        // What comes while the disk is busy with other things is written together.
        world.time.afterNanos(Math.max(0, freeAt - world.time.now()), () -> {
            PromisedRecord newest = promises.getLast();
            List<Runnable> all = List.copyOf(thenOfPromises);
            promises.clear();
            thenOfPromises.clear();
            write(() -> contents.promised = written(newest), (LeaseWork) () -> {
                crashAfterAPromise();
                all.forEach(Runnable::run);
            });
        });
    }

    private PromisedRecord written(PromisedRecord newest) {
        return world.sabotage == Sabotage.CLOSES_ARE_NOT_PERSISTED
                ? new PromisedRecord(
                        contents.promised.closedThrough(), newest.lowestVersion(), newest.longestPromiseNanos())
                : newest;
    }

    @Override
    public void founding(FoundingRecord record, Runnable then) {
        write(() -> contents.founding = record, then);
    }

    @Override
    public void instruction(Instruction instruction, Runnable then) {
        write(() -> contents.instruction = Optional.of(instruction), then);
    }

    @Override
    public void membership(Membership membership, Runnable then) {
        write(() -> contents.membership = Optional.of(membership), then);
    }

    @Override
    public void bound(Supplier<BoundRecord> addresses) {}

    @Override
    public void nextSessionEpoch(LongConsumer then) {
        machine.heldUp(Happening.HELD_UP_BEFORE_A_WRITE);
        boolean anew = contents.epoch == 0 || world.sabotage != Sabotage.SESSION_IS_RESUMED;
        write(() -> contents.epoch += anew ? 1 : 0, () -> then.accept(contents.epoch));
    }

    @Override
    public void rehearse(Consumer<DiskRehearsal.Result> then) {
        DiskState state = machine.medium.state();
        if (state.isWritable() || state == DiskState.HUNG) {
            Duration takes = machine.medium.sync.plusMillis(1);
            machine.medium.whenWritable(() -> world.time.after(
                    takes, () -> machine.run(life, () -> then.accept(new DiskRehearsal.Result.Written(takes)))));
        } else {
            world.time.after(
                    Duration.ZERO,
                    () -> machine.run(life, () -> then.accept(new DiskRehearsal.Result.Failed(state, "simulated"))));
        }
    }

    void write(Runnable onDisk, Runnable then) {
        machine.medium.whenWritable(() -> writeNow(onDisk, then));
    }

    private void writeNow(Runnable onDisk, Runnable then) {
        boolean slow = chance.strikes(10, Happening.DISK_SLOW);
        Duration takes = Duration.ofMillis(slow ? chance.below(800) : 1 + chance.below(5))
                .plus(machine.medium.sync.multipliedBy(2));
        freeAt = Math.max(freeAt, world.time.now()) + takes.toNanos();
        underWay.add(onDisk);
        world.time.afterNanos(freeAt - world.time.now(), () -> {
            if (!underWay.remove(onDisk)) {
                return;
            }
            if (machine.life() == life) {
                onDisk.run();
                world.time.after(Duration.ofMillis(chance.below(3)), () -> tell(then));
            } else if (!machine.runs() && chance.below(2) == 0) {
                chance.happened(Happening.WRITE_NOT_TOLD);
                onDisk.run();
            } else {
                chance.happened(Happening.WRITE_LOST);
            }
        });
    }

    /** Completes the writes that are under way, as {@link FileJournal#close} does before an orderly exit. */
    void close() {
        if (freeAt - world.time.now() <= FileJournal.CLOSE_LIMIT.toNanos()) {
            underWay.forEach(Runnable::run);
            underWay.clear();
        }
    }

    /** The worst moment for a voter to crash: others act on what it promised, and it may remember none of it. */
    private void crashAfterAPromise() {
        if (chance.strikes(4, Happening.CRASHED_AFTER_A_PROMISE)) {
            world.time.after(chance.shortTime(), () -> world.crash(machine));
        }
    }

    private void tell(Runnable then) {
        if (machine.life() != life) {
            chance.happened(Happening.WRITE_NOT_TOLD);
        }
        machine.run(life, then);
    }
}
