package dev.quorumvip.operator.agents;

import dev.quorumvip.operator.runtime.Paging;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Knows the agents by their Pods, in the namespaces where they may be: those of the DaemonSet, and static Pods of a control
 * plane. With the API server gone it keeps to what it knew.
 */
public final class PodInformers implements AgentPods, AutoCloseable {
    /** The port of that name serves REST. */
    static final String REST_PORT = "rest";

    /** The kubelet sets it on the API server's copy of a static Pod. */
    private static final String MIRROR_ANNOTATION = "kubernetes.io/config.mirror";

    /** On a slow machine, the kubelet may restart a healthy agent once or twice. */
    private static final int CRASHES = 3;

    /** Of two Pods for one port, the greater one has it. */
    private static final Comparator<AgentPod> HAS_PORT =
            Comparator.comparing(AgentPod::running).thenComparing(AgentPod::staticPod);

    private final int restPort;
    private final List<SharedIndexInformer<Pod>> informers = new ArrayList<>();
    private final List<Runnable> told = new CopyOnWriteArrayList<>();

    /**
     * Knows nothing before it is started.
     *
     * @param namespaces where to look
     * @param selector which Pods are agents
     * @param restPort where agents serve REST whose Pod does not say
     */
    public PodInformers(KubernetesClient client, Set<String> namespaces, String selector, int restPort) {
        this.restPort = restPort;
        for (String namespace : namespaces) {
            SharedIndexInformer<Pod> informer = client.pods()
                    .inNamespace(namespace)
                    .withLabelSelector(selector)
                    .withLimit(Paging.SIZE)
                    .runnableInformer(0)
                    .itemStore(new PrunedPods());
            informer.addEventHandler(new Teller());
            informer.exceptionHandler((started, failure) -> true);
            informers.add(informer);
        }
    }

    /** Begins to watch. Returns before anything is known. */
    public void start() {
        informers.forEach(SharedIndexInformer::start);
    }

    @Override
    public List<AgentPod> list() {
        TreeMap<String, AgentPod> byAddress = new TreeMap<>();
        for (SharedIndexInformer<Pod> informer : informers) {
            informer.getStore().list().stream()
                    .flatMap(pod -> agent(pod, restPort).stream())
                    .forEach(agent -> byAddress.merge(agent.rest(), agent, BinaryOperator.maxBy(HAS_PORT)));
        }
        return byAddress.values().stream().sorted().toList();
    }

    @Override
    public Set<String> crashing() {
        return all().stream()
                .filter(PodInformers::keepsCrashing)
                .map(pod -> pod.getSpec().getNodeName())
                .collect(Collectors.toSet());
    }

    static boolean keepsCrashing(Pod pod) {
        return pod.getStatus() != null
                && PodCauses.containers(pod)
                        .filter(container -> Objects.requireNonNullElse(container.getRestartCount(), 0) >= CRASHES)
                        .flatMap(container -> Stream.ofNullable(container.getState()))
                        .flatMap(state -> Stream.ofNullable(state.getWaiting()))
                        .anyMatch(waiting -> PodCauses.BACK_OFF.equals(waiting.getReason()));
    }

    /** All agent Pods, including those without a node. */
    List<Pod> all() {
        return informers.stream()
                .flatMap(informer -> informer.getStore().list().stream())
                .toList();
    }

    @Override
    public boolean known() {
        return !informers.isEmpty() && informers.stream().allMatch(SharedIndexInformer::hasSynced);
    }

    @Override
    public void onChange(Runnable listener) {
        told.add(listener);
    }

    @Override
    public void close() {
        informers.forEach(SharedIndexInformer::close);
    }

    /** The agent in a Pod; empty while it has no node, or its node no address. */
    public static Optional<AgentPod> agent(Pod pod, int restPort) {
        PodStatus status = pod.getStatus();
        if (status == null || status.getHostIP() == null || pod.getSpec().getNodeName() == null) {
            return Optional.empty();
        }
        if (Set.of("Succeeded", "Failed").contains(String.valueOf(status.getPhase()))) {
            return Optional.empty();
        }
        return Optional.of(new AgentPod(
                pod.getSpec().getNodeName(),
                status.getHostIP(),
                port(pod).orElse(restPort),
                runs(pod),
                pod.getMetadata().getAnnotations().containsKey(MIRROR_ANNOTATION)));
    }

    /** A Pod whose container ends again and again stays in the phase Running. */
    private static boolean runs(Pod pod) {
        Set<String> names = pod.getSpec().getContainers().stream()
                .filter(container -> restPort(container).isPresent())
                .map(Container::getName)
                .collect(Collectors.toSet());
        return "Running".equals(pod.getStatus().getPhase())
                && pod.getStatus().getContainerStatuses().stream()
                        .filter(container -> names.isEmpty() || names.contains(container.getName()))
                        .map(ContainerStatus::getState)
                        .allMatch(state -> state == null || state.getRunning() != null);
    }

    private static Optional<Integer> port(Pod pod) {
        return pod.getSpec().getContainers().stream()
                .flatMap(container -> restPort(container).stream())
                .findFirst();
    }

    private static Optional<Integer> restPort(Container container) {
        return container.getPorts().stream()
                .filter(port -> REST_PORT.equals(port.getName()))
                .map(ContainerPort::getContainerPort)
                .findFirst();
    }

    /** Drops the managed fields and most of the spec, which make up most of a Pod. */
    private static final class PrunedPods extends BasicItemStore<Pod> {
        PrunedPods() {
            super(Cache::metaNamespaceKeyFunc);
        }

        @Override
        public Pod put(String key, Pod pod) {
            pod.getMetadata().setManagedFields(List.of());
            pod.setSpec(new PodSpecBuilder()
                    .withNodeName(pod.getSpec().getNodeName())
                    .withAffinity(pod.getSpec().getAffinity())
                    .withContainers(pod.getSpec().getContainers().stream()
                            .map(container -> new ContainerBuilder()
                                    .withName(container.getName())
                                    .withPorts(container.getPorts())
                                    .build())
                            .toList())
                    .build());
            return super.put(key, pod);
        }
    }

    private final class Teller implements ResourceEventHandler<Pod> {
        @Override
        public void onAdd(Pod pod) {
            told.forEach(Runnable::run);
        }

        @Override
        public void onUpdate(Pod before, Pod now) {
            Optional<AgentPod> was = agent(before, restPort);
            Optional<AgentPod> is = agent(now, restPort);
            if (!was.equals(is) || !was.map(AgentPod::running).equals(is.map(AgentPod::running))) {
                told.forEach(Runnable::run);
            }
        }

        @Override
        public void onDelete(Pod pod, boolean unknownState) {
            told.forEach(Runnable::run);
        }
    }
}
