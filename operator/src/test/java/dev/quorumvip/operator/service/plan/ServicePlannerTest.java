package dev.quorumvip.operator.service.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.AddressHistory;
import dev.quorumvip.allocation.Claim;
import dev.quorumvip.allocation.Refusal;
import dev.quorumvip.api.InabilityStatus;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.VipState;
import dev.quorumvip.crd.Egress;
import dev.quorumvip.crd.HealthCheck;
import dev.quorumvip.crd.NodeExpression;
import dev.quorumvip.crd.NoneHealthyPolicy;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPPool;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.crd.VirtualIPStatus;
import dev.quorumvip.operator.Samples;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.service.observe.EgressSources;
import dev.quorumvip.operator.service.observe.ExternalAddresses;
import dev.quorumvip.operator.service.observe.MetadataKeys;
import dev.quorumvip.operator.service.observe.NodeView;
import dev.quorumvip.operator.service.observe.Observation;
import dev.quorumvip.operator.service.observe.ResourceReader;
import dev.quorumvip.operator.service.observe.ServicePolicy;
import dev.quorumvip.operator.service.observe.ServiceSnapshot;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is done for Services, from objects as the API server gives them. */
class ServicePlannerTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final ServiceKey WEB = new ServiceKey("default", "web");
    private static final String VIP = WEB.vip();
    private static final String OURS = "type: LoadBalancer, loadBalancerClass: quorumvip.io/vip";
    private static final List<MemberStatus> MEMBERS = List.of(
            Samples.member(1, Map.of("zone", "a"), false, true),
            Samples.member(2, Map.of("zone", "dead"), false, false),
            Samples.member(3, Map.of("zone", "drained"), true, true));

    private final List<VirtualIPPool> pools = new ArrayList<>(List.of(pool("main", "addresses: [192.0.2.0/29]")));
    private final List<VirtualIP> vips = new ArrayList<>();
    private ServicePolicy policy = new ServicePolicy(false, false, false);
    private ExternalAddresses surroundings = new ExternalAddresses(Map.of(), List.of(), Map.of());
    private EgressSources egress = new EgressSources(Map.of(), List.of());

    private QuorumView view = Samples.confirmed(MEMBERS);
    private Set<String> endpoints = Set.of();
    private long nanos;
    private final Debouncer patience = new Debouncer(() -> nanos);

    private static VirtualIPPool pool(String name, String spec) {
        return YAML.unmarshal(
                "metadata: {name: " + name + ", generation: 1}\nspec: {" + spec + "}", VirtualIPPool.class);
    }

    private static Service web(String metadata, String spec, String... ingress) {
        List<String> entries = new ArrayList<>();
        for (String ip : ingress) {
            entries.add("{ip: " + ip + "}");
        }
        return YAML.unmarshal(
                "metadata: {name: web, namespace: default" + metadata + "}\nspec: {" + spec
                        + "}\nstatus: {loadBalancer: {ingress: " + entries + "}}",
                Service.class);
    }

    private static final String HELD = ", finalizers: [quorumvip.io/load-balancer]";

    /** The steps for the Service {@code web}. */
    private List<ServiceStep> next(Service... services) {
        ServiceSnapshot sight = new ServiceSnapshot(
                Stream.of(services).collect(Collectors.toMap(ResourceReader::key, service -> service)),
                pools.stream()
                        .collect(Collectors.toMap(pool -> pool.getMetadata().getName(), pool -> pool)),
                vips.stream().collect(Collectors.toMap(vip -> vip.getMetadata().getName(), vip -> vip)),
                Map.of(),
                Map.of(),
                Set.of());
        return ServicePlanner.plan(
                        Observation.of(sight, policy),
                        surroundings,
                        policy,
                        egress,
                        AddressHistory.NONE,
                        new TemplateGuard(
                                new NodeView(
                                        view,
                                        service -> endpoints,
                                        Set.of(),
                                        node -> Map.of("eth0", List.of("10.0.0.0/24"), "eth1", List.of())),
                                patience))
                .steps()
                .getOrDefault(WEB, List.of());
    }

    /** What a step has made, as the API server has it from then on. */
    private VirtualIP made(ServiceStep step) {
        ServiceStep.Create create = (ServiceStep.Create) step;
        VirtualIP vip = YAML.unmarshal("metadata: {name: " + create.owner().vip() + "}", VirtualIP.class);
        vip.getMetadata()
                .setLabels(new HashMap<>(Map.of(
                        "quorumvip.io/service-namespace",
                        create.owner().namespace(),
                        "quorumvip.io/service-name",
                        create.owner().name(),
                        MetadataKeys.POOL,
                        create.pools().getFirst())));
        vip.setSpec(create.spec());
        return vip;
    }

    /** One that the agents know. */
    private VirtualIP haveVip(String spec) {
        VirtualIP vip = made(next(web(HELD, spec)).getFirst());
        vips.add(vip);
        tell(vip, vip.getSpec().addresses());
        return vip;
    }

    /** The agents know it to have these addresses, and a node has them. */
    private static void tell(VirtualIP vip, List<String> addresses) {
        tell(vip, addresses, "True");
    }

    private static void tell(VirtualIP vip, List<String> addresses, String ready) {
        vip.setStatus(YAML.unmarshal(
                "revision: 1\naddresses: " + addresses + "\nconditions: [{type: Ready, status: \"" + ready + "\"}]",
                VirtualIPStatus.class));
    }

    @Test
    void holdsAServiceBeforeItMakesItsVirtualIp() {
        List<ServiceStep> steps = next(web("", OURS));

        VirtualIPSpec spec = YAML.unmarshal("addresses: [192.0.2.1/32]", VirtualIPSpec.class);
        assertThat(steps)
                .containsExactly(
                        new ServiceStep.Hold(),
                        new ServiceStep.Create(WEB, List.of("main"), spec, ""),
                        new ServiceStep.Tell(
                                false,
                                "AddressAssigned",
                                "assigned 192.0.2.1 from the VirtualIPPool 'main' (VirtualIP '" + VIP + "')"));
    }

    @Test
    void showsAnAddressWhenANodeHasIt() {
        VirtualIP vip = haveVip(OURS);
        tell(vip, vip.getSpec().addresses(), "False");
        assertThat(next(web(HELD, OURS))).isEmpty();
        tell(vip, vip.getSpec().addresses());

        assertThat(next(web(HELD, OURS))).containsExactly(new ServiceStep.Show(List.of("192.0.2.1")));
        vip.setStatus(null);
        assertThat(next(web(HELD, OURS))).isEmpty();
        assertThat(next(web(HELD, OURS, "192.0.2.1"))).isEmpty();
    }

    /** Another machine has the first address of the pool, which no agent claims therefore. */
    private void haveConflict(boolean stays) {
        VirtualIP vip = vips.isEmpty() ? haveVip(OURS) : vips.getFirst();
        tell(vip, vip.getSpec().addresses(), "False");
        surroundings = new ExternalAddresses(
                Map.of(),
                List.of(),
                Map.of(Address.parse("192.0.2.1"), new ExternalAddresses.Conflict("02:00:00:00:00:09", stays)));
    }

    private static final ServiceStep.Tell IN_USE = new ServiceStep.Tell(
            true, "AddressConflict", "02:00:00:00:00:09 already uses 192.0.2.1. " + AllocationAdvice.CONFLICT);

    @Test
    void warnsOfAnAddressThatAnotherMachineHasAndTakesTheNextOneWhenThatStaysSo() {
        haveConflict(false);
        assertThat(next(web(HELD, OURS))).containsExactly(IN_USE);

        haveConflict(true);

        List<ServiceStep> steps = next(web(HELD, OURS));
        assertThat(steps).hasSize(3).startsWith(IN_USE);
        assertThat(((ServiceStep.Change) steps.get(1)).spec().addresses()).containsExactly("192.0.2.2/32");
    }

    @Test
    void waitsForAnAddressThatItAsksForOrHasShownOrWhereThereIsNoOther() {
        haveConflict(true);

        assertThat(next(web(HELD, OURS + ", loadBalancerIP: 192.0.2.1"))).containsExactly(IN_USE);
        assertThat(next(web(HELD, OURS, "192.0.2.1"))).containsExactly(IN_USE);
        pools.set(0, pool("main", "addresses: [192.0.2.1/32]"));
        assertThat(next(web(HELD, OURS)))
                .singleElement()
                .isInstanceOfSatisfying(
                        ServiceStep.Tell.class,
                        tell -> assertThat(tell.reason()).isEqualTo("NoAddressLeft"));
    }

    @Test
    void newOnesKeepOffExcludedNodesAndThoseThatAreThereStayAsTheyAre() {
        haveVip(OURS);
        policy = new ServicePolicy(false, true, false);
        assertThat(next(web(HELD, OURS, "192.0.2.1"))).isEmpty();

        vips.clear();
        VirtualIP made = haveVip(OURS);

        assertThat(made.getSpec().nodeExpressions()).containsExactly(NodeExpression.NOT_EXCLUDED);
        assertThat(next(web(HELD, OURS, "192.0.2.1"))).isEmpty();
        policy = new ServicePolicy(false, false, false);
        assertThat(next(web(HELD, OURS, "192.0.2.1"))).hasOnlyElementsOfType(ServiceStep.Change.class);
    }

    @Test
    void newOnesAreReachedAtTheirPortsAloneAndThoseThatAreThereStayAsTheyAre() {
        String two = OURS + ", ports: [{port: 53, protocol: UDP}, {port: 443}]";
        haveVip(two);
        policy = new ServicePolicy(false, false, true);
        assertThat(next(web(HELD, two, "192.0.2.1"))).isEmpty();

        vips.clear();
        VirtualIP made = haveVip(two);

        assertThat(made.getSpec().ports()).containsExactly("443/TCP", "53/UDP");
        assertThat(next(web(HELD, two, "192.0.2.1"))).isEmpty();
        assertThat(next(web(HELD, OURS + ", ports: [{port: 80}]", "192.0.2.1")))
                .singleElement()
                .isInstanceOfSatisfying(
                        ServiceStep.Change.class,
                        change -> assertThat(change.spec().ports()).containsExactly("80/TCP"));
        policy = new ServicePolicy(false, false, false);
        assertThat(next(web(HELD, two, "192.0.2.1")))
                .singleElement()
                .isInstanceOfSatisfying(
                        ServiceStep.Change.class,
                        change -> assertThat(change.spec().ports()).isEmpty());
    }

    private static EndpointSlice slice(String service, String type, String... addresses) {
        return YAML.unmarshal(
                "metadata: {name: any, namespace: default, labels: {kubernetes.io/service-name: " + service
                        + "}}\naddressType: " + type + "\nendpoints: "
                        + Stream.of(addresses)
                                .map(address -> "{addresses: [\"" + address + "\"], conditions: {ready: false}}")
                                .toList(),
                EndpointSlice.class);
    }

    @Test
    void podsOfServicesThatAskForItLeaveWithTheAddress() {
        VirtualIP vip = haveVip(OURS);
        assertThat(vip.getSpec().egress()).isNull();
        egress = EgressSources.of(List.of(slice("other", "IPv4", "10.244.1.1")), List.of("10.244.0.0/24"));
        assertThat(next(web(HELD, OURS, "192.0.2.1"))).isEmpty();

        egress = EgressSources.of(
                List.of(
                        slice("web", "IPv6", "2001:db8::7"),
                        slice("web", "IPv4", "10.244.1.7", "10.244.0.3"),
                        slice("web", "FQDN", "web.example")),
                List.of("10.244.0.0/24", "10.244.1.0/24", "10.244.0.0/24"));

        ServiceStep.Change change =
                (ServiceStep.Change) next(web(HELD, OURS, "192.0.2.1")).getFirst();
        assertThat(change.spec().egress())
                .isEqualTo(new Egress(
                        List.of("10.244.0.3", "10.244.1.7", "2001:db8::7"), List.of("10.244.0.0/24", "10.244.1.0/24")));
        vip.setSpec(change.spec());
        assertThat(next(web(HELD, OURS, "192.0.2.1"))).isEmpty();
        egress = EgressSources.of(List.of(slice("web", "IPv4")), List.of());
        assertThat(next(web(HELD, OURS, "192.0.2.1")))
                .containsExactly(new ServiceStep.Change(
                        VIP, List.of("main"), YAML.unmarshal("addresses: [192.0.2.1/32]", VirtualIPSpec.class)));
    }

    @Test
    void givesNothingThatTheAgentsHaveWithoutAResource() {
        Address first = Address.parse("192.0.2.1");
        surroundings = new ExternalAddresses(
                Map.of(),
                List.of(new Claim(
                        "control-plane", List.of(), List.of(first), Map.of(), Claim.Standing.ACCEPTED, Instant.EPOCH)),
                Map.of());

        assertThat(made(next(web(HELD, OURS)).getFirst()).getSpec().addresses()).containsExactly("192.0.2.2/32");
        assertThat(next(web(HELD, OURS, "192.0.2.1"))).last().isEqualTo(new ServiceStep.Show(List.of()));
    }

    @Test
    void hasNothingToDoWhenAllIsAsItShouldBe() {
        haveVip(OURS);

        assertThat(next(web(HELD, OURS, "192.0.2.1"))).isEmpty();
    }

    @Test
    void hasNodesAskKubeProxyWhereOnlyLocalEndpointsMayServe() {
        haveVip(OURS);
        String local = OURS + ", externalTrafficPolicy: Local, healthCheckNodePort: 31234";

        ServiceStep.Change change =
                (ServiceStep.Change) next(web(HELD, local, "192.0.2.1")).getFirst();

        HealthCheck check = change.spec().healthChecks().getFirst();
        assertThat(check.name()).isEqualTo("local-endpoints");
        assertThat(Objects.requireNonNull(check.http()))
                .extracting(http -> http.host() + ":" + http.port() + http.path())
                .isEqualTo("node.quorumvip:31234/healthz");
    }

    @Test
    void followsItsPoolsTemplateButLeavesPausingToPeople() {
        VirtualIP vip = haveVip(OURS);
        vip.setSpec(YAML.unmarshal("addresses: [192.0.2.1/32]\npaused: true", VirtualIPSpec.class));
        pools.set(0, pool("main", "addresses: [192.0.2.0/29], template: {interface: eth1, nodeSelector: {zone: a}}"));

        List<ServiceStep> steps = next(web(HELD, OURS, "192.0.2.1"));

        assertThat(steps).singleElement().isInstanceOfSatisfying(ServiceStep.Change.class, change -> {
            assertThat(change.spec().interfaceName()).isEqualTo("eth1");
            assertThat(change.spec().nodeSelector()).containsEntry("zone", "a");
            assertThat(change.spec().paused()).isTrue();
        });
    }

    private List<ServiceStep> later(Service service) {
        patience.endPass();
        nanos += Debouncer.SETTLED.toNanos();
        return next(service);
    }

    private static void assertWarning(List<ServiceStep> steps, String reason, String text) {
        assertThat(steps).singleElement().isInstanceOfSatisfying(ServiceStep.Tell.class, tell -> {
            assertThat(tell.warning()).isTrue();
            assertThat(tell.reason()).isEqualTo(reason);
            assertThat(tell.note()).contains(text);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            addresses: [192.0.20.0/29]                              | 192.0.2.1 is no longer in the VirtualIPPool 'main'
            addresses: [192.0.2.0/29], serviceNamespaces: [other]   | no longer allowed to use the VirtualIPPool 'main'
            addresses: [192.0.2.0/29], serviceSelector: {tier: one} | no longer allowed to use the VirtualIPPool 'main'
            """)
    void keepsAWorkingAddressAndItsPoolAfterAnEditOfThatPool(String spec, String warning) {
        haveVip(OURS);
        pools.set(0, pool("main", spec));
        pools.add(pool("wide", "addresses: [192.0.2.0/24], template: {interface: eth1}"));

        assertWarning(next(web(HELD, OURS, "192.0.2.1")), "AddressKept", warning);
    }

    @Test
    void replacesAnAddressThatNeverWorkedWhenItsPoolIsCorrected() {
        VirtualIP vip = haveVip(OURS);
        tell(vip, vip.getSpec().addresses(), "False");
        pools.set(0, pool("main", "addresses: [198.51.100.0/29]"));

        assertThat(((ServiceStep.Change) next(web(HELD, OURS)).getFirst())
                        .spec()
                        .addresses())
                .containsExactly("198.51.100.1/32");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodeSelector: {zone: typo}                             | matches its nodeSelector
            nodeSelector: {zone: dead}                             | matches its nodeSelector
            nodeSelector: {zone: drained}                          | matches its nodeSelector
            nodeExpressions: [{key: zone, operator: DoesNotExist}] | matches its nodeSelector
            interface: eht0                                        | has the interface 'eht0'
            interface: "bond*"                                     | has the interface 'bond*'
            interfaceBySubnet: true                                | has an interface in the address's subnet
            """)
    void keepsTheFormerTemplateIfNoNodeCouldHoldTheAddress(String template, String warning) {
        haveVip(OURS);
        pools.set(0, pool("main", "addresses: [192.0.2.0/29], template: {" + template + "}"));

        assertThat(next(web(HELD, OURS, "192.0.2.1"))).isEmpty();
        assertWarning(later(web(HELD, OURS, "192.0.2.1")), TemplateGuard.REASON, warning);
    }

    @Test
    void appliesATemplateToALocalServiceOnceASelectedNodeHasAnEndpoint() {
        String local = OURS + ", externalTrafficPolicy: Local, healthCheckNodePort: 31234";
        haveVip(local);
        pools.set(
                0, pool("main", "addresses: [192.0.2.0/29], template: {nodeSelector: {zone: a}, interface: \"e*?\"}"));
        endpoints = Set.of("n4");
        assertThat(next(web(HELD, local, "192.0.2.1"))).isEmpty();

        endpoints = Set.of("n1", "n4");

        assertThat(next(web(HELD, local, "192.0.2.1"))).singleElement().isInstanceOf(ServiceStep.Change.class);
    }

    @Test
    void newHealthChecksReleaseNoAddressUntilANodeHasPassedThem() {
        VirtualIP vip = haveVip(OURS);
        Service web = web(HELD, OURS, "192.0.2.1");
        pools.set(0, pool("main", "addresses: [192.0.2.0/29], template: {healthChecks: [{name: a, tcp: {port: 1}}]}"));
        vip.setSpec(((ServiceStep.Change) next(web).getFirst()).spec());
        assertThat(vip.getSpec().healthChecks()).hasSize(1);
        assertThat(vip.getSpec().ifNoneHealthy()).isEqualTo(NoneHealthyPolicy.STAY);
        vip.getMetadata().setGeneration(1L);
        vip.getStatus().conditions().getFirst().setObservedGeneration(1L);

        view = Samples.confirmed(
                MEMBERS, Samples.told(VIP, VipState.HELD, "n1", new InabilityStatus("n1", "UNHEALTHY")));
        assertThat(next(web)).isEmpty();
        assertWarning(later(web), TemplateGuard.REASON, "no node passes the health checks");

        view = Samples.confirmed(MEMBERS, Samples.told(VIP, VipState.HELD, "n1"));
        assertThat(next(web)).isEmpty();
        assertThat(((ServiceStep.Change) later(web).getFirst()).spec().ifNoneHealthy())
                .isEqualTo(NoneHealthyPolicy.RELEASE);
    }

    @Test
    void changesTheAddressToTheOneThatAServiceWishesAndThenShowsIt() {
        VirtualIP vip = haveVip(OURS);
        Service wishing = web(HELD + ", annotations: {quorumvip.io/addresses: 192.0.2.4}", OURS, "192.0.2.1");

        List<ServiceStep> steps = next(wishing);

        assertThat(steps).hasSize(2).last().isInstanceOf(ServiceStep.Tell.class);
        VirtualIPSpec changed = ((ServiceStep.Change) steps.getFirst()).spec();
        assertThat(changed.addresses()).containsExactly("192.0.2.4/32");
        vip.setSpec(changed);
        assertThat(next(wishing)).isEmpty();
        tell(vip, changed.addresses());
        assertThat(next(wishing)).containsExactly(new ServiceStep.Show(List.of("192.0.2.4")));
        assertThat(next(web(HELD, OURS + ", loadBalancerIP: 192.0.2.5", "192.0.2.4")))
                .first()
                .isInstanceOfSatisfying(
                        ServiceStep.Change.class,
                        change -> assertThat(change.spec().addresses()).containsExactly("192.0.2.5/32"));
    }

    @Test
    void aServiceOfMetalLbOrKubeVipGetsTheAddressAndThePoolThatItHadThere() {
        pools.add(pool("old", "addresses: [198.51.100.0/29], autoAssign: false"));
        Map.of(
                        "metallb.io/loadBalancerIPs: 192.0.2.4", "192.0.2.4/32",
                        "metallb.universe.tf/loadBalancerIPs: 192.0.2.4", "192.0.2.4/32",
                        "kube-vip.io/loadbalancerIPs: 192.0.2.4", "192.0.2.4/32",
                        "metallb.io/address-pool: old", "198.51.100.1/32",
                        "metallb.universe.tf/address-pool: old", "198.51.100.1/32",
                        "metallb.io/loadBalancerIPs: 192.0.2.4, quorumvip.io/addresses: 192.0.2.5", "192.0.2.5/32")
                .forEach((annotations, address) -> assertThat(
                                made(next(web(HELD + ", annotations: {" + annotations + "}", OURS))
                                                .getFirst())
                                        .getSpec()
                                        .addresses())
                        .as(annotations)
                        .containsExactly(address));
    }

    /** Nobody went by them before, and an upgrade changes no address. */
    @Test
    void annotationsOfOthersMoveNoServiceThatHasAnAddress() {
        haveVip(OURS);
        String others = ", annotations: {metallb.io/loadBalancerIPs: 192.0.2.4, metallb.io/address-pool: none}";

        assertThat(next(web(HELD + others, OURS, "192.0.2.1"))).isEmpty();
    }

    @Test
    void leavesEverythingAsItIsButSaysSoWhenAWishCannotBe() {
        haveVip(OURS);

        assertThat(next(web(HELD, OURS + ", loadBalancerIP: 203.0.113.5", "192.0.2.1")))
                .containsExactly(new ServiceStep.Tell(
                        true,
                        "AddressOutsidePools",
                        "203.0.113.5 is not in any VirtualIPPool; the Service keeps 192.0.2.1 for now. "
                                + AllocationAdvice.of(Refusal.OUTSIDE_POOLS, VIP)));
    }

    @Test
    void followsItsPoolsTemplateAlsoWhileAWishCannotBe() {
        haveVip(OURS);
        pools.set(0, pool("main", "addresses: [192.0.2.0/29], template: {interface: eth1}"));

        List<ServiceStep> steps = next(web(HELD, OURS + ", loadBalancerIP: 203.0.113.5", "192.0.2.1"));

        assertThat(((ServiceStep.Change) steps.getFirst()).spec().interfaceName())
                .isEqualTo("eth1");
    }

    @Test
    void givesAnotherAddressToAServiceWhoseVirtualIpWasRefusedForAYoungerOne() {
        VirtualIP vip = haveVip(OURS);
        vip.getMetadata().setCreationTimestamp("2026-01-01T12:00:00Z");
        vip.getMetadata().setGeneration(2L);
        vip.setStatus(YAML.unmarshal(
                "conditions: [{type: Accepted, status: \"False\", observedGeneration: 2}]", VirtualIPStatus.class));
        vips.add(YAML.unmarshal(
                "metadata: {name: by-hand, creationTimestamp: \"2026-01-01T13:00:00Z\"}\nspec: {addresses: [192.0.2.1/24]}",
                VirtualIP.class));

        assertThat(next(web(HELD, OURS, "192.0.2.1")))
                .hasSize(3)
                .last()
                // It is the other's, and the new one is not known to the agents yet.
                .isEqualTo(new ServiceStep.Show(List.of()));
        vip.getMetadata().setGeneration(3L);
        assertThat(next(web(HELD, OURS, "192.0.2.1"))).isEmpty();
    }

    @Test
    void followsTheTrafficPolicyOfAServiceWhosePoolIsGone() {
        haveVip(OURS);
        pools.clear();

        List<ServiceStep> steps =
                next(web(HELD, OURS + ", externalTrafficPolicy: Local, healthCheckNodePort: 31234", "192.0.2.1"));

        assertThat(((ServiceStep.Change) steps.getFirst()).spec().healthChecks())
                .hasSize(1);
        assertThat(steps).last().isInstanceOf(ServiceStep.Tell.class);
    }

    @Test
    void doesNotHoldAServiceThatItGivesNothing() {
        pools.clear();

        assertThat(next(web("", OURS)))
                .singleElement()
                .isInstanceOfSatisfying(
                        ServiceStep.Tell.class,
                        tell -> assertThat(tell.reason()).isEqualTo("NoPool"));
    }

    @Test
    void letsGoOfADeletedServiceOnlyWhenItsVirtualIpIsGone() {
        VirtualIP vip = haveVip(OURS);
        String deleted = HELD + ", deletionTimestamp: \"2026-01-01T12:00:00Z\"";

        assertThat(next(web(deleted, OURS, "192.0.2.1"))).containsExactly(new ServiceStep.Delete(VIP));
        vip.getMetadata().setDeletionTimestamp("2026-01-01T12:00:00Z");
        assertThat(next(web(deleted, OURS, "192.0.2.1"))).isEmpty();
        vips.clear();
        assertThat(next(web(deleted, OURS, "192.0.2.1"))).containsExactly(new ServiceStep.Release());
    }

    @Test
    void cleansUpAfterAServiceThatIsOfAnotherTypeNow() {
        haveVip(OURS);

        assertThat(next(web(HELD, "type: ClusterIP"))).containsExactly(new ServiceStep.Delete(VIP));
        assertThat(next(web(HELD, "type: LoadBalancer", "192.0.2.1")))
                .containsExactly(new ServiceStep.Show(List.of()), new ServiceStep.Delete(VIP));
    }

    @Test
    void leavesTheStatusAloneThatAnotherControllerWrote() {
        VirtualIP vip = haveVip(OURS);

        assertThat(next(web(HELD, "type: LoadBalancer", "198.51.100.7"))).containsExactly(new ServiceStep.Delete(VIP));
        vip.getMetadata().setDeletionTimestamp("2026-01-01T12:00:00Z");
        assertThat(next(web(HELD, "type: LoadBalancer", "198.51.100.7"))).isEmpty();
        vips.clear();
        assertThat(next(web(HELD, "type: LoadBalancer", "198.51.100.7"))).containsExactly(new ServiceStep.Release());
    }

    @Test
    void makesNothingAnewWhileAVirtualIpIsBeingDeleted() {
        haveVip(OURS).getMetadata().setDeletionTimestamp("2026-01-01T12:00:00Z");

        assertThat(next(web(HELD, OURS, "192.0.2.1"))).isEmpty();
    }

    @Test
    void takesNoVirtualIpOfAPersonForItsOwn() {
        haveVip(OURS).getMetadata().setLabels(Map.of());

        assertThat(next(web(HELD, OURS)))
                .containsExactly(
                        new ServiceStep.Tell(
                                true,
                                "VirtualIPNameTaken",
                                "VirtualIP '" + VIP
                                        + "' already exists and does not belong to this Service: rename the Service, or ask a cluster administrator to delete the VirtualIP"));
        assertThat(next(web(HELD, "type: ClusterIP"))).containsExactly(new ServiceStep.Release());
        assertThat(next()).isEmpty();
    }

    private static final String SHARED = ", annotations: {metallb.io/allow-shared-ip: dns}";

    private static Service another(Service first, String name, String spec) {
        Service another = YAML.unmarshal(
                "metadata: {name: " + name + ", namespace: default, creationTimestamp: \"2026-01-01T12:00:00Z\"" + HELD
                        + SHARED + "}\nspec: {" + spec + "}",
                Service.class);
        another.setStatus(first.getStatus());
        return another;
    }

    @Test
    void servicesWithDifferentPortsShareAnAddressUntilTheLastOfThemIsGone() {
        String tcp = OURS + ", ports: [{port: 53, protocol: TCP}]";
        String udp = OURS + ", ports: [{port: 53, protocol: UDP}]";
        Service web = web(HELD + SHARED, tcp);
        VirtualIP shared = made(next(web, another(web, "other", udp)).getFirst());
        assertThat(shared.getMetadata().getName()).startsWith("default-shared-");
        vips.add(shared);
        tell(shared, shared.getSpec().addresses());
        var record = (ServiceStep.RecordSharing)
                next(web, another(web, "other", udp)).getFirst();
        shared.getMetadata().setAnnotations(Map.of(MetadataKeys.SHARED_BY, record.sharedBy()));

        Service younger = another(web, "web", udp);
        assertThat(next(web(HELD + SHARED, tcp), another(web, "other", udp)))
                .containsExactly(new ServiceStep.Show(List.of("192.0.2.1")));
        assertThat(next(another(web, "other", tcp), younger))
                .containsExactly(new ServiceStep.Show(List.of("192.0.2.1")));
        assertThat(next(another(web, "other", udp), younger))
                .containsExactly(new ServiceStep.Tell(
                        true,
                        "AddressNotShared",
                        "this Service cannot share the address of the Service 'other': they need different ports, but both use 53/UDP. "
                                + AllocationAdvice.NOT_SHARED));

        String deleted = HELD + SHARED + ", deletionTimestamp: \"2026-01-01T12:00:00Z\"";
        assertThat(next(web(deleted, tcp, "192.0.2.1"), another(web, "other", udp)))
                .containsExactly(new ServiceStep.Release());
        assertThat(next(web(deleted, tcp, "192.0.2.1")))
                .containsExactly(new ServiceStep.Delete(shared.getMetadata().getName()));
    }

    @Test
    void collectsAVirtualIpWhoseServiceIsNoMore() {
        haveVip(OURS);

        assertThat(next()).containsExactly(new ServiceStep.Collect(VIP));
    }

    @Test
    void touchesNoServiceOfOthers() {
        assertThat(policy.isOurs(web("", "type: LoadBalancer"))).isFalse();
        assertThat(policy.isOurs(web("", "type: LoadBalancer, loadBalancerClass: other.example/lb")))
                .isFalse();
        assertThat(policy.isOurs(web("", "type: ClusterIP"))).isFalse();
        assertThat(policy.isOurs(web("", OURS))).isTrue();
        assertThat(new ServicePolicy(true, false, false).isOurs(web("", "type: LoadBalancer")))
                .isTrue();
        assertThat(new ServicePolicy(true, false, false)
                        .isOurs(web("", "type: LoadBalancer, loadBalancerClass: other.example/lb")))
                .isFalse();
        assertThat(policy.isOurs(web(HELD, "type: ClusterIP"))).isTrue();
    }
}
