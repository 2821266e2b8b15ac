package dev.quorumvip.agent.serving.connection;

import dev.quorumvip.agent.model.protocol.Clients;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.model.protocol.Clients.Neighbor;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.api.IpText;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The new holder's part: once an address is advertised, it asks the former holders' neighbors for their addresses and
 * tickles their connections. Both are harmless if the information is out of date, so they are simply repeated.
 */
final class Takeovers {
    private static final Logger LOG = LoggerFactory.getLogger(Takeovers.class);

    /** Neighbors learn the new MAC address first. Linux answers one tickle in 500 ms (tcp_invalid_ratelimit). */
    private static final List<Duration> TICKLES =
            Stream.of(10, 650, 2_000, 6_000, 20_000).map(Duration::ofMillis).toList();

    private static final List<Duration> SOLICITATIONS = List.of(Duration.ZERO, Duration.ofSeconds(1));

    /** Clients of an address are forgotten this long after the last news of them. */
    private static final Duration REMEMBERED = Duration.ofSeconds(30);

    /** Each solicitation adds an entry to the neighbor's table, which by default has room for 1,024. */
    static final int MOST_SOLICITED_ADDRESSES = 32;

    /** Leaves room for an outdated list beside a full one. */
    private static final int MOST_CONNECTIONS = 2 * ConnectionKeeper.MOST_CONNECTIONS;

    private static final int TICKLES_TOGETHER = 128;
    private static final int SOLICITATIONS_TOGETHER = 32;
    private static final Duration PAUSE = Duration.ofMillis(1);
    private static final Duration LOG_WITHIN = Duration.ofMillis(500);

    private final AgentLoop loop;
    private final ConnectionTable kernel;
    private final Function<InetAddress, AddressPolicy> policies;
    private final BiConsumer<ServedAddress, List<Neighbor>> solicit;
    private final Consumer<IOException> failures;
    private final Map<InetAddress, Takeover> takeovers = new HashMap<>();
    private final Queue<Runnable> steps = new ArrayDeque<>();
    private final Alarm nextStep;
    private final Alarm log;
    private Map<InetAddress, ServedAddress> held = Map.of();
    private int known;

    private static final class Takeover {
        private final Set<Connection> connections = new LinkedHashSet<>();
        private final Set<Neighbor> neighbors = new LinkedHashSet<>();
        /** Null until the address is advertised here. */
        private @Nullable ServedAddress served;

        private boolean solicited;
        private int unlogged;
        private long heardNanos;
    }

    Takeovers(
            AgentLoop loop,
            ConnectionTable kernel,
            Function<InetAddress, AddressPolicy> policies,
            BiConsumer<ServedAddress, List<Neighbor>> solicit,
            Consumer<IOException> failures) {
        this.loop = loop;
        this.kernel = kernel;
        this.policies = policies;
        this.solicit = solicit;
        this.failures = failures;
        this.nextStep = new Alarm(loop, this::step);
        this.log = new Alarm(loop, this::log);
    }

    /** This node now holds exactly these addresses. */
    void holds(Map<InetAddress, ServedAddress> now) {
        held = now;
        takeovers.forEach((ip, takeover) -> {
            ServedAddress served = now.get(ip);
            if (takeover.served == null && served != null && served.advertised()) {
                takeover.served = served;
                begin(takeover, served, List.copyOf(takeover.connections), List.copyOf(takeover.neighbors));
            }
        });
        takeovers.values().removeIf(takeover -> takeover.served != null && !isCurrent(takeover.served));
        count();
    }

    /** Adds clients of former holders. Those of an address that is not advertised yet wait for that. */
    void add(Clients clients) {
        Set<InetAddress> ips = new LinkedHashSet<>();
        clients.connections().forEach(each -> ips.add(each.local()));
        clients.neighbors().forEach(each -> ips.add(each.vip()));
        ips.forEach(ip -> add(ip, clients.of(Set.of(ip))));
    }

    private void add(InetAddress ip, Clients clients) {
        Takeover takeover = takeovers.computeIfAbsent(ip, first -> new Takeover());
        takeover.heardNanos = loop.now();
        List<Connection> connections = new ArrayList<>();
        for (Connection each : clients.connections()) {
            if (known < MOST_CONNECTIONS && takeover.connections.add(each)) {
                connections.add(each);
                known++;
            }
        }
        List<Neighbor> neighbors = new ArrayList<>();
        for (Neighbor each : clients.neighbors()) {
            if (takeover.neighbors.size() < ConnectionKeeper.MOST_NEIGHBORS && takeover.neighbors.add(each)) {
                neighbors.add(each);
            }
        }
        ServedAddress served = held.get(ip);
        if (served != null && served.advertised()) {
            takeover.served = served;
            begin(takeover, served, connections, neighbors);
        }
    }

    void expire() {
        long now = loop.now();
        // An advertisement may take long, for example by a cloud's API.
        if (takeovers
                .entrySet()
                .removeIf(each -> now - each.getValue().heardNanos > REMEMBERED.toNanos()
                        && (each.getValue().served != null || !held.containsKey(each.getKey())))) {
            count();
        }
    }

    private void count() {
        known = takeovers.values().stream()
                .mapToInt(each -> each.connections.size())
                .sum();
    }

    private void begin(
            Takeover takeover, ServedAddress served, List<Connection> connections, List<Neighbor> neighbors) {
        AddressPolicy policy = policies.apply(served.ip());
        if (policy.layer2() && !neighbors.isEmpty() && maySolicit(takeover)) {
            for (Duration delay : SOLICITATIONS) {
                inSteps(delay, served, neighbors, SOLICITATIONS_TOGETHER, some -> solicit.accept(served, some));
            }
        }
        if (policy.resets() && !connections.isEmpty()) {
            for (int i = 0; i < TICKLES.size(); i++) {
                int attempt = i;
                inSteps(TICKLES.get(i), served, connections, TICKLES_TOGETHER, some -> tickle(served, some, attempt));
            }
            takeover.unlogged += connections.size();
            log.within(LOG_WITHIN);
        }
    }

    private boolean maySolicit(Takeover takeover) {
        takeover.solicited = takeover.solicited
                || takeovers.values().stream().filter(each -> each.solicited).count() < MOST_SOLICITED_ADDRESSES;
        return takeover.solicited;
    }

    /** Does the work for a few items at a time, while the address is held. */
    private <T> void inSteps(Duration delay, ServedAddress served, List<T> all, int together, Consumer<List<T>> work) {
        loop.after(delay, () -> {
            for (int from = 0; from < all.size(); from += together) {
                List<T> some = all.subList(from, Math.min(all.size(), from + together));
                steps.add(() -> {
                    if (isCurrent(served)) {
                        work.accept(some);
                    }
                });
            }
            nextStep.within(PAUSE);
        });
    }

    private void step() {
        steps.remove().run();
        if (!steps.isEmpty()) {
            nextStep.after(PAUSE);
        }
    }

    private boolean isCurrent(ServedAddress served) {
        return served.equals(held.get(served.ip()));
    }

    private void tickle(ServedAddress served, List<Connection> connections, int attempt) {
        try {
            kernel.tickle(connections, served.interfaceIndex(), attempt);
        } catch (IOException e) {
            failures.accept(e);
        }
    }

    private void log() {
        takeovers.forEach((ip, takeover) -> {
            if (takeover.unlogged > 0) {
                LOG.atInfo()
                        .addKeyValue("address", IpText.of(ip))
                        .addKeyValue("connections", takeover.unlogged)
                        .log("resetting connections that were open on the VIP's former holder");
                takeover.unlogged = 0;
            }
        });
    }
}
