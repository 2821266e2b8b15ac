package dev.quorumvip.agent.serving.connection;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.ClientMessage;
import dev.quorumvip.agent.model.protocol.ClientMessage.AskClients;
import dev.quorumvip.agent.model.protocol.ClientMessage.AskLocations;
import dev.quorumvip.agent.model.protocol.ClientMessage.Fate;
import dev.quorumvip.agent.model.protocol.ClientMessage.FormerClients;
import dev.quorumvip.agent.model.protocol.ClientMessage.ListPage;
import dev.quorumvip.agent.model.protocol.ClientMessage.ListStored;
import dev.quorumvip.agent.model.protocol.ClientMessage.Location;
import dev.quorumvip.agent.model.protocol.ClientMessage.Locations;
import dev.quorumvip.agent.model.protocol.ClientMessage.Released;
import dev.quorumvip.agent.model.protocol.ClientPage;
import dev.quorumvip.agent.model.protocol.Clients;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.model.protocol.Clients.Neighbor;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resets the connections to an address when it moves (docs/adr/0027). It runs on its own loop and reacts after the holder has
 * acted, so no bind or release waits for it.
 *
 * <ul>
 *   <li>While this node holds addresses, it shares the list of their clients with the voters.
 *   <li>After it has advertised an address, it asks the voters for the former clients: see {@link Takeovers}.
 *   <li>After it has released an address that has connections, it asks the voters where the address is now: see
 *       {@link Leftovers}.
 * </ul>
 */
public final class ConnectionKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionKeeper.class);

    /** The limit across all VIPs of a node. This many connections take about 3 MiB of heap, and up to 800 datagrams. */
    static final int MOST_CONNECTIONS = 20_000;

    static final int MOST_NEIGHBORS = 1_024;

    private static final Duration TICK = Duration.ofMillis(250);

    /** A node without addresses only needs to expire old lists. */
    private static final Duration IDLE_TICK = Duration.ofSeconds(5);

    /** Longer than the clients of a released address stay listed. */
    private static final Duration IDLE_AFTER = Duration.ofSeconds(30);

    /** The retries cover a final list that was still in flight, and lost datagrams. */
    private static final List<Duration> ASK_CLIENTS =
            Stream.of(0, 300, 1_500).map(Duration::ofMillis).toList();

    private static final Duration FIRST_POLL = Duration.ofMillis(10);
    private static final Duration LONGEST_POLL = Duration.ofMillis(400);

    /** How long a stopping agent waits to learn where its VIPs have moved. */
    private static final Duration STOP_WAIT = Duration.ofSeconds(1);

    /** The rest of the agent. Its methods are called on this class's loop. */
    public interface Member {
        /** The voters to which messages can be sent, which may include this node. */
        Collection<ClusterAddress> voters();

        /** The epoch of the last session that this run of the agent has opened; 0 before the first. */
        long epoch();

        ClusterState replica();

        void send(ClusterAddress to, ClientMessage message);

        /** Sends each neighbor a request from the address, provided that this node may still hold it. */
        void solicit(ServedAddress address, List<Neighbor> neighbors);
    }

    private final ClusterAddress self;
    private final AgentLoop loop;
    private final ConnectionTable kernel;
    private final Member member;
    private final long list;
    private final Mailer mailer;
    private final OwnClients own;
    private final ListPublisher publisher;
    private final ListStore store = new ListStore();
    private final Takeovers takeovers;
    private final Leftovers leftovers;
    private final Alarm poll;
    private final Alarm nextTick;
    private Map<InetAddress, AddressPolicy> policies = new HashMap<>();
    private Map<InetAddress, ServedAddress> held = Map.of();
    private List<Released> listedLeftovers = List.of();
    private Duration pollPause = FIRST_POLL;
    private boolean definitionsKnown;
    private long busyNanos;

    public ConnectionKeeper(ClusterAddress self, AgentLoop loop, ConnectionTable kernel, Member member) {
        this.self = self;
        this.loop = loop;
        this.kernel = kernel;
        this.member = member;
        this.list = loop.now();
        this.mailer = new Mailer(loop, member::send);
        this.own = new OwnClients(kernel, this::policyOf);
        this.publisher = new ListPublisher(list, mailer::send);
        this.takeovers = new Takeovers(loop, kernel, this::policyOf, member::solicit, this::failed);
        this.leftovers = new Leftovers(loop, kernel, this::policyOf, this::failed);
        this.poll = new Alarm(loop, this::askLocations);
        this.nextTick = new Alarm(loop, this::tick);
        this.busyNanos = loop.now();
    }

    /** @param before the addresses that the agent's previous run held when it ended */
    public void start(Collection<ServedAddress> before) {
        own.holds(List.of(), loop.now());
        recordLeftovers(before);
        tick();
    }

    /** Sets the addresses of all VIPs. */
    public void defined(Map<InetAddress, AddressPolicy> all) {
        List<ServedAddress> unseen = all.keySet().stream()
                .filter(ip -> !policies.containsKey(ip) && !held.containsKey(ip) && !leftovers.has(ip))
                .map(ip -> new ServedAddress(ip, 0, 0, false))
                .toList();
        Map<InetAddress, AddressPolicy> now = new HashMap<>(all);
        policies.forEach((ip, policy) -> {
            if (held.containsKey(ip) || leftovers.has(ip)) {
                now.putIfAbsent(ip, policy);
            }
        });
        policies = now;
        definitionsKnown = true;
        own.holds(held.values(), loop.now());
        // A previous run may have released them while no other node could take them.
        recordLeftovers(
                unseen.stream().filter(each -> !policyOf(each.ip()).service()).toList());
    }

    /** Sets the addresses that this node holds. */
    public void holds(List<ServedAddress> addresses) {
        Map<InetAddress, ServedAddress> before = held;
        Map<InetAddress, ServedAddress> now = new LinkedHashMap<>();
        addresses.forEach(each -> now.put(each.ip(), each));
        held = now;
        markBusy();
        takeovers.holds(now);
        addresses.forEach(leftovers::bound);
        forgetFormerHolders(now.keySet().stream().filter(ip -> !before.containsKey(ip)));
        askClients(now.values().stream()
                .filter(each -> each.advertised() && !each.equals(before.get(each.ip())))
                .map(ServedAddress::ip)
                .toList());
        own.holds(addresses, loop.now());
        List<ServedAddress> left = before.values().stream()
                .filter(each -> !now.containsKey(each.ip()))
                .toList();
        if (!left.isEmpty()) {
            recordLeftovers(left);
            try {
                own.released(left, loop.now());
            } catch (IOException e) {
                failed(e);
            }
            publish();
        }
    }

    /**
     * Deletes the neighbor entries of newly bound addresses, which the kernel would otherwise keep. After the release, a machine
     * that forwards packets would pass the stale MAC address on to clients, in ICMPv6 redirects (RFC 4861 §8.2).
     */
    private void forgetFormerHolders(Stream<InetAddress> bound) {
        Set<InetAddress> ips = bound.filter(Inet6Address.class::isInstance).collect(Collectors.toSet());
        if (ips.isEmpty()) {
            return;
        }
        try {
            kernel.forgetNeighbors(ips);
        } catch (IOException e) {
            failed(e);
        }
    }

    public void received(NodeId sender, ClusterAddress from, ClientMessage message) {
        switch (message) {
            case ListPage page -> store(sender, from, page);
            case ListStored stored -> publisher.stored(from, stored, loop.now());
            case AskClients ask -> answer(sender, from, ask);
            case FormerClients former -> read(former.content()).ifPresent(takeovers::add);
            case AskLocations ask -> {
                List<Location> known = Locator.locate(member.replica(), sender, ask);
                inBatches(known, some -> mailer.send(from, new Locations(some)));
            }
            case Locations answer -> answer.locations().forEach(this::located);
        }
    }

    /** Completes when a stopping agent has done what it can for the addresses that it has released. */
    public CompletableFuture<Void> finish() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        awaitFinish(done, loop.now() + STOP_WAIT.toNanos());
        return done;
    }

    private void awaitFinish(CompletableFuture<Void> done, long deadlineNanos) {
        publish();
        long late = loop.now() - deadlineNanos;
        if (((leftovers.undecided().isEmpty() || late >= 0) && mailer.isIdle()) || late >= STOP_WAIT.toNanos()) {
            done.complete(null);
        } else {
            loop.after(FIRST_POLL, () -> awaitFinish(done, deadlineNanos));
        }
    }

    private AddressPolicy policyOf(InetAddress ip) {
        return policies.getOrDefault(ip, AddressPolicy.DEFAULT);
    }

    private void tick() {
        try {
            own.scan(loop.now());
        } catch (IOException e) {
            failed(e);
        }
        publish();
        store.expire(loop.now());
        takeovers.expire();
        if (!held.isEmpty() || !listedLeftovers.isEmpty()) {
            busyNanos = loop.now();
        }
        nextTick.after(loop.now() - busyNanos < IDLE_AFTER.toNanos() ? TICK : IDLE_TICK);
    }

    private void markBusy() {
        busyNanos = loop.now();
        nextTick.within(TICK);
    }

    private void publish() {
        if (!mailer.isIdle()) {
            return;
        }
        List<Released> undecided = leftovers.undecided();
        if (own.hasChanged() || !undecided.equals(listedLeftovers)) {
            listedLeftovers = undecided;
            publisher.update(own.pages(leftovers.connections()));
        }
        List<ClusterAddress> others = new ArrayList<>(member.voters());
        others.remove(self);
        publisher.tick(others, loop.now());
    }

    private void store(NodeId sender, ClusterAddress from, ListPage page) {
        switch (store.store(sender, page, loop.now())) {
            case COMPLETE -> mailer.send(from, new ListStored(page.list(), page.version()));
            case NO_ROOM ->
                warn(
                        "the other nodes report too many client connections for this node to track. After a "
                                + "failover, some clients will hang until they send data",
                        "the limit of " + ListStore.MOST_PAGES + " stored datagrams is reached");
            case INCOMPLETE -> {}
        }
    }

    private void askClients(List<InetAddress> ips) {
        if (ips.isEmpty()) {
            return;
        }
        for (Duration delay : ASK_CLIENTS) {
            loop.after(
                    delay,
                    () -> inBatches(
                            ips.stream().filter(held::containsKey).toList(),
                            some -> toVoters(new AskClients(list, some))));
        }
    }

    private void answer(NodeId asker, ClusterAddress from, AskClients ask) {
        Set<InetAddress> ips = Set.copyOf(ask.addresses());
        for (ClientPage page : store.pagesExcept(asker, ask.ownList())) {
            read(page).ifPresent(clients -> tell(from, clients.of(ips)));
        }
    }

    private void tell(ClusterAddress holder, Clients clients) {
        if (holder.equals(self)) {
            takeovers.add(clients);
        } else {
            ClientPage.of(clients).forEach(page -> mailer.send(holder, new FormerClients(page)));
        }
    }

    private void recordLeftovers(Collection<ServedAddress> addresses) {
        Map<InetAddress, ServedAddress> left = new HashMap<>();
        addresses.stream().filter(each -> policyOf(each.ip()).resets()).forEach(each -> left.put(each.ip(), each));
        try {
            leftovers.record(left);
        } catch (IOException e) {
            failed(e);
        }
        if (left.keySet().stream().anyMatch(leftovers::has)) {
            markBusy();
            pollPause = FIRST_POLL;
            poll.within(Duration.ZERO);
        }
    }

    private void askLocations() {
        List<Released> undecided = leftovers.undecided();
        if (undecided.isEmpty()) {
            return;
        }
        long epoch = member.epoch();
        if (epoch > 0 && definitionsKnown) {
            inBatches(undecided, some -> toVoters(new AskLocations(epoch, some)));
        }
        poll.after(pollPause);
        pollPause = Duration.ofNanos(Math.min(pollPause.toNanos() * 3 / 2, LONGEST_POLL.toNanos()));
    }

    private void located(Location location) {
        leftovers.decide(location, held.containsKey(location.address().ip()), ending -> handOver(location, ending));
    }

    private void handOver(Location location, List<Connection> ending) {
        if (location.fate() == Fate.MOVED) {
            Clients clients = new Clients(
                    ending.stream()
                            .filter(each -> !each.remote().equals(each.local()))
                            .toList(),
                    List.of());
            own.linger(clients, loop.now());
            location.holder().ifPresent(holder -> tell(holder, clients));
        }
    }

    private void toVoters(ClientMessage message) {
        member.voters().forEach(voter -> mailer.send(voter, message));
    }

    private static <T> void inBatches(List<T> all, Consumer<List<T>> each) {
        for (int from = 0; from < all.size(); from += ClientMessage.MOST_ADDRESSES) {
            each.accept(all.subList(from, Math.min(all.size(), from + ClientMessage.MOST_ADDRESSES)));
        }
    }

    private Optional<Clients> read(ClientPage page) {
        try {
            return Optional.of(page.read());
        } catch (PacketFormatException e) {
            warn("cannot read another node's list of connections", String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private void failed(IOException e) {
        warn("cannot list or reset connections: connections may hang when a VIP moves", String.valueOf(e.getMessage()));
    }

    private static void warn(String problem, String reason) {
        LOG.atWarn().addKeyValue("reason", reason).log(problem);
    }
}
