package dev.quorumvip.operator.app;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.client.ClientTls;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPPool;
import dev.quorumvip.operator.agents.AgentConnections;
import dev.quorumvip.operator.agents.PodDiagnosis;
import dev.quorumvip.operator.agents.PodInformers;
import dev.quorumvip.operator.events.EventPoster;
import dev.quorumvip.operator.events.Notice;
import dev.quorumvip.operator.formation.ClusterController;
import dev.quorumvip.operator.formation.ConfigMapFoundingStore;
import dev.quorumvip.operator.formation.Recovery;
import dev.quorumvip.operator.formation.RosterPublisher;
import dev.quorumvip.operator.leadership.Term;
import dev.quorumvip.operator.members.NodeInformer;
import dev.quorumvip.operator.members.StaticPodLabeller;
import dev.quorumvip.operator.quorum.QuorumListener;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.quorum.QuorumWatch;
import dev.quorumvip.operator.runtime.Cause;
import dev.quorumvip.operator.runtime.Paging;
import dev.quorumvip.operator.runtime.Reason;
import dev.quorumvip.operator.service.AddressMover;
import dev.quorumvip.operator.service.ServiceController;
import dev.quorumvip.operator.service.observe.ExternalAddresses;
import dev.quorumvip.operator.vip.ControlPlaneVips;
import dev.quorumvip.operator.vip.FinalStatuses;
import dev.quorumvip.operator.vip.Orphans;
import dev.quorumvip.operator.vip.VirtualIPMirror;
import dev.quorumvip.operator.vip.VirtualIPReconciler;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.OperatorException;
import io.javaoperatorsdk.operator.processing.event.rate.LinearRateLimiter;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The components that run while this replica leads. Each term gets a new instance. */
final class ReconcilingTerm implements Term {
    private static final Logger LOG = LoggerFactory.getLogger(ReconcilingTerm.class);

    private static final int RECONCILERS = 16;

    /** The rate limit per VirtualIP. It allows a deletion's polling, but throttles a conflict with another operator. */
    private static final int RECONCILES_A_SECOND = 20;

    private static final Duration START_AGAIN = Duration.ofMillis(250);
    private static final Duration RETRY_FIRST = Duration.ofMillis(250);
    private static final Duration RETRY_MOST = Duration.ofSeconds(1);
    private static final double RETRY_FACTOR = 1.5;
    private static final Duration ENDING = Duration.ofSeconds(5);

    private final KubernetesClient client;
    private final OperatorSettings settings;
    private final PodInformers pods;
    private final PodDiagnosis diagnosis;
    private final NodeInformer nodes;
    private final AgentConnections agents;
    private final ServedResources served;
    private final QuorumWatch watch;
    private final ClusterController keeper;
    private final RosterPublisher roster;
    private final EventPoster poster;
    private final VirtualIPReconciler reconciler;
    private final VirtualIPMirror mirror;
    private final StaticPodLabeller labeller;
    private final ServiceController services;
    private final AddressMover mover;
    private final io.javaoperatorsdk.operator.Operator operator;
    private final Thread starter = Thread.ofPlatform().name("reconciler-start").unstarted(this::startReconciling);
    private volatile boolean reconciling;

    /**
     * @param secrets why the agents' Secrets cannot be created
     * @param mandate whether no other replica can be leading
     */
    ReconcilingTerm(
            KubernetesClient client,
            OperatorSettings settings,
            Optional<ClientTls> tls,
            MeterRegistry metrics,
            Supplier<List<Cause>> secrets,
            BooleanSupplier mandate) {
        this.client = client;
        this.settings = settings;
        LongSupplier nanos = System::nanoTime;
        InstantSource wall = InstantSource.system();
        pods = new PodInformers(client, settings.agentNamespaces(), settings.agentSelector(), settings.agentRestPort());
        nodes = new NodeInformer(client);
        served = new ServedResources(client);
        agents = new AgentConnections(OperatorProcess.AGENT_CALL, tls);
        watch = new QuorumWatch(pods, agents, new Listener(), this::cluster, nanos, wall);
        ConfigMapFoundingStore store = new ConfigMapFoundingStore(client, settings.namespace());
        keeper = new ClusterController(
                watch,
                pods,
                agents,
                nodes,
                store,
                new Recovery(store, agents, this::tell, nanos, wall)::advance,
                new ClusterController.Settings(settings.namespace(), settings.founders(), settings.zoneLabel()),
                new Orphans(() -> vips().owners(), orphan -> Orphans.isConfirmed(orphan, client)),
                this::tellOfNode,
                () -> vips().nodeConditions(),
                mandate,
                nanos);
        roster = new RosterPublisher(store, watch::view, keeper::members, mandate, nanos);
        watch.foundingWhile(keeper::isFounding);
        diagnosis = new PodDiagnosis(client, pods, settings.namespace(), settings.agentSelector(), nanos);
        watch.explainWith(() -> Stream.of(secrets.get(), diagnosis.causes(), keeper.causes())
                .flatMap(List::stream)
                .toList());
        poster = new EventPoster(
                client, settings.identity(), () -> vips().known(), name -> vips().virtualIp(name), nanos, wall);
        reconciler = new VirtualIPReconciler(watch, agents, poster, nanos, wall, metrics);
        mirror = new VirtualIPMirror(
                client, watch, agents, reconciler, poster, settings.moveControlPlane(), nanos, wall);
        labeller = new StaticPodLabeller(client, pods, nodes, nanos);
        services = new ServiceController(
                client,
                settings.services(),
                poster,
                watch::view,
                agents,
                this::surroundings,
                () -> inside(settings.egressExcept()),
                nodes::networkUnavailable,
                mandate,
                nanos,
                wall,
                metrics);
        mover = new AddressMover(
                client,
                watch,
                agents,
                reconciler::virtualIps,
                reconciler.movesUnderway(),
                nodes::networkUnavailable,
                services::wake,
                poster,
                mandate,
                nanos,
                wall);
        operator = new io.javaoperatorsdk.operator.Operator(overrides -> overrides
                .withKubernetesClient(client)
                .withCloseClientOnStop(false)
                .withConcurrentReconciliationThreads(RECONCILERS)
                .withStopOnInformerErrorDuringStartup(true)
                .withReconciliationTerminationTimeout(ENDING)
                .withCacheSyncTimeout(Duration.ofSeconds(30)));
        operator.register(
                reconciler,
                config -> config.withRetry(new GenericRetry()
                                .setInitialInterval(RETRY_FIRST.toMillis())
                                .setIntervalMultiplier(RETRY_FACTOR)
                                .setMaxInterval(RETRY_MOST.toMillis())
                                .setMaxAttempts(-1))
                        .withGenerationAware(false)
                        .withInformerListLimit(Paging.SIZE)
                        .withGenericFilter(vip -> !ControlPlaneVips.isMirror(vip))
                        .withRateLimiter(new LinearRateLimiter(Duration.ofSeconds(1), RECONCILES_A_SECOND))
                        .withOnUpdateFilter(reconciler::isNews));
    }

    @Override
    public void start() {
        pods.start();
        diagnosis.start();
        nodes.start();
        poster.start();
        watch.start();
        keeper.start();
        roster.start();
        mirror.start();
        labeller.start();
        mover.start();
        starter.start();
    }

    /** Runs on its own thread, because the term continues while the API server is unavailable. */
    private void startReconciling() {
        try {
            startOperator();
            // Services start after VirtualIPs, whose status must be corrected first.
            served.await(VirtualIPPool.class);
            services.start();
            reconciling = true;
            LOG.info("reconciling");
        } catch (InterruptedException e) {
            // The term ended during startup.
        }
    }

    private void startOperator() throws InterruptedException {
        while (true) {
            served.await(VirtualIP.class);
            try {
                operator.start();
                return;
            } catch (OperatorException e) {
                LOG.atWarn().addKeyValue("reason", Reason.of(e)).log("cannot reconcile yet; trying again");
            }
            Thread.sleep(START_AGAIN);
        }
    }

    private Optional<String> cluster() {
        return keeper.cluster();
    }

    private void tell(HasMetadata about, Notice notice) {
        poster.tell(about, notice);
    }

    /** {@code kubectl describe node} looks for Events whose uid is the node's name, as the kubelet's are. */
    private void tellOfNode(String node, String note) {
        Instant now = InstantSource.system().instant();
        poster.tell(
                new NodeBuilder()
                        .withNewMetadata()
                        .withName(node)
                        .withUid(node)
                        .endMetadata()
                        .build(),
                new Notice(node, note + "/" + now, true, "AnotherCluster", "LeaveAlone", note, now));
    }

    private ExternalAddresses surroundings() {
        return ExternalAddresses.of(nodes.addresses(), watch.view().vips().values());
    }

    /**
     * The destinations that are exempt from egress NAT. Traffic between Pods and nodes must not depend on a VIP's
     * holder.
     */
    private List<String> inside(List<String> named) {
        return Stream.of(
                        named.stream(),
                        nodes.podNetworks().stream(),
                        surroundings().nodes().keySet().stream().sorted().map(Address::toString))
                .flatMap(Function.identity())
                .toList();
    }

    /** Gives access to the reconciler for components that are constructed before it. */
    private VirtualIPReconciler vips() {
        return reconciler;
    }

    /** A term that is still starting counts as live. */
    @Override
    public boolean live() {
        return watch.live()
                && diagnosis.live()
                && keeper.live()
                && roster.live()
                && mirror.live()
                && labeller.live()
                && mover.live()
                && poster.live()
                && (starter.isAlive() || (reconciling && services.live()));
    }

    @Override
    public void shutDown() {
        List<VirtualIP> vips = reconciler.virtualIps();
        close();
        new FinalStatuses(client)
                .writeIfLast(
                        settings.namespace(),
                        settings.identity(),
                        vips,
                        InstantSource.system().instant());
    }

    @Override
    public void close() {
        starter.interrupt();
        List<AutoCloseable> parts = List.of(
                services,
                mover,
                diagnosis,
                keeper,
                roster,
                mirror,
                labeller,
                operator::stop,
                watch,
                poster,
                nodes,
                pods,
                agents);
        for (AutoCloseable part : parts) {
            try {
                part.close();
            } catch (Exception e) {
                // Continues with the remaining components.
                LOG.atWarn().setCause(e).log("a component did not shut down cleanly");
            }
        }
    }

    /** Forwards the watch's notifications. */
    private final class Listener implements QuorumListener {
        @Override
        public void changed(QuorumView before, QuorumView now) {
            reconciler.changed(before, now);
        }

        @Override
        public void happened(String clusterId, ClusterEvent event) {
            poster.happened(clusterId, event);
        }
    }
}
