package dev.quorumvip.agent.linux.process;

import dev.quorumvip.agent.model.ClockSlew;
import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.serving.unit.UnitGroup;
import dev.quorumvip.agent.serving.unit.UnitSupervisor;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs units through quorumvip-units.socket. Each connection is an instance of a root service, bin/quorumvip-units, which describes
 * the requests. The kernel closes the connections of a killed agent.
 */
public final class SystemdUnits implements UnitSupervisor, AutoCloseable {
    public static final Path SOCKET = Path.of("/run/quorumvip-units.socket");

    private static final Logger LOG = LoggerFactory.getLogger(SystemdUnits.class);

    private static final Path UPTIME = Path.of("/proc/uptime");
    private static final Path DROP_INS = Path.of("/etc/systemd/system");
    private static final String GUARD = "zz-quorumvip.conf";

    /** TimeoutSec in quorumvip-units@.service. */
    private static final Duration ANSWER_WITHIN = Duration.ofMinutes(12);

    private static final String NO_ANSWER =
            "quorumvip-units@.service has not answered. It needs /bin/bash; see \"journalctl -u 'quorumvip-units@*'\"";

    private static final Executor TASKS = work -> Threads.task("units").start(work);

    private final Path socket;
    private final Map<String, UnitGroup> groups;
    private final MonotonicClock clock;
    private final Set<Connection> runs = ConcurrentHashMap.newKeySet();
    private boolean prepared;

    /** A line from the service: a keyword, and the rest. */
    private record Answer(String keyword, String rest) {
        static Answer of(String line) {
            String[] parts = line.split(" ", 2);
            return new Answer(parts[0], parts.length > 1 ? parts[1] : "");
        }
    }

    public SystemdUnits(Path socket, Map<String, UnitGroup> groups, MonotonicClock clock) {
        this.socket = socket;
        this.groups = Map.copyOf(groups);
        this.clock = clock;
    }

    /** Guards and stops the listed units in the background, and frees those that are not listed any more. */
    public void start() {
        if (groups.isEmpty() && !Files.exists(socket)) {
            return;
        }
        TASKS.execute(() -> {
            try {
                if (!groups.isEmpty() || anyUnitIsGuarded()) {
                    prepare();
                }
            } catch (IOException e) {
                LOG.atWarn().addKeyValue("reason", e.getMessage()).log("cannot control the units of VIPs");
            }
        });
    }

    private static boolean anyUnitIsGuarded() throws IOException {
        try (DirectoryStream<Path> guarded =
                Files.newDirectoryStream(DROP_INS, each -> Files.exists(each.resolve(GUARD)))) {
            return guarded.iterator().hasNext();
        }
    }

    /** Succeeds only once, because it stops all units. */
    private synchronized void prepare() throws IOException {
        if (!prepared) {
            ask("prepare " + String.join(";", UnitGroup.lines(groups)));
            prepared = true;
        }
    }

    @Override
    public Map<String, UnitGroup> groups() {
        return groups;
    }

    @Override
    public CompletableFuture<Optional<String>> check(String vip) {
        return CompletableFuture.supplyAsync(() -> problem(vip), TASKS);
    }

    private Optional<String> problem(String vip) {
        try {
            prepare();
            ask("check " + vip);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void ask(String request) throws IOException {
        LineSocket service = connect(request);
        Answer answer;
        try (service) {
            answer = Answer.of(service.read(ANSWER_WITHIN).orElse(""));
        } catch (IOException e) {
            throw new IOException(NO_ANSWER, e);
        }
        if (!answer.keyword().equals("ok")) {
            throw new IOException(answer.rest().isEmpty() ? NO_ANSWER : answer.rest());
        }
    }

    private LineSocket connect(String request) throws IOException {
        try {
            return LineSocket.open(socket, request);
        } catch (IOException e) {
            throw new IOException("quorumvip-units.socket is not available (" + e.getMessage() + ")", e);
        }
    }

    @Override
    public Run start(String vip, long deadlineNanos, Listener listener) {
        Connection run = new Connection(listener);
        try {
            LineSocket service = connect("run " + vip);
            run.service = Optional.of(service);
            runs.add(run);
            run.extend(deadlineNanos);
            TASKS.execute(() -> run.follow(service));
        } catch (IOException e) {
            listener.failed(String.valueOf(e.getMessage()));
            listener.stopped();
        }
        return run;
    }

    /** Stops all units, without waiting. */
    @Override
    public void close() {
        runs.forEach(Connection::stop);
    }

    private final class Connection implements Run {
        private final Listener listener;
        private Optional<LineSocket> service = Optional.empty();

        Connection(Listener listener) {
            this.listener = listener;
        }

        /** The service's clock is read first, so a pause between the two readings only shortens the time. */
        @Override
        public void extend(long deadlineNanos) {
            try {
                long uptimeMillis = 10
                        * Long.parseLong(
                                Files.readString(UPTIME).split(" ", 2)[0].replace(".", ""));
                long left = deadlineNanos - clock.nanos();
                if (service.isPresent() && left > 0) {
                    service.get()
                            .send("until " + (uptimeMillis + TimeUnit.NANOSECONDS.toMillis(ClockSlew.within(left))));
                }
            } catch (IOException e) {
                LOG.atDebug().setCause(e).log("cannot extend the deadline of units, so they stop");
            }
        }

        @Override
        public void stop() {
            try {
                if (service.isPresent()) {
                    service.get().endOutput();
                }
            } catch (IOException e) {
                LOG.atDebug().setCause(e).log("the connection to the units' service has already ended");
            }
        }

        void follow(LineSocket lines) {
            boolean expired = false;
            boolean stopped = false;
            try (lines) {
                while (!stopped) {
                    Answer answer = Answer.of(lines.read(Duration.ZERO).orElseThrow(() -> new IOException("closed")));
                    switch (answer.keyword()) {
                        case "started" -> listener.started();
                        case "failed" -> listener.failed(answer.rest());
                        case "expired" -> expired = true;
                        case "stopped" -> stopped = true;
                        default -> throw new IOException("unknown answer " + answer.keyword());
                    }
                }
            } catch (IOException e) {
                LOG.atWarn().addKeyValue("reason", e.getMessage()).log("systemd has not confirmed the stop of units");
            }
            runs.remove(this);
            if (!expired || !stopped) {
                // The listener ignores this after it has asked for the stop.
                listener.failed("quorumvip-units@.service has ended");
            }
            if (stopped) {
                listener.stopped();
            }
        }
    }
}
