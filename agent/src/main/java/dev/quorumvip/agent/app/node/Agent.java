package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.agent.app.config.HttpAccess;
import dev.quorumvip.agent.app.config.LiveConfig;
import dev.quorumvip.agent.app.member.AgentParts;
import dev.quorumvip.agent.app.member.ClusterMember;
import dev.quorumvip.agent.app.member.Fence;
import dev.quorumvip.agent.app.member.OtherAgents;
import dev.quorumvip.agent.app.warmup.WarmUp;
import dev.quorumvip.agent.linux.clock.MonotonicRawClock;
import dev.quorumvip.agent.linux.frames.PcapFramePorts;
import dev.quorumvip.agent.linux.netlink.DiagBgpSessions;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.ProcRouterRole;
import dev.quorumvip.agent.linux.netlink.RtnlAddressTable;
import dev.quorumvip.agent.linux.netlink.RtnlLinkTable;
import dev.quorumvip.agent.linux.netlink.RtnlNetworkEvents;
import dev.quorumvip.agent.linux.netlink.RtnlRouteTable;
import dev.quorumvip.agent.linux.nftables.NftPortFilter;
import dev.quorumvip.agent.linux.nftables.NftSourceNat;
import dev.quorumvip.agent.linux.probe.CheckProbes;
import dev.quorumvip.agent.linux.probe.HealthMonitor;
import dev.quorumvip.agent.linux.process.Administrators;
import dev.quorumvip.agent.linux.process.Program;
import dev.quorumvip.agent.linux.process.RealTimeThreads;
import dev.quorumvip.agent.linux.process.ThreadPriority;
import dev.quorumvip.agent.model.AgentVersion;
import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.MessageType;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.net.datagram.DatagramKeys;
import dev.quorumvip.agent.net.datagram.DropReason;
import dev.quorumvip.agent.net.datagram.Opener;
import dev.quorumvip.agent.net.datagram.Opening.Opened;
import dev.quorumvip.agent.net.datagram.Sealer;
import dev.quorumvip.agent.net.datagram.UdpDatagramPort;
import dev.quorumvip.agent.net.datagram.UdpDatagramPort.DatagramCounters;
import dev.quorumvip.agent.net.rest.ControlPlane;
import dev.quorumvip.agent.net.rest.RestServer;
import dev.quorumvip.agent.quorum.lease.LeaseVoter;
import dev.quorumvip.agent.quorum.lease.VoterTable;
import dev.quorumvip.agent.quorum.membership.Departure;
import dev.quorumvip.agent.quorum.membership.VoterRules;
import dev.quorumvip.agent.raft.SwitchedConsensus;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.AgentStartException;
import dev.quorumvip.agent.runtime.FaultHandler;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.runtime.LeaseWork;
import dev.quorumvip.agent.runtime.StandIn;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.metrics.AgentMetrics;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.fence.PortFilter;
import dev.quorumvip.agent.serving.fence.SourceNat;
import dev.quorumvip.agent.serving.holder.StaleAddresses;
import dev.quorumvip.agent.serving.hook.HookMemory;
import dev.quorumvip.agent.serving.hook.HookRunner;
import dev.quorumvip.agent.serving.hook.HookWatch;
import dev.quorumvip.agent.serving.layer2.announcement.Announcer;
import dev.quorumvip.agent.serving.layer2.announcement.FrameListener;
import dev.quorumvip.agent.serving.layer2.announcement.FramePortException;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage;
import dev.quorumvip.agent.serving.provider.ProviderAdvertiser;
import dev.quorumvip.agent.serving.provider.ProviderRunner;
import dev.quorumvip.agent.serving.route.RouteAdvertiser;
import dev.quorumvip.agent.storage.BoundRecord;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.agent.storage.MachineMarks;
import dev.quorumvip.agent.storage.VoterPromises;
import dev.quorumvip.tls.TlsFilesException;
import dev.quorumvip.tls.TlsIdentity;
import dev.quorumvip.tls.TlsRole;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One agent, from its start to its end. It creates the real clocks, sockets and files, and passes them to the parts that
 * use them.
 *
 * <pre>
 * Start: first removes addresses that an earlier run has left on the interfaces.
 * Then:  a member continues in its cluster; any other node founds a cluster or joins one.
 * Close: removes all addresses, gives the VIPs back if the cluster still answers, and ends all threads.
 * </pre>
 */
public final class Agent implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Agent.class);

    /** How long a stopping agent waits for its loop. Each step of the stop has a shorter limit of its own. */
    private static final Duration HAND_BACK = Departure.LIMIT.plusSeconds(1);

    /**
     * How long a stopping agent waits for the user's programs. Service managers wait some seconds longer before they
     * kill it.
     */
    private static final Duration HOOKS_AT_END = Duration.ofSeconds(10);

    private final LiveConfig live;
    private final AgentConfig config;
    private final CompletableFuture<ConfigReloader> reloader = new CompletableFuture<>();
    private final SecureRandom random = new SecureRandom();
    private final MonotonicRawClock clock = new MonotonicRawClock();
    private final InstantSource wallClock = InstantSource.system();
    private final Instant startedAt = wallClock.instant();
    private final IntConsumer exit;
    private final PrometheusMeterRegistry registry = AgentMetrics.newRegistry();
    private final AgentMetrics metrics = new AgentMetrics(registry, AgentVersion.text());
    private final FindingBoard findings = new FindingBoard();
    private final Deque<AutoCloseable> toClose = new ArrayDeque<>();
    private CompletableFuture<Void> restartWanted = new CompletableFuture<>();
    private @Nullable NodeLifecycle residence;
    private volatile @Nullable AgentLoop loop;
    private @Nullable Fence armed;
    private @Nullable Announcer announcer;

    /** @param exit ends the process when the agent cannot go on */
    public Agent(LiveConfig live, IntConsumer exit) {
        this.live = live;
        this.config = live.started();
        this.exit = exit;
    }

    /**
     * Starts everything; when it returns, REST answers and the node is on its way into a cluster.
     *
     * @throws AgentStartException if something it needs cannot be had; call {@link #close} then
     */
    public synchronized void start() throws AgentStartException {
        try {
            ClusterAddress address = config.bindCluster();
            PcapFramePorts frames = new PcapFramePorts();
            OwnAddress own = new OwnAddress(address.ip(), frames);
            DataDirectory data = closing(NodeDirectory.open(
                    config, MachineMarks.ofThisMachine(address.ip()), own::otherOwner, random, wallClock));
            // Closed late, because the user's programs may take long. The VIPs are given back before.
            HookMemory memory = data.hookMemory();
            HookRunner programs =
                    closing(new HookRunner(live.hooks(), clock, HOOKS_AT_END, Program.runner(clock), memory, findings));
            HookWatch hooks = new HookWatch(config.nodeName(), live.hooks().keySet(), memory::recall, programs::tell);
            if (data.membership().value().isEmpty()) {
                hooks.defined(config.foundingVips());
            }
            NodeId self = data.identity().id();
            LOG.atInfo()
                    .addKeyValue("node", self)
                    .addKeyValue("name", config.nodeName())
                    .addKeyValue("boot", data.boot())
                    .log("agent starts");
            ThreadPriority.adjustJvm();
            Optional<TlsIdentity> tls = identity();
            RtnlLinkTable links = closing(RtnlLinkTable.open());
            RtnlAddressTable addresses = closing(RtnlAddressTable.open());
            RtnlRouteTable routes = closing(RtnlRouteTable.open());
            DiagBgpSessions bgp = closing(new DiagBgpSessions());
            FaultHandler faults = new FaultHandler(addresses::unbindOurs, this::stopLoop, exit);
            ThreadFactory threads = leaseThreads();

            closing(this::disarm);
            // Closed after the loop has ended, because only the loop's thread may use it before.
            Announcer speaker = closing(new Announcer(
                    frames,
                    clock,
                    new ProcRouterRole(),
                    new SegmentEar(),
                    metrics::announcementSent,
                    config.arpRateLimit()));
            announcer = speaker;
            Consumer<Throwable> loopFailed = e -> faults.fault("the agent's loop failed", e);
            AgentLoop owner = closing(new AgentLoop("agent", clock, loopFailed, threads));
            StandIn standIn = closing(new StandIn(owner, loopFailed, threads));
            loop = owner;
            metrics.watchQueue("agent", owner::depth);
            metrics.node(config.nodeName(), self.value());
            FileJournal journal = closing(new FileJournal(
                    data, owner, metrics::fsynced, e -> faults.fault("the data directory cannot be written", e)));

            LeaseVoter leaseVoter = new LeaseVoter(
                    new VoterTable(
                            data.voterPromises()
                                    .value()
                                    .orElse(VoterPromises.NONE)
                                    .toPromisedRecord(),
                            clock.nanos()),
                    journal,
                    clock::nanos,
                    reason -> metrics.voterRefused(reason.name().toLowerCase(Locale.ROOT)));
            SwitchedConsensus consensus = closing(new SwitchedConsensus());
            DatagramKeys keys = keys();
            UdpDatagramPort datagrams = closing(new UdpDatagramPort(
                    address,
                    new Sealer(keys, self, data.boot()),
                    new Opener(keys, member -> home(consensus, member)),
                    this::received,
                    new MetricCounters(metrics),
                    // No lease depends on this clock, and it needs no call through JNA.
                    System::nanoTime,
                    e -> faults.fault("the cluster port failed", e),
                    threads));
            ClusterPort port = new ClusterPort(config.clusterSecret(), tls, datagrams, data.raftDirectory());
            config.clusterSecret()
                    .ifPresent(secret ->
                            closing(new SecretWatch(secret, port::accept)).start());
            // Ports are opened first: a second agent on this machine fails here, before it could remove the first one's
            // VIPs.
            listening("--bind-cluster " + address, () -> {
                own.requireHere();
                datagrams.start();
            });
            listening("--bind-http " + config.bindHttp(), this::probeHttpPort);
            Optional<Link> link = clearLeftovers(data, addresses, links);
            clearLeftovers(routes);
            Fence fence = Fence.arm(config, clock);
            armed = fence;
            PortFilter ports = closing(inKernel(NftPortFilter::open, PortFilter.NONE));
            SourceNat sourceNat = closing(inKernel(NftSourceNat::open, SourceNat.NONE));
            fence.layers().forEach(layer -> metrics.fenceLayer(layer.layer(), layer.armed()));
            HealthMonitor health = closing(new HealthMonitor(
                    live.checkPolicy(),
                    closing(new CheckProbes(address.ip(), clock))::probe,
                    change -> owner.deliver(() -> member().ifPresent(in -> in.healthChanged(change))),
                    (kind, outcome, took) -> metrics.healthChecked(
                            kind.name().toLowerCase(Locale.ROOT), outcome.name().toLowerCase(Locale.ROOT), took),
                    clock,
                    wallClock,
                    random,
                    e -> faults.fault("the health checks failed", e)));
            Map<Advertise, Advertiser.Factory> advertisers = new EnumMap<>(Advertise.class);
            advertisers.put(
                    Advertise.ROUTE, listener -> new RouteAdvertiser(owner, routes, bgp, config.bgpPeers(), listener));
            config.provider().ifPresent(provider -> {
                ProviderRunner runner = closing(new ProviderRunner(provider, Program.runner(clock)));
                advertisers.put(
                        Advertise.PROVIDER,
                        listener -> new ProviderAdvertiser(
                                provider,
                                runner::start,
                                owner,
                                findings,
                                () -> member().map(ClusterMember::level).orElse(FeatureLevel.FIRST),
                                listener));
            });
            AgentParts parts = new AgentParts(
                    self,
                    address,
                    owner,
                    clock,
                    wallClock,
                    datagrams,
                    consensus,
                    journal,
                    leaseVoter,
                    addresses,
                    links,
                    routes,
                    speaker,
                    advertisers,
                    fence,
                    ports,
                    sourceNat,
                    config.timing(),
                    config.iface(),
                    new ConcurrentSkipListMap<>(live.labels()),
                    new VoterRules(config.maxVoters(), config.zoneLabel(), config.drainOnStop()),
                    config.downgradeWindow(),
                    vips -> check(health, vips),
                    hooks,
                    findings,
                    metrics);
            NodeLifecycle home = new NodeLifecycle(parts, consensus, live, data, random, port, faults, startedAt);
            home.resume();
            residence = home;
            restartWanted = home.restartWanted();
            ControlPlane plane = home.controlPlane(health::report);
            RestServer rest =
                    closing(new RestServer(config.bindHttp().resolve(), plane, registry, tls, administrators(clock)));
            listening("--bind-http " + config.bindHttp(), rest::start);
            if (link.isPresent()) {
                prepare(speaker, link.get());
            }
            boolean warmsUp = WarmUp.wanted() && link.isPresent();
            RtnlNetworkEvents events = closing(RtnlNetworkEvents.withoutOwnAdditions());
            Runnable begin = () -> {
                standIn.start();
                hooks.start();
                home.begin();
                if (warmsUp) {
                    home.whenReady(
                            () -> WarmUp.begin(addresses, routes, frames::warmUp, fence.spare(config, clock), clock));
                }
            };
            // It runs before the datagrams and requests that wait already.
            CompletableFuture<Void> begun = CompletableFuture.runAsync(begin, owner::deliver);
            owner.start();
            events.start(event -> owner.deliver(() -> home.cluster().ifPresent(in -> in.observe(event))));
            await(begun);
            reloader.complete(new ConfigReloader(live, parts, programs, health, plane, this::member));
        } catch (IOException e) {
            throw new AgentStartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Waits until this agent has started. */
    ConfigReloader awaitReloader() {
        return reloader.join();
    }

    /** Waits until a recovery needs this agent closed and a new one started. Call it after {@link #start}. */
    void awaitRestart() {
        restartWanted.join();
    }

    /** Gives back all VIPs and stops. It ends within a limited time, and may be called more than once. */
    @Override
    public synchronized void close() {
        NodeLifecycle home = residence;
        AgentLoop owner = loop;
        if (home != null && owner != null && owner.running()) {
            try {
                owner.askForLater(home::stop).get(HAND_BACK.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException | TimeoutException e) {
                LOG.warn("the cluster did not confirm the release of this node's VIPs in time: "
                        + "the VIPs will move when this node's session expires");
            }
        }
        residence = null;
        closeAll();
    }

    private void stopLoop() {
        AgentLoop running = loop;
        if (running != null) {
            running.close();
        }
    }

    /** Closes the fence. Call it after the loop has ended, because the loop needs the fence until then. */
    private void disarm() {
        Fence fence = armed;
        if (fence != null) {
            fence.close();
        }
    }

    /** Something that binds a port. */
    @FunctionalInterface
    private interface Listening {
        void start() throws IOException;
    }

    private static void listening(String what, Listening listening) throws AgentStartException {
        try {
            listening.start();
        } catch (IOException e) {
            throw new AgentStartException(
                    "cannot listen on " + what + ": " + e.getMessage()
                            + " (check that no other agent is running and that the address belongs to this machine)",
                    e);
        }
    }

    private static Optional<InetAddress> home(Consensus consensus, NodeId member) {
        return consensus
                .applied()
                .state()
                .member(member)
                .map(known -> known.address().ip());
    }

    /** Checks early that the HTTP port is free. The server itself can only start later. */
    private void probeHttpPort() throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(config.bindHttp().resolve());
        }
    }

    /** @return the interface that carries the VIPs; a witness has none */
    private Optional<Link> clearLeftovers(DataDirectory data, RtnlAddressTable addresses, RtnlLinkTable links)
            throws IOException {
        List<StaleAddresses.Recorded> recorded = data.bound().value().orElse(BoundRecord.NONE).addresses().stream()
                .map(b -> new StaleAddresses.Recorded(b.iface(), b.address(), b.prefixLength()))
                .toList();
        List<InetAddress> own =
                recorded.stream().map(StaleAddresses.Recorded::ip).toList();
        StaleAddresses.clear(addresses, links, recorded, OtherAgents.addresses(addresses, Fence.tableOf(config), own));
        if (config.iface().isNone()) {
            return Optional.empty();
        }
        Optional<Link> link = links.byName(config.iface().name());
        if (link.isEmpty()) {
            throw new IOException("there is no interface '" + config.iface().name()
                    + "' on this machine (--iface); the available interfaces are "
                    + links.list().stream().map(Link::name).collect(Collectors.joining(", ")));
        }
        return link;
    }

    private Optional<LongPredicate> administrators(MonotonicClock clock) {
        return config.httpAccess() == HttpAccess.ADMINS
                ? Optional.of(Administrators.withGroup(HttpAccess.GROUP, clock)::include)
                : Optional.empty();
    }

    private static void prepare(Announcer speaker, Link link) throws FramePortException {
        try {
            speaker.prepare(link);
        } catch (FramePortException e) {
            if (e.reason() != FramePortException.Reason.LINK_DOWN) {
                throw e;
            }
            LOG.atWarn()
                    .addKeyValue("interface", link.name())
                    .log("the interface is down: this node cannot hold VIPs until the interface is up");
        }
    }

    /**
     * Removes the routes of a former run. One that cannot be removed does no harm without its address, so the agent
     * starts all the same.
     */
    private static void clearLeftovers(RtnlRouteTable routes) {
        try {
            routes.removeOurs();
        } catch (IOException e) {
            LOG.atWarn().setCause(e).log("cannot remove the routes left by an earlier run of this agent");
        }
    }

    /** Opens something that has nftables tables of its own. */
    private interface Opening<T> {
        T open(String fence) throws NetlinkException;
    }

    /** @param none for a node without VIPs, or if tables of a former run cannot be removed */
    private <T> T inKernel(Opening<T> opening, T none) {
        if (config.iface().isNone()) {
            return none;
        }
        try {
            return opening.open(Fence.tableOf(config));
        } catch (NetlinkException e) {
            LOG.atWarn().setCause(e).log("cannot remove the nftables tables left by an earlier run of this agent");
            return none;
        }
    }

    /** Creates the threads that leases depend on, which are the agent's loop, its stand-in and the receiver of datagrams. */
    private ThreadFactory leaseThreads() throws AgentStartException {
        if (config.rtPriority() == AgentConfig.NO_RT_PRIORITY) {
            return ThreadPriority::urgent;
        }
        RealTimeThreads threads = new RealTimeThreads(config.rtPriority());
        try {
            threads.check();
        } catch (IOException e) {
            throw new AgentStartException(
                    "cannot set real-time priority (--rt-priority " + config.rtPriority() + "): " + e.getMessage()
                            + ". The agent needs CAP_SYS_NICE, or an RLIMIT_RTPRIO of at least " + config.rtPriority(),
                    e);
        }
        return threads;
    }

    private DatagramKeys keys() {
        return config.clusterSecret()
                .map(ClusterSecret::bytes)
                .map(DatagramKeys::of)
                .orElseGet(DatagramKeys::insecure);
    }

    /** Loads this node's certificate, and watches its files from now on. */
    private Optional<TlsIdentity> identity() throws AgentStartException {
        if (config.tls().isEmpty()) {
            return Optional.empty();
        }
        try {
            TlsIdentity identity = closing(TlsIdentity.open(
                    config.tls().get(), Optional.of(TlsRole.AGENT), wallClock, new CertificateWatch(metrics)));
            metrics.certificateExpires(identity::expires);
            identity.start();
            LOG.atInfo().addKeyValue("expires", identity.expires()).log("REST and Raft are encrypted");
            return Optional.of(identity);
        } catch (TlsFilesException e) {
            throw new AgentStartException("cannot use the certificate: " + e.getMessage(), e);
        }
    }

    private void received(Opened opened, InetSocketAddress from, long receivedNanos) {
        NodeLifecycle home = residence;
        AgentLoop owner = loop;
        if (home == null || owner == null) {
            return;
        }
        ClusterAddress sender = new ClusterAddress(from.getAddress(), from.getPort());
        Message message = opened.message();
        Runnable work = () -> home.received(opened.sender(), sender, message);
        // Until this node has its cluster, work that overtakes other work could run before NodeLifecycle.begin.
        boolean votes = message.isVoting() && home.cluster().isPresent();
        boolean taken = (votes && message.keepsLease())
                ? owner.offerUrgent(work::run)
                : owner.offer(votes ? (LeaseWork) work::run : work);
        if (!taken) {
            metrics.eventDropped();
        }
    }

    /** An agent whose VIPs have no checks needs no thread for them. */
    private static void check(HealthMonitor health, Map<String, List<HealthCheck>> vips) {
        if (!vips.isEmpty()) {
            health.start();
        }
        health.update(vips);
    }

    /** This node as a member of its cluster; empty before it is one. Any thread may call it. */
    private Optional<ClusterMember> member() {
        return Optional.ofNullable(residence).flatMap(NodeLifecycle::cluster);
    }

    private <T extends AutoCloseable> T closing(T resource) {
        toClose.push(resource);
        return resource;
    }

    private void closeAll() {
        while (!toClose.isEmpty()) {
            AutoCloseable resource = toClose.pop();
            try {
                resource.close();
            } catch (Exception e) {
                LOG.atWarn().setCause(e).log("a component did not close cleanly");
            }
        }
    }

    private static void await(CompletableFuture<?> started) throws AgentStartException {
        try {
            started.get(10, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AgentStartException("interrupted", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new AgentStartException("the agent's loop did not start", e);
        }
    }

    /** Passes on what other machines say by ARP or neighbour discovery about addresses that concern this node. */
    private final class SegmentEar implements FrameListener {
        @Override
        public void onFrame(int interfaceIndex, byte[] frame) {
            AgentLoop owner = loop;
            Optional<ClusterMember> member = member();
            if (owner == null || member.isEmpty()) {
                return;
            }
            ClusterMember in = member.get();
            try {
                NeighbourMessage message = NeighbourMessage.read(frame);
                if (in.segment().listensFor(message.address())) {
                    owner.offer(() -> in.segment().heard(interfaceIndex, message));
                }
            } catch (PacketFormatException e) {
                // Other programs may send packets that this agent cannot read.
            }
        }

        @Override
        public void onFailure(FramePortException failure) {
            AgentLoop owner = loop;
            Announcer speaker = announcer;
            if (owner != null && speaker != null) {
                owner.offer(() -> speaker.failed(failure));
            }
        }
    }

    /** Counts datagrams in the agent's metrics. */
    private record MetricCounters(AgentMetrics metrics) implements DatagramCounters {
        @Override
        public void sent(MessageType type) {
            metrics.datagramSent(type.label());
        }

        @Override
        public void sendFailed(MessageType type) {
            metrics.datagramDropped("send_failed");
        }

        @Override
        public void received(MessageType type) {
            metrics.datagramReceived(type.label());
        }

        @Override
        public void dropped(DropReason reason) {
            metrics.datagramDropped(reason.name().toLowerCase(Locale.ROOT));
        }
    }

    /** Reports changes of this node's certificate in the log and in the metrics. */
    private record CertificateWatch(AgentMetrics metrics) implements TlsIdentity.Listener {

        @Override
        public void taken(Instant expires) {
            metrics.certificateReloaded("taken");
            LOG.atInfo().addKeyValue("expires", expires).log("new certificate in use");
        }

        @Override
        public void refused(String reason) {
            metrics.certificateReloaded("refused");
            LOG.atWarn()
                    .addKeyValue("reason", reason)
                    .log("the changed certificate files cannot be used: the previous certificate stays in use");
        }
    }
}
