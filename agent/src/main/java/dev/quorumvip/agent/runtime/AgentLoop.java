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
 * The single thread that owns the agent's state. All other threads pass it their work.
 *
 * <p>The length of its queue is limited. When it is full, {@link #offer} drops work, which is for datagrams that will
 * be repeated, and {@link #ask} fails immediately, which is for requests of users. A {@link Signal} and a {@link
 * #deliver}ed outcome are never lost.
 *
 * <p>{@linkplain #offerUrgent Urgent work} runs between any two other pieces of work. So it waits for one of them, however
 * many there are.
 *
 * <p>While a piece of work waits for the kernel, a {@link StandIn} runs urgent work and all other {@link LeaseWork}.
 */
public final class AgentLoop implements AutoCloseable {
    /** Enough for some seconds of a large cluster's datagrams. */
    private static final int QUEUE_CAPACITY = 8_192;

    /** After this many urgent pieces another one runs, so that a flood of them cannot hold up a lease's deadline. */
    static final int URGENT_IN_A_ROW = 64;

    /** How long the loop sleeps at most while work waits {@linkplain #whenAwakeAfter for it to be awake}. */
    private static final Duration LONGEST_SLEEP = Duration.ofMillis(250);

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
    private Optional<Duration> waited = Optional.empty();

    /** @param faults is given any exception of the work. The loop's state may be wrong after that */
    public AgentLoop(String name, MonotonicClock clock, Consumer<Throwable> faults) {
        this(name, clock, faults, Thread::new);
    }

    /** @param threads makes the loop's thread */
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

    /** Whether the loop was started and has not ended. */
    public boolean running() {
        return thread.isAlive();
    }

    public long now() {
        return clock.nanos();
    }

    /** Runs work that may be dropped. Returns false if it was. */
    public boolean offer(Runnable work) {
        return offerTo(queue, work);
    }

    /** The same for work that a lease depends on. It overtakes all other work. */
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

    /** If the queue is full, the loop is awake already. */
    private void wakeUp() {
        queue.offer((LeaseWork) () -> {});
    }

    /** Runs the outcome of something that the loop itself has started. It is never dropped, and runs before queued work. */
    public void deliver(Runnable outcome) {
        completions.add(outcome);
        wakeUp();
    }

    /**
     * Reads the loop's state. The result fails immediately if the queue is full or the loop has ended, and with any
     * exception of the question.
     */
    public <T> CompletableFuture<T> ask(Supplier<T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        if (!offer(() -> answerWith(answer, question))) {
            answer.completeExceptionally(new RejectedExecutionException("the agent is too busy, or stopping"));
        }
        return answer;
    }

    /** The same for a question whose answer comes later. */
    @SuppressWarnings("FutureReturnValueIgnored") // it is what this returns
    public <T> CompletableFuture<T> askForLater(Supplier<CompletableFuture<T>> question) {
        return ask(question).thenCompose(answer -> answer);
    }

    /**
     * Runs {@code then} on this loop when the future is done, with its result or its exception; the other one is null.
     */
    public <T> void whenDone(CompletableFuture<T> future, BiConsumer<? super T, ? super Throwable> then) {
        var unused = future.whenComplete((result, failure) -> deliver(() -> then.accept(result, failure)));
    }

    /** Answers a question. An exception goes to the caller, and the loop continues. */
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

    /** Runs {@code work} as soon as the clock has this reading: now, if it has passed. Call it only on the loop's thread. */
    public void at(long nanos, LeaseWork work) {
        long left = nanos - clock.nanos();
        if (left <= 0) {
            work.run();
        } else {
            after(Duration.ofNanos(left), work);
        }
    }

    /** Runs {@code work} once after {@code delay}. Call it only on the loop's thread. */
    public void after(Duration delay, Runnable work) {
        startTimer(delay, work);
    }

    /**
     * Runs {@code work} once when {@code delay} has passed and the loop is awake for something else, at most 250 ms later.
     * Waking up costs more than most work. Call it only on the loop's thread.
     */
    public void whenAwakeAfter(Duration delay, Runnable work) {
        patient.add(timer(delay, work));
    }

    /** Like {@link #after}; the result is for {@link #cancel}. */
    Timer startTimer(Duration delay, Runnable work) {
        Timer timer = timer(delay, work);
        timers.add(timer);
        return timer;
    }

    /** In nanoseconds; negative if it is overdue. */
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
     * Runs {@code work} now, and then again and again {@linkplain #whenAwakeAfter when the loop is awake} after
     * {@code interval}, counted from its last run. Call it only on the loop's thread.
     */
    public void every(Duration interval, Runnable work) {
        work.run();
        whenAwakeAfter(interval, () -> every(interval, work));
    }

    public int depth() {
        return queue.size();
    }

    /** How many pieces of work were dropped because the queue was full. */
    public long dropped() {
        return dropped.get();
    }

    /** Ends the loop. Waits for the current work, at most two seconds. */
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
            while (!closed) {
                turn(queue.poll(untilNextTimer(), TimeUnit.NANOSECONDS));
                catchUp();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            faults.accept(e);
        }
    }

    /**
     * Runs the work that has queued up during a turn, before signals run again. With many VIPs a signal takes tens of
     * milliseconds and is raised all the time. With one piece after each, the queue would grow for seconds.
     *
     * <p>The last piece stays in the queue, so that the next turn follows at once.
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
     * Runs the {@link LeaseWork} that is due. Call it only while the loop's own thread waits in a call to the kernel.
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

    /** For how long other work has been waiting for the kernel. Empty unless the current work runs in the middle of that. */
    public Optional<Duration> waited() {
        return waited;
    }

    /** Runs {@code work} now or, if other work waits for the kernel, after that work has ended. */
    public void unlessWaiting(Runnable work) {
        if (waited.isPresent()) {
            deliver(work);
        } else {
            work.run();
        }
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

    /** Work that waits for its time. Two are never equal. */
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

        /**
         * Makes the loop run the work soon. If it is raised several times before that, the work runs once. Any thread
         * may call it, and it never waits.
         */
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
