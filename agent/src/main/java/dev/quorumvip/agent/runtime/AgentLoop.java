package dev.quorumvip.agent.runtime;

import dev.quorumvip.agent.model.MonotonicClock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The thread that owns the agent's state. All other threads submit tasks to it.
 *
 * <p>The queue is bounded. When it is full, {@link #offer} drops the task, which suits datagrams that will be resent, and
 * {@link #ask} fails immediately, which suits user requests. A {@link Signal} and a {@link #deliver}ed outcome are never lost.
 *
 * <p>{@linkplain #offerUrgent Urgent work} runs between any two other tasks, so it waits for at most one of them, regardless of
 * the queue length.
 *
 * <p>While a task is blocked in a kernel call, a {@link StandIn} runs urgent work and all other {@link LeaseWork}.
 */
public final class AgentLoop implements AutoCloseable {
    /** Enough for a few seconds of a large cluster's datagrams. */
    private static final int QUEUE_CAPACITY = 8_192;

    /** After this many consecutive urgent tasks, other work runs, so that a flood cannot delay a lease's deadline. */
    static final int URGENT_IN_A_ROW = 64;

    /** The longest sleep while a task is waiting {@linkplain #whenAwakeAfter for the loop to wake up}. */
    private static final Duration LONGEST_SLEEP = Duration.ofMillis(250);

    /** Keeps a lasting failure from using a whole CPU. */
    private static final Duration BEFORE_RESTART = Duration.ofSeconds(1);

    private final BlockingQueue<Runnable> queue = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
    private final Queue<Runnable> urgent = new LinkedBlockingQueue<>(QUEUE_CAPACITY);
    private final PriorityQueue<Timer> timers = new PriorityQueue<>(Timer.EARLIEST_FIRST);
    private final PriorityQueue<Timer> patient = new PriorityQueue<>(Timer.EARLIEST_FIRST);
    private final Queue<Runnable> completions = new ConcurrentLinkedQueue<>();
    private final List<Signal> signals = new CopyOnWriteArrayList<>();
    private final MonotonicClock clock;
    private final Consumer<Throwable> faults;
    private final AtomicLong dropped = new AtomicLong();
    private final Thread thread;
    private final long origin;
    private volatile boolean closed;
    private volatile @Nullable Runnable restart;
    private Optional<Duration> waited = Optional.empty();

    /** @param faults receives any exception from a task. The loop's state may be inconsistent after that */
    public AgentLoop(String name, MonotonicClock clock, Consumer<Throwable> faults) {
        this(name, clock, faults, Threads.essential(name).factory());
    }

    /** @param threads creates the loop's thread */
    public AgentLoop(String name, MonotonicClock clock, Consumer<Throwable> faults, ThreadFactory threads) {
        this.clock = clock;
        this.faults = faults;
        this.origin = clock.nanos();
        this.thread = threads.newThread(this::run);
        thread.setName(name);
    }

    public void start() {
        thread.start();
    }

    /**
     * Lets the loop continue after a task has failed. It then discards all timers and queued tasks, pauses, and runs {@code work},
     * which must replace the state that the tasks use, including each {@link Alarm}.
     */
    public void restartWith(Runnable work) {
        restart = work;
    }

    /** Whether the loop was started and has not ended. */
    public boolean running() {
        return thread.isAlive();
    }

    public long now() {
        return clock.nanos();
    }

    /** Queues a task that may be dropped. Returns false if it was dropped. */
    public boolean offer(Runnable work) {
        return offerTo(queue, work);
    }

    /** Like {@code offer}, for a task that a lease depends on. It takes priority over all other tasks. */
    public boolean offerUrgent(LeaseWork work) {
        boolean taken = offerTo(urgent, work);
        if (taken) {
            wakeUp();
        }
        return taken;
    }

    private boolean offerTo(Queue<Runnable> waiting, Runnable work) {
        boolean taken = !closed && waiting.offer(work);
        if (!taken) {
            dropped.incrementAndGet();
        }
        return taken;
    }

    /** Wakes the loop. If the queue is full, the loop is already awake. */
    private void wakeUp() {
        queue.offer((LeaseWork) () -> {});
    }

    /** Queues the completion of work that the loop itself started. It is never dropped, and runs before other queued tasks. */
    public void deliver(Runnable outcome) {
        completions.add(outcome);
        wakeUp();
    }

    /**
     * Runs a query on the loop. The result fails immediately if the queue is full or the loop has stopped. It also fails with any
     * exception that the query throws.
     */
    public <T> CompletableFuture<T> ask(Supplier<T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        if (!offer(() -> answerWith(answer, question))) {
            answer.completeExceptionally(new RejectedExecutionException("the agent is too busy, or stopping"));
        }
        return answer;
    }

    /** Like {@code ask}, for a query with an asynchronous result. */
    @SuppressWarnings("FutureReturnValueIgnored") // the future is returned
    public <T> CompletableFuture<T> askForLater(Supplier<CompletableFuture<T>> question) {
        return ask(question).thenCompose(answer -> answer);
    }

    /**
     * Runs {@code then} on this loop when the future is done, with its result or its exception; the other one is null.
     */
    public <T> void whenDone(CompletableFuture<T> future, BiConsumer<? super T, ? super Throwable> then) {
        var unused = future.whenComplete((result, failure) -> deliver(() -> then.accept(result, failure)));
    }

    /** Runs a query. An exception is passed to the caller, and the loop continues. */
    private static <T> void answerWith(CompletableFuture<T> answer, Supplier<T> question) {
        try {
            answer.complete(question.get());
        } catch (RuntimeException e) {
            answer.completeExceptionally(e);
        }
    }

    /** Creates a signal, which runs {@code work} after it was raised, even if the queue is full. */
    public Signal signal(Runnable work) {
        Signal signal = new Signal(work);
        signals.add(signal);
        return signal;
    }

    /** Runs {@code work} when the clock reaches {@code nanos}, or now if that has passed. Must be called on the loop. */
    public void at(long nanos, LeaseWork work) {
        long left = nanos - clock.nanos();
        if (left <= 0) {
            work.run();
        } else {
            after(Duration.ofNanos(left), work);
        }
    }

    /** Runs {@code work} once after {@code delay}. Must be called on the loop. */
    public void after(Duration delay, Runnable work) {
        startTimer(delay, work);
    }

    /**
     * Runs {@code work} once, the next time the loop is awake after {@code delay}, and at most 250 ms late. A wake-up costs more
     * than most tasks. Must be called on the loop.
     */
    public void whenAwakeAfter(Duration delay, Runnable work) {
        patient.add(timer(delay, work));
    }

    /** Like {@link #after}; the result can be passed to {@link #cancel}. */
    Timer startTimer(Duration delay, Runnable work) {
        Timer timer = timer(delay, work);
        timers.add(timer);
        return timer;
    }

    /** The nanoseconds until the timer is due; negative if it is overdue. */
    long until(Timer timer) {
        return timer.order - (clock.nanos() - origin);
    }

    void cancel(Timer timer) {
        timers.remove(timer);
    }

    private Timer timer(Duration delay, Runnable work) {
        return new Timer(clock.nanos() + delay.toNanos() - origin, work);
    }

    /**
     * Runs {@code work} now, and then repeatedly {@linkplain #whenAwakeAfter when the loop is awake} after {@code interval},
     * counted from its last run. Must be called on the loop.
     */
    public void every(Duration interval, Runnable work) {
        work.run();
        whenAwakeAfter(interval, () -> every(interval, work));
    }

    public int depth() {
        return queue.size();
    }

    /** The number of tasks that were dropped because the queue was full. */
    public long dropped() {
        return dropped.get();
    }

    /** Stops the loop. Waits at most two seconds for the current task. */
    @Override
    public void close() {
        closed = true;
        if (Thread.currentThread() == thread || !running()) {
            return;
        }
        wakeUp();
        try {
            thread.join(Duration.ofSeconds(2));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            runUntilFailure(() -> {});
            for (Runnable again = restart; again != null && !closed; again = restart) {
                Thread.sleep(BEFORE_RESTART);
                List.of(queue, urgent, completions, timers, patient).forEach(Queue::clear);
                // Signals that were raised meanwhile have lost their wake-up.
                wakeUp();
                runUntilFailure(again);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void runUntilFailure(Runnable first) throws InterruptedException {
        try {
            first.run();
            while (!closed) {
                turn(queue.poll(untilNextTimer(), TimeUnit.NANOSECONDS));
                catchUp();
            }
        } catch (RuntimeException | Error e) {
            faults.accept(e);
        }
    }

    /**
     * Runs the tasks that were queued during a turn, before signals run again. With many VIPs, a signal takes tens of
     * milliseconds and is raised constantly. If only one task ran after each signal, the queue would grow for seconds.
     *
     * <p>The last task stays in the queue, so that the next turn follows immediately.
     */
    private void catchUp() {
        for (int waiting = queue.size(); waiting > 1 && !closed; waiting--) {
            runWhatCannotWait();
            runWithOutcomes(queue.poll());
        }
    }

    /**
     * Runs all work that is due, and {@code work}. Other threads may call it only if the loop's own thread was never
     * started.
     */
    public void turn(@Nullable Runnable work) {
        runUrgent();
        // Timers come next, so that the deadline of a lease does not wait for a full queue.
        long now = clock.nanos() - origin;
        runDue(timers, now);
        runDue(patient, now);
        signals.forEach(Signal::runIfRaised);
        runWithOutcomes(work);
    }

    /** Runs all work that is due or queued, without waiting for more. For hosts that never start the loop's thread. */
    public void turnQueued() {
        turn(queue.poll());
        catchUp();
        if (!queue.isEmpty()) {
            turn(queue.poll());
        }
    }

    /**
     * Runs the {@link LeaseWork} that is due. Call only while the loop's own thread is blocked in a kernel call.
     *
     * @param duration how long that call has taken so far
     */
    public void turnWhileWaiting(Duration duration) {
        if (closed) {
            return;
        }
        waited = Optional.of(duration);
        runUrgent();
        long now = clock.nanos() - origin;
        for (Timer timer : List.copyOf(timers)) {
            if (timer.work instanceof LeaseWork && timer.order <= now && timers.remove(timer)) {
                timer.work.run();
            }
        }
        runLeaseWork(queue);
        runLeaseWork(completions);
        waited = Optional.empty();
        wakeUp();
    }

    private static void runLeaseWork(Queue<Runnable> waiting) {
        for (Runnable work : List.copyOf(waiting)) {
            if (work instanceof LeaseWork && waiting.remove(work)) {
                work.run();
            }
        }
    }

    /** How long the loop's thread has been blocked in a kernel call. Empty unless the current task runs during such a call. */
    public Optional<Duration> waited() {
        return waited;
    }

    private void runWithOutcomes(@Nullable Runnable work) {
        for (Runnable outcome = completions.poll(); outcome != null; outcome = completions.poll()) {
            outcome.run();
            runWhatCannotWait();
        }
        if (work != null) {
            work.run();
        }
    }

    private void runWhatCannotWait() {
        runUrgent();
        runDue(timers, clock.nanos() - origin);
    }

    private void runUrgent() {
        for (int left = Math.min(urgent.size(), URGENT_IN_A_ROW); left > 0 && !urgent.isEmpty(); left--) {
            urgent.remove().run();
        }
    }

    private void runDue(PriorityQueue<Timer> waiting, long now) {
        for (@Nullable Timer due = waiting.peek(); due != null && due.order <= now; due = waiting.peek()) {
            waiting.remove(due);
            due.work.run();
            runUrgent();
        }
    }

    private long untilNextTimer() {
        @Nullable Timer next = timers.peek();
        long longest = patient.isEmpty() ? Long.MAX_VALUE : LONGEST_SLEEP.toNanos();
        return next == null ? longest : Math.clamp(until(next), 0, longest);
    }

    /** A scheduled task. Timers are compared by identity. */
    static final class Timer {
        private static final Comparator<Timer> EARLIEST_FIRST = Comparator.comparingLong(timer -> timer.order);

        private final long order;
        private final Runnable work;

        private Timer(long order, Runnable work) {
            this.order = order;
            this.work = work;
        }
    }

    /** See {@link AgentLoop#signal}. */
    public final class Signal {
        private final Runnable work;
        private final AtomicBoolean raised = new AtomicBoolean();

        private Signal(Runnable work) {
            this.work = work;
        }

        /** Schedules the work to run soon. Several calls before it runs are coalesced. Thread-safe and non-blocking. */
        public void raise() {
            if (raised.compareAndSet(false, true)) {
                wakeUp();
            }
        }

        private void runIfRaised() {
            if (raised.getAndSet(false)) {
                work.run();
                runWhatCannotWait();
            }
        }
    }
}
