package dev.quorumvip.agent.testkit;

import dev.quorumvip.agent.model.cluster.BoundRecord;
import dev.quorumvip.agent.quorum.founding.FoundingRecord;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.quorum.lease.PromisedRecord;
import dev.quorumvip.agent.quorum.lifecycle.Journal;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.quorum.proof.DiskRehearsal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** A disk that is done when the test says so. Belongs to the loop. */
public final class ScriptedJournal implements Journal {
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private final List<PromisedRecord> promised = new ArrayList<>();
    private final List<Instruction> instructions = new ArrayList<>();
    private long epoch;
    private boolean atOnce;

    /** From now on everything is on disk as it comes. */
    public void writeAtOnce() {
        atOnce = true;
        confirm();
    }

    /** All that was asked for is on disk now. */
    public void confirm() {
        while (!waiting.isEmpty()) {
            waiting.poll().run();
        }
    }

    /** Whether something is not on disk yet. */
    public boolean isWaiting() {
        return !waiting.isEmpty();
    }

    /** The records of promises asked for so far, in order. */
    public List<PromisedRecord> promised() {
        return List.copyOf(promised);
    }

    /** The instructions asked to be kept so far, in order. */
    public List<Instruction> instructions() {
        return List.copyOf(instructions);
    }

    @Override
    public void promised(PromisedRecord record, Runnable then) {
        promised.add(record);
        write(then);
    }

    @Override
    public void founding(FoundingRecord record, Runnable then) {
        write(then);
    }

    @Override
    public void instruction(Instruction instruction, Runnable then) {
        instructions.add(instruction);
        write(then);
    }

    @Override
    public void membership(Membership membership, Runnable then) {
        write(then);
    }

    @Override
    public void bound(Supplier<BoundRecord> addresses) {}

    @Override
    public void rehearse(Consumer<DiskRehearsal.Result> then) {
        then.accept(new DiskRehearsal.Result.Written(Duration.ZERO));
    }

    @Override
    public void nextSessionEpoch(LongConsumer then) {
        epoch++;
        long next = epoch;
        write(() -> then.accept(next));
    }

    private void write(Runnable then) {
        waiting.add(then);
        if (atOnce) {
            confirm();
        }
    }
}
