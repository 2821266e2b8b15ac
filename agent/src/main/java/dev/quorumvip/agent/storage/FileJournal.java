package dev.quorumvip.agent.storage;

import dev.quorumvip.agent.model.cluster.BoundRecord;
import dev.quorumvip.agent.model.cluster.FenceRecord;
import dev.quorumvip.agent.model.finding.DiskState;
import dev.quorumvip.agent.quorum.founding.FoundingRecord;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.quorum.lease.PromisedRecord;
import dev.quorumvip.agent.quorum.lifecycle.Journal;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.quorum.proof.DiskRehearsal;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.DiskLatency;
import dev.quorumvip.agent.runtime.FileErrors;
import dev.quorumvip.agent.runtime.LeaseWork;
import dev.quorumvip.agent.runtime.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The journal in the data directory. A single thread writes, so that records reach the disk in the order of the calls.
 * It waits while the disk is full or read-only.
 */
public final class FileJournal implements Journal, AutoCloseable {
    /** How long {@link #close} waits for the records that are not written yet. */
    public static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);

    /** A write syncs its file, and then the directory. */
    private static final int SYNCS = 2;

    private final DataDirectory directory;
    private final AgentLoop loop;
    private final DiskLatency disk;
    private final Consumer<Duration> written;
    private final Consumer<Throwable> faults;
    private final Waiting waiting = new Waiting();
    private volatile @Nullable StorageException refused;
    private final AtomicReference<@Nullable Supplier<BoundRecord>> newestBound = new AtomicReference<>();
    private final AtomicReference<@Nullable FenceRecord> newestFenced = new AtomicReference<>();
    private final ExecutorService writer =
            Executors.newSingleThreadExecutor(Threads.essential("journal").factory());

    /**
     * @param written is given the duration of each write, including fsync
     * @param faults is told when a write has failed for good; the agent must not act on that record, and has to end
     */
    public FileJournal(
            DataDirectory directory,
            AgentLoop loop,
            DiskLatency disk,
            Consumer<Duration> written,
            Consumer<Throwable> faults) {
        this.directory = directory;
        this.loop = loop;
        this.disk = disk;
        this.written = written;
        this.faults = faults;
    }

    /**
     * Each record contains everything in the records before it. So only the newest of those that wait for the disk is
     * written; on a slow disk they would otherwise queue up for minutes.
     */
    @Override
    public void promised(PromisedRecord record, Runnable then) {
        synchronized (waiting) {
            waiting.record = record;
            waiting.then.add(then);
            if (waiting.then.size() > 1) {
                return;
            }
        }
        submit(() -> {
            VoterPromises newest;
            List<Runnable> all;
            synchronized (waiting) {
                newest = VoterPromises.of(Objects.requireNonNull(waiting.record));
                all = List.copyOf(waiting.then);
                waiting.then.clear();
            }
            // The leader repeats its request while the first write lasts.
            if (!directory.voterPromises().value().equals(Optional.of(newest))) {
                patiently(() -> directory.voterPromises().write(newest));
            }
            loop.deliver((LeaseWork) () -> all.forEach(Runnable::run));
        });
    }

    /** Promises that are not on the disk yet, and what to run once they are. */
    private static final class Waiting {
        private @Nullable PromisedRecord record;
        private final List<Runnable> then = new ArrayList<>();
    }

    @Override
    public void founding(FoundingRecord record, Runnable then) {
        write(() -> directory.foundingPromise().write(new FoundingPromise(record.toText())), then);
    }

    @Override
    public void instruction(Instruction instruction, Runnable then) {
        write(() -> directory.instruction().write(StoredInstruction.of(instruction)), then);
    }

    @Override
    public void membership(Membership membership, Runnable then) {
        write(() -> directory.membership().write(membership), then);
    }

    /** Only the newest of the records that wait for the disk is written, because nothing depends on the others. */
    @Override
    public void bound(Supplier<BoundRecord> addresses) {
        if (newestBound.getAndSet(addresses) == null) {
            submit(() -> {
                BoundRecord newest =
                        Objects.requireNonNull(newestBound.getAndSet(null)).get();
                patiently(() -> directory.bound().write(newest));
            });
        }
    }

    /** Any thread may call this. As with {@link #bound}, only the newest record is written. */
    public void fenced(FenceRecord record) {
        if (newestFenced.getAndSet(record) == null) {
            submit(() -> {
                FenceRecord newest = Objects.requireNonNull(newestFenced.getAndSet(null));
                patiently(() -> directory.fenced().write(newest));
            });
        }
    }

    @Override
    public void nextSessionEpoch(LongConsumer then) {
        submit(() -> patiently(() -> {
            long epoch = directory.sessionSequence().next();
            loop.deliver(() -> then.accept(epoch));
        }));
    }

    /** While another write waits for a full or read-only disk, its failure is the result. */
    @Override
    public void rehearse(Consumer<DiskRehearsal.Result> then) {
        StorageException known = refused;
        if (known != null) {
            loop.deliver(() -> then.accept(failed(known)));
            return;
        }
        submit(() -> {
            DiskRehearsal.Result result = rehearsed();
            loop.deliver(() -> then.accept(result));
        });
    }

    private DiskRehearsal.Result rehearsed() {
        directory.reserve().refill();
        long begun = loop.now();
        try {
            AtomicBoolean onReserve = new AtomicBoolean();
            disk.measure(1, () -> onReserve.set(directory.rehearse()));
            return new DiskRehearsal.Result.Written(Duration.ofNanos(loop.now() - begun), onReserve.get());
        } catch (StorageException e) {
            return failed(e);
        }
    }

    private static DiskRehearsal.Result failed(StorageException failure) {
        DiskState state = switch (failure.what()) {
            case FULL -> DiskState.FULL;
            case READ_ONLY -> DiskState.READ_ONLY;
            default -> DiskState.FAILING;
        };
        return new DiskRehearsal.Result.Failed(
                state, failure.getCause() instanceof IOException io ? FileErrors.withFile(io) : "");
    }

    /** Waits until all records are written, at most {@link #CLOSE_LIMIT}. */
    @Override
    public void close() {
        writer.shutdown();
        try {
            if (!writer.awaitTermination(CLOSE_LIMIT.toNanos(), TimeUnit.NANOSECONDS)) {
                writer.shutdownNow();
            }
        } catch (InterruptedException e) {
            writer.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }

    private void write(WaitingWrite.Write<RuntimeException> write, Runnable then) {
        submit(() -> {
            patiently(write);
            loop.deliver(then);
        });
    }

    private void patiently(WaitingWrite.Write<RuntimeException> write) {
        long begun = loop.now();
        WaitingWrite.run(directory.path(), () -> !writer.isShutdown(), () -> {
            try {
                disk.measure(SYNCS, write::run);
                refused = null;
            } catch (StorageException e) {
                refused = e;
                throw e;
            }
        });
        written.accept(Duration.ofNanos(loop.now() - begun));
    }

    private void submit(Runnable work) {
        try {
            writer.execute(() -> {
                try {
                    work.run();
                } catch (RuntimeException e) {
                    // A stopping agent does not wait for the disk, and sends nothing that depends on the write.
                    if (!writer.isShutdown()) {
                        faults.accept(e);
                    }
                }
            });
        } catch (RejectedExecutionException e) {
            // The agent is stopping and sends nothing any more that depends on this write.
        }
    }
}
