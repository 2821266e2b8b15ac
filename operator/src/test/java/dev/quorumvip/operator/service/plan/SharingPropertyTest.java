package dev.quorumvip.operator.service.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.operator.service.observe.MetadataKeys;
import dev.quorumvip.operator.service.observe.ResourceReader;
import dev.quorumvip.operator.service.observe.ServicePolicy;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random edits of sharing keys, requests and ports, with failing writes. {@code -Dquorumvip.seeds=N} runs more seeds. */
class SharingPropertyTest extends ServiceScenario {
    private static final int EDITS = 60;

    private final Random random = new Random();

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("quorumvip.seeds", 20));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void anEditOfOneServiceNeverTakesAnothersAddress(int seed) {
        random.setSeed(seed);
        boolean across = seed % 2 == 0;
        pool("lan", "addresses: [192.0.2.10-192.0.2.40], shareAcrossNamespaces: " + across);
        for (int i = 0; i < EDITS; i++) {
            ServiceKey key = new ServiceKey("team-" + random.nextInt(2), "service-" + random.nextInt(3));
            Map<ServiceKey, List<String>> others = shown();
            others.keySet().removeIf(other -> other.equals(key) || mayBeRenumbered(other) || isGuestOf(key, other));
            boolean served = shown().containsKey(key);
            Object request = Optional.ofNullable(cluster.services.get(key)).map(SharingPropertyTest::withoutWish);
            String edit = "edit " + i + " of " + key + ": " + edit(key);
            for (int passes = random.nextInt(4); passes > 0; passes--) {
                cluster.pass(() -> random.nextInt(4) > 0);
                if (random.nextBoolean()) {
                    cluster.serve();
                }
            }
            settle();
            others.keySet().removeIf(this::mayBeRenumbered);
            others.forEach((other, addresses) -> assertThat(shown()).as(edit).containsEntry(other, addresses));
            if (served
                    && request.equals(
                            Optional.ofNullable(cluster.services.get(key)).map(SharingPropertyTest::withoutWish))) {
                assertThat(shown()).as(edit).containsKey(key);
            }
            assertSharingIsValid(edit, across);
        }
    }

    /** It waits for another address, or follows the request of a Service with its key. */
    private boolean mayBeRenumbered(ServiceKey key) {
        Service service = Objects.requireNonNull(cluster.services.get(key));
        String wish = annotation(service, MetadataKeys.ADDRESSES);
        String sharing = annotation(service, MetadataKeys.SHARING_KEY);
        if (!wish.isEmpty()) {
            return !ResourceReader.ingress(service).contains(wish);
        }
        return !sharing.isEmpty()
                && cluster.services.values().stream()
                        .filter(other -> other.getMetadata().getNamespace().equals(key.namespace()))
                        .anyMatch(other -> annotation(other, MetadataKeys.SHARING_KEY)
                                        .equals(sharing)
                                && !annotation(other, MetadataKeys.ADDRESSES).isEmpty());
    }

    /** A host can end the sharing with another namespace, by changing its key or by using the guest's port. */
    private boolean isGuestOf(ServiceKey host, ServiceKey guest) {
        return cluster.vips.values().stream()
                .map(ResourceReader::of)
                .anyMatch(vip -> vip.users().contains(guest) && vip.isGuest(guest) && !vip.isGuest(host));
    }

    private String edit(ServiceKey key) {
        Service service = Optional.ofNullable(cluster.services.get(key))
                .orElseGet(() -> service(key.toString(), 1 + random.nextInt(4), ""));
        switch (random.nextInt(8)) {
            case 0, 1, 2 -> annotate(service, MetadataKeys.SHARING_KEY, "key-" + random.nextInt(2));
            case 3 -> annotate(service, MetadataKeys.ADDRESSES, "192.0.2.1" + random.nextInt(4));
            case 4 -> service.getMetadata().getAnnotations().remove(MetadataKeys.ADDRESSES);
            case 5 -> service.getMetadata().getAnnotations().remove(MetadataKeys.SHARING_KEY);
            case 6 -> service.getSpec().getPorts().getFirst().setPort(1 + random.nextInt(4));
            default -> {
                service.getMetadata().setDeletionTimestamp(Instant.EPOCH.toString());
                if (!ServicePolicy.isHeld(service)) {
                    cluster.services.remove(key);
                }
                return "deleted";
            }
        }
        return service.getMetadata().getAnnotations() + ", port " + port(service);
    }

    private void assertSharingIsValid(String edit, boolean across) {
        Map<String, List<Service>> byAddress = cluster.services.values().stream()
                .filter(service -> !ResourceReader.ingress(service).isEmpty())
                .collect(Collectors.groupingBy(
                        service -> ResourceReader.ingress(service).getFirst() + "/32"));
        assertThat(cluster.vips.values())
                .as(edit)
                .flatMap(vip -> vip.getSpec().addresses())
                .containsExactlyInAnyOrderElementsOf(byAddress.keySet());
        byAddress.values().stream().filter(group -> group.size() > 1).forEach(group -> {
            assertThat(group).as(edit).map(SharingPropertyTest::port).doesNotHaveDuplicates();
            assertThat(group.stream()
                            .map(service -> annotation(service, MetadataKeys.SHARING_KEY))
                            .distinct())
                    .as(edit)
                    .hasSize(1)
                    .doesNotContain("");
            assertThat(group.stream()
                            .map(service -> service.getMetadata().getNamespace())
                            .distinct())
                    .as(edit)
                    .hasSizeLessThan(across ? 3 : 2);
        });
        assertThat(cluster.services.values())
                .as(edit)
                .allMatch(service -> service.getMetadata().getDeletionTimestamp() == null);
    }

    private Map<ServiceKey, List<String>> shown() {
        Map<ServiceKey, List<String>> shown = new TreeMap<>();
        cluster.services.forEach((key, service) -> shown.put(key, ResourceReader.ingress(service)));
        shown.values().removeIf(List::isEmpty);
        return shown;
    }

    private static String withoutWish(Service service) {
        return annotation(service, MetadataKeys.SHARING_KEY) + port(service);
    }

    private static int port(Service service) {
        return service.getSpec().getPorts().getFirst().getPort();
    }

    private static String annotation(Service service, String key) {
        return service.getMetadata().getAnnotations().getOrDefault(key, "");
    }
}
