package dev.quorumvip.operator.service.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.AddressHistory;
import dev.quorumvip.allocation.AddressRange;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPPool;
import dev.quorumvip.crd.VirtualIPPoolSpec;
import dev.quorumvip.crd.VirtualIPTemplate;
import dev.quorumvip.operator.service.observe.MetadataKeys;
import dev.quorumvip.operator.service.observe.ObservedVip;
import dev.quorumvip.operator.service.observe.ResourceReader;
import dev.quorumvip.operator.service.observe.ServicePolicy;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.LoadBalancerIngressBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random edits of pools, Services and annotations, beside another load balancer whose Services migrate, with failing writes, lagging agents and restarts of the operator.
 * {@code -Dquorumvip.seeds=N} runs more seeds.
 */
class AllocationPropertyTest {
    private static final int EDITS = 120;
    private static final int MOST_PASSES = 30;
    private static final List<String> PREFIXES = List.of("192.0.2.", "192.0.20.", "2001:db8::");
    private static final List<Address> ALL = PREFIXES.stream()
            .flatMap(prefix -> IntStream.rangeClosed(0, 9).mapToObj(host -> Address.parse(prefix + host)))
            .toList();

    /** An address that a Service shows and that its VirtualIP has. */
    private record Working(ServiceKey service, Address address, String pool) {}

    private final SimulatedServices cluster = new SimulatedServices();
    private final Random random = new Random();
    private final Set<Address> everUsed = new HashSet<>();

    /** The used addresses that the pools must remember. A deleted pool's status is lost. */
    private final Set<Address> recorded = new HashSet<>();

    private int created;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("quorumvip.seeds", 20));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aWorkingAddressChangesOnlyOnRequestOrWithItsPoolsDeletion(int seed) {
        random.setSeed(seed);
        for (int i = 0; i < EDITS; i++) {
            edit();
            for (int passes = random.nextInt(4); passes > 0; passes--) {
                checkedPass(() -> random.nextInt(8) > 0);
                if (random.nextBoolean()) {
                    cluster.serve();
                }
            }
        }
        settle();
        assertThat(everUsed).hasSizeGreaterThan(1);
    }

    private void edit() {
        String pool = "pool-" + random.nextInt(3);
        ServiceKey key = new ServiceKey("team-" + random.nextInt(2), "service-" + random.nextInt(3));
        Service service = cluster.services.computeIfAbsent(key, this::newService);
        Map<String, String> annotations = service.getMetadata().getAnnotations();
        switch (random.nextInt(18)) {
            case 14, 15 -> addForeignService();
            case 16, 17 -> migrateOrDeleteForeignService();
            case 0, 1, 2 -> apply(pool, randomSpec());
            case 3, 4 -> editAndUndo(pool);
            case 5 -> {
                cluster.pools.remove(pool);
                recorded.clear();
            }
            case 6 ->
                annotations.put(
                        MetadataKeys.ADDRESSES,
                        ALL.get(random.nextInt(ALL.size())).toString());
            case 7 -> annotations.put(MetadataKeys.POOL, pool);
            case 8, 9 -> annotations.keySet().removeAll(List.of(MetadataKeys.ADDRESSES, MetadataKeys.POOL));
            case 10 -> service.getMetadata().setLabels(randomLabels());
            case 11 -> {
                service.getMetadata().setDeletionTimestamp(Instant.EPOCH.toString());
                if (!ServicePolicy.isHeld(service)) {
                    cluster.services.remove(key);
                }
            }
            default -> cluster.restartOperator();
        }
    }

    /** Its address may be inside, outside or at the end of a pool. The other load balancer avoids addresses in use. */
    private void addForeignService() {
        Address address = ALL.get(random.nextInt(ALL.size()));
        if (!inUse().contains(address) && !shown().containsKey(address)) {
            Service service = newService(new ServiceKey("team-" + random.nextInt(2), "foreign-" + created));
            service.getSpec().setLoadBalancerClass("other.example/lb");
            service.getSpec().setIpFamilies(List.of(address.family().toString()));
            service.getStatus()
                    .getLoadBalancer()
                    .setIngress(List.of(new LoadBalancerIngressBuilder()
                            .withIp(address.toString())
                            .build()));
            cluster.services.put(ResourceReader.key(service), service);
            everUsed.add(address);
        }
    }

    private void migrateOrDeleteForeignService() {
        cluster.services.values().stream()
                .filter(service -> !cluster.policy.isOurs(service))
                .findFirst()
                .ifPresent(service -> {
                    if (random.nextInt(3) == 0) {
                        cluster.services.remove(ResourceReader.key(service));
                    } else {
                        service.getSpec().setLoadBalancerClass(MetadataKeys.CLASS);
                    }
                });
    }

    /** The Service that shows each address. Fails if there are two. */
    private Map<Address, ServiceKey> shown() {
        Map<Address, ServiceKey> shown = new HashMap<>();
        cluster.services.forEach((key, service) -> Address.allValid(ResourceReader.ingress(service))
                .forEach(address -> assertThat(shown.put(address, key))
                        .as("also shows %s", address)
                        .isNull()));
        return shown;
    }

    /** Services that wait for a change may get it through the edit. All others stay as they are. */
    private void editAndUndo(String name) {
        VirtualIPPool pool = cluster.pools.get(name);
        if (pool == null) {
            return;
        }
        settle();
        List<Working> content =
                working().stream().filter(each -> !mayChange(each)).toList();
        VirtualIPPoolSpec before = pool.getSpec();
        apply(name, randomSpec());
        settle();
        if (random.nextBoolean()) {
            cluster.restartOperator();
        }
        apply(name, before);
        settle();
        assertThat(working()).as("after an edit of %s and its undoing", name).containsAll(content);
    }

    private void settle() {
        for (int quiet = 0, passes = 0; quiet < 2; passes++) {
            assertThat(passes).as("passes until nothing changes").isLessThan(MOST_PASSES);
            cluster.serve();
            quiet = checkedPass(() -> true) ? 0 : quiet + 1;
        }
    }

    private boolean checkedPass(BooleanSupplier succeeds) {
        List<Working> content =
                working().stream().filter(each -> !mayChange(each)).toList();
        Set<Address> before = inUse();
        Map<Address, ServiceKey> shown = shown();
        boolean wrote = cluster.pass(succeeds);
        shown().forEach((address, service) -> assertThat(shown.putIfAbsent(address, service))
                .as("who showed %s before", address)
                .isIn(null, service));
        cluster.vips.forEach((name, vip) -> Address.allValid(vip.getSpec().addresses()).stream()
                .filter(shown::containsKey)
                .forEach(address -> assertThat(name)
                        .as("the VirtualIP with %s", address)
                        .isEqualTo(Objects.requireNonNull(shown.get(address)).vip())));
        assertThat(working()).as("working addresses").containsAll(content);
        assertThat(cluster.vips.values().stream()
                        .flatMap(vip -> ResourceReader.of(vip).addresses().stream())
                        .filter(address -> !address.equals(SimulatedServices.FOREIGN)))
                .doesNotHaveDuplicates();
        cluster.services.forEach((key, service) -> vip(key).ifPresent(vip -> vip.addresses().stream()
                .filter(address -> !before.contains(address) && recorded.contains(address))
                .filter(address -> !isAskedFor(address, service))
                .forEach(address -> assertNothingUnused(address, vip.claim().pool(address)))));
        everUsed.addAll(inUse());
        inUse().stream().filter(address -> !poolsOf(address).isEmpty()).forEach(recorded::add);
        return wrote;
    }

    private void assertNothingUnused(Address reused, String pool) {
        Set<Address> planned = new HashSet<>(inUse());
        // A write that failed leaves its address unused, although it was allocated.
        cluster.pools.forEach((name, each) -> planned.addAll(AddressHistory.NONE
                .restoring(name, ResourceReader.usedAddresses(each))
                .of(name)));
        assertThat(ALL)
                .as("unused addresses of %s while %s is reused", pool, reused)
                .noneMatch(address -> address.family() == reused.family()
                        && poolsOf(address).equals(List.of(pool))
                        && !address.equals(SimulatedServices.FOREIGN)
                        && !everUsed.contains(address)
                        && !planned.contains(address));
    }

    private static boolean isAskedFor(Address address, Service service) {
        return Stream.concat(
                        service.getMetadata().getAnnotations().values().stream(),
                        ResourceReader.ingress(service).stream())
                .flatMap(text -> Stream.of(text.split(",")))
                .anyMatch(address.toString()::equals);
    }

    private boolean mayChange(Working working) {
        Service service = Objects.requireNonNull(cluster.services.get(working.service()));
        Map<String, String> annotations = service.getMetadata().getAnnotations();
        String requested = annotations.get(MetadataKeys.ADDRESSES);
        // In an exchange, a Service also releases its address of the other family.
        boolean asks = requested != null
                && !vip(working.service()).orElseThrow().addresses().contains(Address.parse(requested));
        return service.getMetadata().getDeletionTimestamp() != null
                || asks
                || !annotations.getOrDefault(MetadataKeys.POOL, working.pool()).equals(working.pool())
                || !cluster.pools.containsKey(working.pool());
    }

    private List<Working> working() {
        List<Working> all = new ArrayList<>();
        cluster.services.forEach((key, service) -> vip(key).filter(vip -> !vip.leaving())
                .ifPresent(vip -> Address.allValid(ResourceReader.ingress(service)).stream()
                        .filter(vip.addresses()::contains)
                        .forEach(address ->
                                all.add(new Working(key, address, vip.claim().pool(address))))));
        return all;
    }

    private Optional<ObservedVip> vip(ServiceKey service) {
        return Optional.<VirtualIP>ofNullable(cluster.vips.get(service.vip())).map(ResourceReader::of);
    }

    private Set<Address> inUse() {
        Set<Address> all = new HashSet<>();
        cluster.vips.values().forEach(vip -> all.addAll(ResourceReader.of(vip).addresses()));
        return all;
    }

    private List<String> poolsOf(Address address) {
        return cluster.pools.values().stream()
                .filter(pool -> pool.getSpec().addresses().stream()
                        .anyMatch(range -> AddressRange.parse(range).contains(address)))
                .map(pool -> pool.getMetadata().getName())
                .toList();
    }

    private void apply(String name, VirtualIPPoolSpec spec) {
        VirtualIPPool pool = cluster.pools.computeIfAbsent(name, absent -> new VirtualIPPool());
        pool.getMetadata().setName(name);
        pool.setSpec(spec);
    }

    private VirtualIPPoolSpec randomSpec() {
        List<String> ranges = Stream.generate(() -> {
                    String prefix = PREFIXES.get(random.nextInt(PREFIXES.size()));
                    int first = 1 + random.nextInt(5);
                    return random.nextInt(3) == 0
                            ? prefix + 4 * random.nextInt(2) + (prefix.contains(":") ? "/126" : "/30")
                            : prefix + first + "-" + prefix + (first + random.nextInt(5));
                })
                .limit(1 + random.nextInt(2))
                .toList();
        return new VirtualIPPoolSpec(
                ranges,
                random.nextInt(5) > 0,
                random.nextInt(4) > 0 ? List.of() : List.of("team-" + random.nextInt(2)),
                Map.of(),
                false,
                randomLabels(),
                random.nextInt(2),
                false,
                random.nextBoolean() ? VirtualIPTemplate.USUAL : VirtualIPTemplate.USUAL.staying());
    }

    private Map<String, String> randomLabels() {
        return random.nextInt(4) > 0 ? Map.of() : Map.of("tier", "front");
    }

    private Service newService(ServiceKey key) {
        List<List<String>> families =
                List.of(List.of("IPv4"), List.of("IPv4"), List.of("IPv4", "IPv6"), List.of("IPv6", "IPv4"));
        Service service = new ServiceBuilder()
                .withNewMetadata()
                .withNamespace(key.namespace())
                .withName(key.name())
                .withUid("uid-" + ++created)
                .withCreationTimestamp(Instant.ofEpochSecond(created).toString())
                .endMetadata()
                .withNewSpec()
                .withType("LoadBalancer")
                .withLoadBalancerClass(MetadataKeys.CLASS)
                .withIpFamilies(families.get(random.nextInt(families.size())))
                .withIpFamilyPolicy(random.nextBoolean() ? "PreferDualStack" : "RequireDualStack")
                .endSpec()
                .withNewStatus()
                .withNewLoadBalancer()
                .endLoadBalancer()
                .endStatus()
                .build();
        service.getMetadata().setAnnotations(new HashMap<>());
        return service;
    }
}
