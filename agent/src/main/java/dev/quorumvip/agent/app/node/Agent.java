package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.HttpAccess;
import dev.quorumvip.agent.app.config.LiveConfig;
import dev.quorumvip.agent.app.member.Assembly;
import dev.quorumvip.agent.app.member.ClusterMember;
import dev.quorumvip.agent.app.member.Host;
import dev.quorumvip.agent.app.member.MemberSettings;
import dev.quorumvip.agent.linux.clock.MonotonicRawClock;
import dev.quorumvip.agent.linux.connection.LinuxConnectionTable;
import dev.quorumvip.agent.linux.frames.PcapFramePorts;
import dev.quorumvip.agent.linux.host.OwnAddress;
import dev.quorumvip.agent.linux.netlink.RtnlNetworkEvents;
import dev.quorumvip.agent.linux.probe.ApiServerToken;
import dev.quorumvip.agent.linux.probe.CheckProbes;
import dev.quorumvip.agent.linux.probe.HealthMonitor;
import dev.quorumvip.agent.linux.process.Administrators;
import dev.quorumvip.agent.linux.process.Program;
import dev.quorumvip.agent.linux.process.RealTimeThreads;
import dev.quorumvip.agent.linux.process.SystemdUnits;
import dev.quorumvip.agent.linux.process.ThreadPriority;
import dev.quorumvip.agent.model.AgentVersion;
import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.cluster.BoundRecord;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.net.CertificateWatch;
import dev.quorumvip.agent.net.SocketConnector;
import dev.quorumvip.agent.net.datagram.DatagramMetrics;
import dev.quorumvip.agent.net.datagram.Opener;
import dev.quorumvip.agent.net.datagram.Opening.Opened;
import dev.quorumvip.agent.net.datagram.Sealer;
import dev.quorumvip.agent.net.datagram.UdpDatagramPort;
import dev.quorumvip.agent.net.rest.ControlPlane;
import dev.quorumvip.agent.net.rest.HttpLimits;
import dev.quorumvip.agent.net.rest.RestServer;
import dev.quorumvip.agent.quorum.lease.VoterTable;
import dev.quorumvip.agent.quorum.membership.Departure;
import dev.quorumvip.agent.quorum.membership.VoterRules;
import dev.quorumvip.agent.raft.SwitchedConsensus;
import dev.quorumvip.agent.raft.peer.ClusterPort;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.AgentStartException;
import dev.quorumvip.agent.runtime.CloseStack;
import dev.quorumvip.agent.runtime.DiskLatency;
import dev.quorumvip.agent.runtime.FailedTasks;
import dev.quorumvip.agent.runtime.FaultHandler;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.runtime.HeapTrim;
import dev.quorumvip.agent.runtime.HookMemory;
import dev.quorumvip.agent.runtime.StandIn;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.runtime.Waiter;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.metrics.AgentMetrics;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.fence.FenceMemory;
import dev.quorumvip.agent.serving.holder.StaleAddresses;
import dev.quorumvip.agent.serving.hook.HookCall;
import dev.quorumvip.agent.serving.hook.HookRunner;
import dev.quorumvip.agent.serving.hook.HookWatch;
import dev.quorumvip.agent.serving.layer2.announcement.Announcer;
import dev.quorumvip.agent.serving.local.ClientConnections;
import dev.quorumvip.agent.serving.provider.ProviderAdvertiser;
import dev.quorumvip.agent.serving.provider.ProviderRunner;
import dev.quorumvip.agent.status.KernelSettings;
import dev.quorumvip.agent.status.NodeSetup;
import dev.quorumvip.agent.status.catalogue.Catalogue;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.agent.storage.FileJournal;
import dev.quorumvip.agent.storage.MachineMarks;
import dev.quorumvip.agent.storage.VoterPromises;
import dev.quorumvip.tls.TlsIdentity;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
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
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running agent. It creates the real clocks, sockets and files, and passes them to the parts that
 * use them.
 *
 * <pre>
 * Start: first removes addresses that an earlier run has left on the interfaces.
 * Then:  a member continues in its cluster; any other node founds a cluster or joins one.
 * Close: removes all addresses, releases the VIPs if the cluster still answers, and stops all threads.
 * </pre>
 */
public final class Agent implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Agent.class);

    /** How long a stopping agent waits for its event loop. Each shutdown step has its own, shorter timeout. */
    private static final Duration HAND_BACK = Departure.LIMIT.plusSeconds(1);

    /** How long a stopping agent waits for hooks. Service managers wait a few seconds longer before they kill the agent. */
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
    private final CloseStack resources = new CloseStack();
    private CompletableFuture<Void> restartWanted = new CompletableFuture<>();
    private volatile @Nullable AgentLoop loop;
    private @Nullable Announcer announcer;
    private @Nullable Node node;

    /** Receives events from other threads. Empty before the node has resumed, and after it has stopped. */
    private volatile Optional<Assembly> running = Optional.empty();

    private volatile Optional<SecretRotation> rotation = Optional.empty();

    /** @param exit exits the process after a fatal error */
    public Agent(LiveConfig live, IntConsumer exit) {
        this.live = live;
        this.config = live.started();
        this.exit = exit;
    }

    /**
     * Starts the agent. On return, the REST API is serving and the node has begun to found, join or resume its cluster.
     *
     * @throws AgentStartException if a required resource is unavailable; the caller must then call {@link #close}
     */
    public synchronized void start() throws AgentStartException {
        try {
            ClusterAddress address = config.bindCluster();
            PcapFramePorts frames = new PcapFramePorts();
            OwnAddress own = new OwnAddress(address.ip(), frames);
            DataDirectory data = resources.add(NodeDirectory.open(
                    config, MachineMarks.ofThisMachine(address.ip()), own::otherOwner, random, wallClock));
            // Closed late, after the VIPs have been released, because hooks may be slow.
            HookMemory memory = data.hookMemory();
            HookRunner programs = resources.add(
                    new HookRunner(live.hooks(), clock, HOOKS_AT_END, Program.runner(clock), memory, findings));
            HookWatch hooks = new HookWatch(
                    config.nodeName(), live.hooks().keySet(), vip -> HookCall.recalled(memory, vip), programs::tell);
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
            Optional<TlsIdentity> tls = config.tls().isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            resources.add(CertificateWatch.open(config.tls().get(), wallClock, metrics)));
            LinuxKernel linux = new LinuxKernel(config, clock, frames, resources);
            FaultHandler faults = new FaultHandler(linux::unbindAll, this::stopLoop, exit);
            ThreadFactory threads = leaseThreads();
            // Closed after the loop has stopped, because until then only the loop's thread may use the announcer.
            resources.add(() -> Optional.ofNullable(announcer).ifPresent(Announcer::close));
            Consumer<Throwable> loopFailed = e -> faults.fault("the agent's loop failed", e);
            AgentLoop owner = resources.add(new AgentLoop("agent", clock, loopFailed, threads));
            resources.add(Threads.supervise(faults::fault, new FailedTasks(owner, findings)::report));
            resources.add(HeapTrim.start());
            StandIn standIn = resources.add(new StandIn(owner, loopFailed, threads));
            loop = owner;
            metrics.watchQueue("agent", owner::depth);
            metrics.node(config.nodeName(), self.value());
            DiskLatency disk = new DiskLatency(System::nanoTime);
            FileJournal journal = resources.add(new FileJournal(
                    data, owner, disk, metrics::fsynced, e -> faults.fault("the data directory cannot be written", e)));

            VoterTable voterTable = new VoterTable(
                    data.voterPromises().value().orElse(VoterPromises.NONE).toPromisedRecord(), clock.nanos());
            SwitchedConsensus consensus = resources.add(new SwitchedConsensus());
            Keyring keyring = new Keyring(
                    data.secrets(),
                    config.clusterSecret(),
                    data.membership().value().isPresent());
            UdpDatagramPort datagrams = resources.add(new UdpDatagramPort(
                    address,
                    new Sealer(keyring.datagrams().own(), self, data.boot(), random),
                    new Opener(keyring.datagrams(), member -> home(consensus, member)),
                    this::received,
                    new DatagramMetrics(metrics),
                    // No lease depends on this clock, and it needs no call through JNA.
                    System::nanoTime,
                    e -> faults.fault("the cluster port failed", e),
                    threads));
            ClusterPort port = new ClusterPort(
                    keyring.raft(),
                    tls,
                    data.raftDirectory(),
                    problem -> Catalogue.describe(problem).sentence());
            resources.add(new StaticPodWatch(data.path(), findings)).start();
            // Ports are opened first: a second agent on this machine fails here, before it could remove the first one's
            // VIPs.
            listening("--bind-cluster " + address, () -> {
                own.requireHere();
                datagrams.start();
            });
            listening("--bind-http " + config.bindHttp(), this::probeHttpPort);
            List<StaleAddresses.Recorded> leftovers = data.bound().value().orElse(BoundRecord.NONE).addresses().stream()
                    .map(b -> new StaleAddresses.Recorded(b.iface(), b.address(), b.prefixLength()))
                    .toList();
            Host.Kernel kernel = linux.takeOver(
                    leftovers, new FenceMemory(data.stillFenced().unblocking(address.ip()), journal::fenced));
            kernel.fence()
                    .layers()
                    .forEach(layer -> metrics.fenceLayer(
                            layer.layer(), () -> kernel.fence().isArmed(layer.layer())));

            HealthMonitor health = healthMonitor(faults);
            SystemdUnits units = resources.add(new SystemdUnits(SystemdUnits.SOCKET, config.units(), clock));
            units.start();
            Host.Programs beside = new Host.Programs(advertisers(linux, owner), health, hooks, units, findings);
            Host host = new Host(
                    self,
                    address,
                    owner,
                    clock,
                    wallClock,
                    datagrams,
                    consensus,
                    journal,
                    voterTable,
                    kernel,
                    beside,
                    Optional.of(tcp(leftovers)),
                    metrics);
            Assembly assembly = new Assembly(host, memberSettings());
            announcer = assembly.parts().announcer();
            NodeLifecycle home = new NodeLifecycle(
                    assembly,
                    setup(health, datagrams, port),
                    config,
                    consensus,
                    data,
                    disk,
                    random,
                    port,
                    keyring,
                    faults);
            Node started = home.node();
            datagrams.onUnreadable(home::unreadable);
            started.lifecycle().resume();
            node = started;
            running = Optional.of(assembly);
            restartWanted = home.restartWanted();

            ControlPlane plane = started.newControlPlane(data.path(), Waiter.blocking(HttpLimits::extraTime));
            RestServer rest = resources.add(
                    new RestServer(config.bindHttp().resolve(), plane, registry, tls, administrators(clock)));
            listening("--bind-http " + config.bindHttp(), rest::start);
            linux.prepare(assembly.parts().announcer());

            RtnlNetworkEvents events = resources.add(RtnlNetworkEvents.withoutOwnAdditions());
            Runnable begin = () -> {
                standIn.start();
                hooks.start();
                started.begin();
            };
            // Runs before the datagrams and requests that are already queued.
            CompletableFuture<Void> begun = CompletableFuture.runAsync(begin, owner::deliver);
            owner.start();
            events.start(assembly::observe);
            await(begun);
            watchSecret(keyring, datagrams, assembly, data);
            reloader.complete(new ConfigReloader(live, assembly.parts(), programs, health, plane, assembly::member));
        } catch (IOException e) {
            throw new AgentStartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Waits until this agent has started. */
    ConfigReloader awaitReloader() {
        return reloader.join();
    }

    /** Waits until a recovery requires this agent to be closed and replaced by a new one. Call after {@link #start}. */
    void awaitRestart() {
        restartWanted.join();
    }

    /** Releases all VIPs and stops the agent. Idempotent, and returns within a bounded time. */
    @Override
    public synchronized void close() {
        Node started = node;
        AgentLoop owner = loop;
        if (started != null && owner != null && owner.running()) {
            try {
                owner.askForLater(started.lifecycle()::stop).get(HAND_BACK.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException | TimeoutException e) {
                LOG.warn("the cluster did not confirm the release of this node's VIPs in time: "
                        + "the VIPs will move when this node's session expires");
            }
        }
        node = null;
        running = Optional.empty();
        resources.close();
    }

    private void stopLoop() {
        AgentLoop running = loop;
        if (running != null) {
            running.close();
        }
    }

    /** An action that binds a port. */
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

    private Optional<LongPredicate> administrators(MonotonicClock clock) {
        return config.httpAccess() == HttpAccess.ADMINS
                ? Optional.of(Administrators.withGroup(HttpAccess.GROUP, clock)::include)
                : Optional.empty();
    }

    /** Returns the factory for the threads that leases depend on: the event loop, its stand-in and the datagram receiver. */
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

    private void received(Opened opened, InetSocketAddress source, long receivedNanos) {
        ClusterAddress from = new ClusterAddress(source.getAddress(), source.getPort());
        if (opened.message() instanceof Message.Rotation message) {
            rotation.ifPresent(it -> it.received(opened.sender(), opened.boot(), from, message));
        } else {
            running.ifPresent(assembly -> assembly.received(opened.sender(), from, opened.message()));
        }
    }

    private void watchSecret(Keyring keyring, UdpDatagramPort datagrams, Assembly assembly, DataDirectory data) {
        Supplier<Optional<List<Member>>> others = () -> assembly.parts()
                .loop()
                .ask(() -> assembly.member().flatMap(ClusterMember::otherMembers))
                .exceptionally(busy -> Optional.empty())
                .completeOnTimeout(Optional.empty(), 1, TimeUnit.SECONDS)
                .join();
        SecretRotation changes = new SecretRotation(keyring, datagrams, others, findings, random);
        rotation = Optional.of(changes);
        BooleanSupplier member = () -> data.membership().value().isPresent();
        resources
                .add(new SecretWatch(config.clusterSecret(), keyring, changes, member))
                .start();
    }

    private MemberSettings memberSettings() {
        return new MemberSettings(
                config.timing(),
                config.iface(),
                new ConcurrentSkipListMap<>(live.labels()),
                new VoterRules(config.maxVoters(), config.zoneLabel(), config.drainOnStop()),
                config.downgradeWindow(),
                config.arpRateLimit());
    }

    private NodeSetup setup(HealthMonitor health, UdpDatagramPort datagrams, ClusterPort port) {
        return new NodeSetup(
                config.nodeName(),
                startedAt,
                config.failoverProfile(),
                config.restIsOpen(),
                live::checkPolicy,
                health::report,
                health::expedite,
                () -> Stream.concat(datagrams.problems().recent().stream(), port.problems().stream())
                        .toList(),
                KernelSettings.ofThisMachine(),
                work -> Threads.task("findings").start(work));
    }

    private Host.Tcp tcp(List<StaleAddresses.Recorded> leftovers) {
        AgentLoop connections = new AgentLoop("connections", clock, Threads::taskFailed);
        return new Host.Tcp(
                new SocketConnector(config.bindCluster().ip()),
                new ClientConnections.Ports(new LinuxConnectionTable(), leftovers, connections, connections::start));
    }

    private Map<Advertise, Advertiser.Factory> advertisers(LinuxKernel linux, AgentLoop owner) {
        Map<Advertise, Advertiser.Factory> advertisers = new EnumMap<>(Advertise.class);
        advertisers.put(Advertise.ROUTE, linux.routeAdvertiser(owner, findings));
        config.provider().ifPresent(provider -> {
            ProviderRunner runner = resources.add(new ProviderRunner(provider, Program.runner(clock)));
            advertisers.put(
                    Advertise.PROVIDER,
                    (listener, layer2) -> new ProviderAdvertiser(provider, runner::start, owner, findings, listener));
        });
        return advertisers;
    }

    private HealthMonitor healthMonitor(FaultHandler faults) {
        return resources.add(new HealthMonitor(
                live.checkPolicy(),
                resources.add(new CheckProbes(config.bindCluster().ip(), clock, ApiServerToken.of(config.dataDir())))
                        ::probe,
                change -> running.ifPresent(assembly -> assembly.healthChanged(change)),
                (kind, outcome, took) -> metrics.healthChecked(
                        kind.name().toLowerCase(Locale.ROOT), outcome.name().toLowerCase(Locale.ROOT), took),
                clock,
                wallClock,
                random,
                e -> faults.fault("the health checks failed", e)));
    }

    /** Updates the health checks. Starts the monitor's thread only if a VIP has checks. */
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
}
