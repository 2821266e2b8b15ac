package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.ClientMessage;
import dev.quorumvip.agent.model.protocol.Clients.Neighbor;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.quorum.session.SessionClient;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.connection.AddressPolicy;
import dev.quorumvip.agent.serving.connection.ConnectionKeeper;
import dev.quorumvip.agent.serving.connection.ConnectionTable;
import dev.quorumvip.agent.serving.connection.ServedAddress;
import dev.quorumvip.agent.serving.holder.StaleAddresses;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourPacket;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link ConnectionKeeper} on a loop of its own, and passes information between it and the agent's loop. Neither
 * waits for the other. Before {@link #start} it does nothing.
 */
public final class ClientConnections {

    /** Listing connections keeps a CPU in the kernel for milliseconds, so it waits until a handover is likely to be over. */
    private static final Duration AFTER_MOVE = Duration.ofMillis(50);

    private static final Duration LOOK_EVERY = Duration.ofMillis(100);

    /** Definitions change in bursts. */
    private static final Duration DEFINITIONS_WITHIN = Duration.ofMillis(100);

    private static final Duration LONGEST_STOP = Duration.ofSeconds(3);

    /** More messages are dropped. So many take up to 2 MiB. */
    private static final int MOST_WAITING = 2_048;

    /**
     * What the agent's host provides for it.
     *
     * @param before what the agent's former run had bound when it ended
     * @param loop the keeper's own
     * @param startLoop lets that loop run
     */
    public record Ports(
            ConnectionTable kernel, List<StaleAddresses.Recorded> before, AgentLoop loop, Runnable startLoop) {}

    private final HolderParts parts;
    private final SessionClient session;
    private final Function<GrantNumber, Optional<HeldVip>> served;
    private final Set<GrantNumber> advertised = new HashSet<>();
    private Collection<HeldVip> held = List.of();
    private volatile @Nullable Map<String, VipDefinition> definitions;
    private @Nullable Worker worker;

    /** @param served the VIP that is advertised under a grant, while the lease is valid */
    ClientConnections(HolderParts parts, SessionClient session, Function<GrantNumber, Optional<HeldVip>> served) {
        this.parts = parts;
        this.session = session;
        this.served = served;
    }

    /** Begins to end connections when VIPs move; from the loop's thread. */
    public void start(UUID clusterId, Ports ports) {
        worker = new Worker(clusterId, ports);
        worker.start(ports);
    }

    void holds(Collection<HeldVip> now) {
        held = now;
        if (worker != null) {
            worker.heldChanged.raise();
        }
    }

    void advertised(GrantNumber grant) {
        if (worker != null) {
            advertised.add(grant);
            worker.heldChanged.raise();
        }
    }

    void defined(Map<String, VipDefinition> all) {
        definitions = all;
        if (worker != null) {
            worker.definitionsChanged.raise();
        }
    }

    public void received(NodeId sender, ClusterAddress from, ClientMessage message) {
        if (worker != null) {
            worker.received(sender, from, message);
        }
    }

    /** Ends the loop after the release of all VIPs, when their connections are dealt with. Fails if the release does. */
    public CompletableFuture<Void> stopAfter(CompletableFuture<Void> released) {
        Worker running = worker;
        if (running == null) {
            return released;
        }
        return released.whenComplete((done, failure) -> {
                    if (failure != null) {
                        running.loop.deliver(running.loop::close);
                    }
                })
                .thenCompose(done -> running.stop());
    }

    private static Map<InetAddress, AddressPolicy> policies(Map<String, VipDefinition> all) {
        Set<InetAddress> services = FenceCoverage.of(all).services();
        Map<InetAddress, AddressPolicy> policies = new HashMap<>();
        for (VipDefinition vip : all.values()) {
            boolean resets = vip.connections() == VipDefinition.Connections.RESET;
            boolean layer2 = vip.advertise() == VipDefinition.Advertise.LAYER2;
            vip.addresses()
                    .forEach(address -> policies.put(
                            address.ip(), new AddressPolicy(resets, layer2, services.contains(address.ip()))));
        }
        return policies;
    }

    private final class Worker implements ConnectionKeeper.Member {
        private final UUID clusterId;

        private final AgentLoop loop;
        private final ConnectionTable kernel;

        /** On the agent's loop, so that the changes of one of its tasks are passed on together, and after it. */
        private final AgentLoop.Signal heldChanged;

        private final AgentLoop.Signal addressesChanged;
        private final AgentLoop.Signal definitionsChanged;
        private final AtomicReference<HeldAddresses> addresses = new AtomicReference<>(HeldAddresses.NONE);
        private volatile Collection<ClusterAddress> voters = List.of();
        private volatile long epoch;

        // Confined to the worker's loop, and replaced after a failure.
        private ConnectionKeeper keeper;
        private Alarm afterMove;
        private Alarm soon;

        /** The definitions that the keeper has. */
        private @Nullable Map<String, VipDefinition> passed;

        Worker(UUID clusterId, Ports ports) {
            this.clusterId = clusterId;
            this.loop = ports.loop();
            this.kernel = ports.kernel();
            renewState();
            this.heldChanged = parts.loop().signal(this::passHeld);
            this.addressesChanged = loop.signal(() -> afterMove.within(AFTER_MOVE));
            this.definitionsChanged = loop.signal(() -> soon.within(DEFINITIONS_WITHIN));
        }

        private void renewState() {
            keeper = new ConnectionKeeper(parts.address(), loop, kernel, this);
            afterMove = new Alarm(loop, this::takeHeld);
            soon = new Alarm(loop, this::takeDefinitions);
            passed = null;
        }

        /** The held addresses come first, or the new keeper would take their connections for leftovers. */
        private void restart() {
            renewState();
            keeper.start(List.of());
            addresses.getAndUpdate(HeldAddresses::seen).states().forEach(keeper::holds);
            takeDefinitions();
        }

        void start(Ports ports) {
            loop.restartWith(this::restart);
            parts.loop().every(LOOK_EVERY, this::look);
            loop.deliver(() -> keeper.start(ports.before().stream()
                    .map(each -> new ServedAddress(each.ip(), 0, indexOf(each.interfaceName()), false))
                    .toList()));
            ports.startLoop().run();
            definitionsChanged.raise();
        }

        private int indexOf(String interfaceName) {
            try {
                return parts.links().byName(interfaceName).map(Link::index).orElse(0);
            } catch (IOException e) {
                return 0;
            }
        }

        private void look() {
            voters = session.voters().members().values();
            SessionLease lease = session.lease();
            if (lease != null) {
                epoch = lease.session().epoch();
            }
        }

        private void passHeld() {
            look();
            advertised.retainAll(held.stream().map(each -> each.vip().grant()).collect(Collectors.toSet()));
            List<ServedAddress> now = new ArrayList<>();
            for (HeldVip vip : held) {
                GrantNumber grant = vip.vip().grant();
                for (InetAddress ip : vip.ips()) {
                    now.add(new ServedAddress(ip, grant.value(), vip.linkOf(ip).index(), advertised.contains(grant)));
                }
            }
            addresses.updateAndGet(before -> before.then(now));
            addressesChanged.raise();
        }

        private void takeHeld() {
            takeDefinitions();
            addresses.getAndUpdate(HeldAddresses::seen).states().forEach(keeper::holds);
        }

        @SuppressWarnings("ReferenceEquality") // each change brings a new map
        private void takeDefinitions() {
            Map<String, VipDefinition> now = definitions;
            if (now != null && now != passed) {
                passed = now;
                keeper.defined(policies(now));
            }
        }

        void received(NodeId sender, ClusterAddress from, ClientMessage message) {
            if (loop.depth() < MOST_WAITING) {
                loop.offer(() -> keeper.received(sender, from, message));
            }
        }

        CompletableFuture<Void> stop() {
            passHeld();
            CompletableFuture<Void> stopped = new CompletableFuture<>();
            parts.loop()
                    .after(
                            AFTER_MOVE,
                            () -> parts.loop()
                                    .whenDone(
                                            loop.askForLater(this::finish), (done, failure) -> stopped.complete(null)));
            parts.loop().after(LONGEST_STOP, () -> stopped.complete(null));
            return stopped;
        }

        private CompletableFuture<Boolean> finish() {
            takeHeld();
            // When the agent's loop answers, it has sent what was offered to it before.
            return keeper.finish().thenCompose(done -> {
                loop.close();
                return parts.loop().ask(() -> true);
            });
        }

        @Override
        public Collection<ClusterAddress> voters() {
            return voters;
        }

        @Override
        public long epoch() {
            return epoch;
        }

        @Override
        public ClusterState replica() {
            return parts.consensus().applied().state();
        }

        /** The agent's loop sends, because it must not wait for a lock that this thread holds. */
        @Override
        public void send(ClusterAddress to, ClientMessage message) {
            if (to.equals(parts.address())) {
                received(parts.self(), to, message);
                return;
            }
            parts.loop().offer(() -> parts.outbox().send(to, new Message.AboutClients(clusterId, message)));
        }

        /** Frames bypass the fence, so the agent's loop checks the lease first, as it does for announcements. */
        @Override
        public void solicit(ServedAddress address, List<Neighbor> neighbors) {
            parts.loop()
                    .offer(() -> served.apply(new GrantNumber(address.grant()))
                            .filter(vip -> vip.ips().contains(address.ip()))
                            .map(vip -> vip.linkOf(address.ip()))
                            .ifPresent(link -> neighbors.forEach(each -> parts.announcer()
                                    .solicit(
                                            link,
                                            address.ip(),
                                            NeighbourPacket.directed(
                                                    link.mac(), address.ip(), each.mac(), each.ip())))));
        }
    }
}
