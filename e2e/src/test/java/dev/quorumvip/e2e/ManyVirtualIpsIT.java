package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Programs;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Store;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many resources at once: all get to the wire, and the operator neither grows nor spins. */
@Tag("size")
class ManyVirtualIpsIT extends KubernetesFixture {
    private static final int MANY = 500;

    private static final Duration PROMISED = Duration.ofMinutes(1);

    /**
     * The promise is for a machine that has nothing else to do; this one runs three agents and an API server too, perhaps on two
     * cores. So what was measured is printed beside what is promised, and only far more is a failure.
     */
    private static final Duration ALL_READY = PROMISED.multipliedBy(3);

    private static final long RSS_MAX_KIB = 300 * 1024;

    /** Finalizer, definition, assignment, binding, timing, and members that come and go meanwhile. */
    private static final int RECONCILES_EACH = 25;

    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    private static VirtualIP numbered(int number) {
        VirtualIP vip = YAML.unmarshal("""
                apiVersion: quorumvip.io/v1alpha1
                kind: VirtualIP
                spec: {addresses: [10.78.%d.%d/32]}
                """.formatted(number / 250, 1 + number % 250), VirtualIP.class);
        vip.setMetadata(new ObjectMetaBuilder().withName("many-" + number).build());
        return vip;
    }

    @Test
    void allOfThemGetReadyAndTheOperatorStaysSmallAndQuiet() throws Exception {
        // Watched: while both cores are busy, each list of them all would take the API server ten seconds.
        try (SharedIndexInformer<VirtualIP> watched =
                kubernetes.client().resources(VirtualIP.class).inform()) {
            createAll(watched.getStore());
            deleteAll(watched.getStore());
        }
    }

    private void createAll(Store<VirtualIP> vips) throws Exception {
        Instant begun = Instant.now();
        byEightClients(Resource::create);
        awaitLong("all are ready", () -> ready(vips) == MANY + 1);
        Duration taken = Duration.between(begun, Instant.now());
        System.out.println(MANY + " VirtualIPs were ready after " + taken.toMillis() + " ms ("
                + (taken.compareTo(PROMISED) <= 0 ? "ok" : "OVER") + ": " + PROMISED.toMillis()
                + " ms are promised); operator: " + residentKib()
                + " KiB resident, " + metric("quorumvip_operator_reconciles_total") + " reconciles, "
                + metric("quorumvip_operator_status_writes_total") + " statuses written");

        assertThat(metric("quorumvip_operator_reconciles_total")).isLessThan(MANY * RECONCILES_EACH);
        assertThat(residentKib()).isLessThan(RSS_MAX_KIB);
        // Agents ask the wire for what others hold, which takes half a minute for so many, and is told once for each.
        awaitLong("nothing is left to be done", this::quietForTwoSeconds);
    }

    private void deleteAll(Store<VirtualIP> vips) throws InterruptedException {
        Instant deleted = Instant.now();
        byEightClients(Resource::delete);
        awaitLong("all are gone", () -> vips.listKeys().equals(List.of(NAME)));
        System.out.println("they were gone after "
                + Duration.between(deleted, Instant.now()).toMillis() + " ms");
        assertThat(nodes())
                .noneMatch(node -> node.namespace().ip("address", "show").contains("10.78."));
    }

    private void awaitLong(String what, BooleanSupplier condition) {
        assertThat(Cluster.await(ALL_READY, condition)).as(what).isTrue();
    }

    private void byEightClients(Consumer<Resource<VirtualIP>> request) throws InterruptedException {
        List<Thread> clients = IntStream.range(0, 8)
                .mapToObj(client -> Thread.ofVirtual()
                        .start(() -> IntStream.range(0, MANY)
                                .filter(number -> number % 8 == client)
                                .forEach(number ->
                                        request.accept(kubernetes.client().resource(numbered(number))))))
                .toList();
        for (Thread client : clients) {
            client.join();
        }
    }

    private static long ready(Store<VirtualIP> vips) {
        return vips.list().stream()
                .filter(vip -> vip.getStatus() != null
                        && vip.getStatus().conditions().stream()
                                .anyMatch(condition -> ConditionType.READY.equals(condition.getType())
                                        && "True".equals(condition.getStatus())))
                .count();
    }

    private boolean quietForTwoSeconds() {
        double before = metric("quorumvip_operator_reconciles_total");
        try {
            Thread.sleep(2_000);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return metric("quorumvip_operator_reconciles_total") == before;
    }

    private long residentKib() throws IOException {
        return Files.readAllLines(Path.of("/proc/" + operator.pid() + "/status")).stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow();
    }

    private double metric(String name) {
        try {
            Matcher port = Pattern.compile("http_port=\"(\\d+)\"").matcher(operator.output());
            assertThat(port.find()).isTrue();
            Programs.Outcome answer = network.observer()
                    .attempt(
                            List.of("curl", "--silent", "http://127.0.0.1:" + port.group(1) + "/metrics"),
                            Duration.ofSeconds(10));
            return answer.output()
                    .lines()
                    .filter(line -> line.startsWith(name + " "))
                    .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1)))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("no " + name + " in\n" + answer.output()));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
