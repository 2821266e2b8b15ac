package dev.quorumvip.operator.service.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.operator.service.observe.MetadataKeys;
import dev.quorumvip.operator.service.observe.ServicePolicy;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SharingTest extends ServiceScenario {
    private static final String KEY = "quorumvip.io/allow-shared-ip: dns";
    private static final String METALLB = "metallb.io/allow-shared-ip: dns";
    private static final String FIRST = "192.0.2.1";
    private static final String SECOND = "192.0.2.2";

    @BeforeEach
    void createPool() {
        pool("lan", "addresses: [192.0.2.0/24]");
        cluster.policy = new ServicePolicy(false, false, true);
    }

    @Test
    void aKeyCanBeAddedLaterAndTheAddressOutlastsItsFirstService() {
        Service first = service("a/s1", 53, "");
        settle();
        Service second = service("a/s2", 80, "quorumvip.io/addresses: " + FIRST);
        assertThat(settle()).containsExactly(FIRST, "");
        assertEvent("AddressTaken", MetadataKeys.SHARING_KEY);

        annotate(first, MetadataKeys.SHARING_KEY, "dns");
        annotate(second, MetadataKeys.SHARING_KEY, "dns");
        service("a/s3", 443, KEY);
        assertThat(settle()).containsExactly(FIRST, FIRST, FIRST);
        assertThat(onlySpec().ports()).containsExactly("443/TCP", "53/TCP", "80/TCP");

        first.getMetadata().setDeletionTimestamp(Instant.EPOCH.toString());
        assertThat(settle()).containsExactly(FIRST, FIRST);
        service("a/s1", 53, "");
        assertThat(settle()).containsExactly(SECOND, FIRST, FIRST);
    }

    @Test
    void aWorkingServiceJoinsOnlyWhenItRequestsTheAddress() {
        Service first = service("a/s1", 53, "");
        Service second = service("a/s2", 80, "");
        settle();
        annotate(first, MetadataKeys.SHARING_KEY, "dns");
        annotate(second, MetadataKeys.SHARING_KEY, "dns");
        assertThat(settle()).containsExactly(FIRST, SECOND);
        assertEvent("AddressNotShared", "quorumvip.io/addresses to " + FIRST);

        annotate(second, MetadataKeys.ADDRESSES, FIRST);
        assertThat(settle()).containsExactly(FIRST, FIRST);
        assertThat(onlySpec().ports()).containsExactly("53/TCP", "80/TCP");
    }

    @Test
    void theServiceThatDropsTheKeyLeavesAndTheLastOneKeepsTheAddress() {
        Service first = service("a/s1", 53, KEY);
        Service second = service("a/s2", 80, KEY);
        assertThat(settle()).containsExactly(FIRST, FIRST);

        first.getMetadata().getAnnotations().remove(MetadataKeys.SHARING_KEY);
        assertThat(settle()).containsExactly(SECOND, FIRST);
        second.getMetadata().getAnnotations().remove(MetadataKeys.SHARING_KEY);
        assertThat(settle()).containsExactly(SECOND, FIRST);
    }

    @Test
    void aGroupThatWasRecordedWithoutItsKeysKeepsItsVirtualIp() {
        service("a/s1", 53, KEY);
        service("a/s2", 80, KEY);
        settle();
        VirtualIP vip = cluster.vips.values().iterator().next();
        String recorded =
                Objects.requireNonNull(vip.getMetadata().getAnnotations().get(MetadataKeys.SHARED_BY));
        vip.getMetadata().setAnnotations(Map.of(MetadataKeys.SHARED_BY, recorded.replaceAll(":\\w+(,|$)", "$1")));

        assertThat(settle()).containsExactly(FIRST, FIRST);
        assertThat(cluster.vips.values()).containsExactly(vip);
        assertThat(vip.getMetadata().getGeneration()).isOne();
    }

    @Test
    void oneRequestRenumbersAllWithItsKey() {
        service("a/s1", 53, KEY);
        Service second = service("a/s2", 80, KEY);
        settle();
        annotate(second, MetadataKeys.ADDRESSES, "192.0.2.9");
        assertThat(settle()).containsExactly("192.0.2.9", "192.0.2.9");
    }

    @Test
    void aKeyDoesNotJoinServicesOfDifferentFamilies() {
        pool("six", "addresses: ['2001:db8::/120']");
        service("a/s1", 53, KEY);
        settle();
        service("a/s2", 80, KEY + ", quorumvip.io/addresses: '2001:db8::5'")
                .getSpec()
                .setIpFamilies(List.of("IPv6"));
        service("a/s3", 443, KEY).getSpec().setIpFamilies(List.of("IPv6"));

        assertThat(settle()).startsWith(FIRST, "2001:db8::5").last().asString().startsWith("2001:db8::");
    }

    @Test
    void aRequestForTheAddressThatAServiceShowsRenumbersNoOther() {
        service("a/s1", 53, KEY, "192.0.2.7");
        service("a/s2", 80, KEY + ", quorumvip.io/addresses: 192.0.2.8", "192.0.2.8");

        assertThat(settle()).containsExactly("192.0.2.7", "192.0.2.8");
    }

    @Test
    void servicesWithOneKeyKeepTheirDifferentAddresses() {
        service("a/s1", 53, METALLB, "192.0.2.7");
        service("a/s2", 53, METALLB, "192.0.2.8");
        service("a/s3", 80, METALLB, "192.0.2.8");
        service("a/s4", 443, METALLB + ", metallb.io/loadBalancerIPs: 192.0.2.9");
        assertThat(settle()).containsExactly("192.0.2.7", "192.0.2.8", "192.0.2.8", "192.0.2.9");
        assertThat(cluster.vips).hasSize(3);
    }

    @Test
    void kubeVipsServicesShareWithoutAKey() {
        service("a/s1", 53, "kube-vip.io/loadbalancerIPs: 192.0.2.7");
        service("a/s2", 80, "kube-vip.io/loadbalancerIPs: 192.0.2.7");
        service("a/s3", 53, "", "192.0.2.8").getSpec().setLoadBalancerIP("192.0.2.8");
        service("a/s4", 80, "", "192.0.2.8").getSpec().setLoadBalancerIP("192.0.2.8");
        assertThat(settle()).containsExactly("192.0.2.7", "192.0.2.7", "192.0.2.8", "192.0.2.8");
        assertThat(cluster.vips).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {METALLB, "kube-vip.io/loadbalancerIPs: 192.0.2.7"})
    void namespacesShareOnlyIfThePoolAllowsItAndNoEditOfThePoolEndsThat(String annotation) {
        service("a/s1", 53, annotation, "192.0.2.7");
        service("b/s2", 80, annotation, "192.0.2.7");
        assertThat(settle()).containsExactly("192.0.2.7", "");
        assertEvent("AddressNotShared", "shareAcrossNamespaces");
        pool("lan", "addresses: [192.0.2.0/24], shareAcrossNamespaces: true, serviceNamespaces: [a]");
        assertThat(settle()).containsExactly("192.0.2.7", "");

        pool("lan", "addresses: [192.0.2.0/24], shareAcrossNamespaces: true");
        assertThat(settle()).containsExactly("192.0.2.7", "192.0.2.7");
        pool("lan", "addresses: [192.0.2.0/24]");
        assertThat(settle()).containsExactly("192.0.2.7", "192.0.2.7");
        assertThat(onlySpec().ports()).containsExactly("53/TCP", "80/TCP");
    }

    @Test
    void anotherNamespaceSharesWithoutAKeyOnlyAnAddressThatItShows() {
        pool("lan", "addresses: [192.0.2.0/24], shareAcrossNamespaces: true");
        String request = MetadataKeys.ADDRESSES + ": " + FIRST;
        service("a/host", 80, request, FIRST);
        service("b/guest", 53, request, FIRST);
        assertThat(settle()).containsExactly(FIRST, FIRST);

        service("c/stranger", 443, request + ", " + MetadataKeys.ASSIGNED + ": " + FIRST);
        assertThat(settle()).containsExactly(FIRST, FIRST, "");
        assertThat(onlySpec().ports()).containsExactly("53/TCP", "80/TCP");
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.2, AddressTaken", "198.51.100.1, AddressOutsidePools", "192.0.2.5, AddressNotShared"})
    void aServiceKeepsTheSharedAddressUntilItCanHaveTheOneThatItRequests(String wish, String reason) {
        annotate(service("a/s1", 53, KEY), MetadataKeys.ADDRESSES, FIRST);
        Service leaving = service("a/s2", 80, KEY);
        service("a/s3", 80, "quorumvip.io/addresses: " + SECOND);
        service("a/s4", 80, METALLB + ", metallb.io/loadBalancerIPs: 192.0.2.5");
        assertThat(settle()).containsExactly(FIRST, FIRST, SECOND, "192.0.2.5");

        annotate(leaving, MetadataKeys.ADDRESSES, wish);
        assertThat(settle()).containsExactly(FIRST, FIRST, SECOND, "192.0.2.5");
        assertEvent(reason, "keeps " + FIRST + " for now");
        assertThat(cluster.vips.values()).anyMatch(vip -> vip.getSpec().ports().equals(List.of("53/TCP", "80/TCP")));

        annotate(leaving, MetadataKeys.ADDRESSES, "192.0.2.9");
        assertThat(settle()).containsExactly(FIRST, "192.0.2.9", SECOND, "192.0.2.5");
    }

    @Test
    void aGuestGivesUpAPortThatItsHostNeedsLater() {
        pool("lan", "addresses: [192.0.2.0/24], shareAcrossNamespaces: true");
        Service host = service("a/host", 53, KEY);
        settle();
        service("b/guest", 80, KEY + ", quorumvip.io/addresses: " + FIRST);
        service("c/guest", 443, KEY + ", quorumvip.io/addresses: " + FIRST);
        assertThat(settle()).containsExactly(FIRST, FIRST, FIRST);

        host.getSpec().getPorts().getFirst().setPort(80);
        assertThat(settle()).containsExactly(FIRST, "", FIRST);
        service("a/later", 443, KEY);
        assertThat(settle()).containsExactly(FIRST, FIRST, "", "");
    }

    @Test
    void aFormerHostReturnsAsAGuest() {
        pool("lan", "addresses: [192.0.2.0/24], shareAcrossNamespaces: true");
        Service host = service("a/s1", 53, KEY);
        settle();
        service("b/s2", 80, KEY + ", quorumvip.io/addresses: " + FIRST);
        settle();
        host.getMetadata().setDeletionTimestamp(Instant.EPOCH.toString());
        settle();

        Service returned = service("a/s1", 53, KEY + ", quorumvip.io/addresses: " + FIRST);
        assertThat(settle()).containsExactly(FIRST, FIRST);
        returned.getSpec().getPorts().getFirst().setPort(80);
        assertThat(settle()).containsExactly("", FIRST);
    }

    @Test
    void thePoolsOfAnImportAdmitNoFurtherNamespace() {
        pool(
                "shared-a",
                "addresses: [192.0.2.7/32], serviceNamespaces: [a, b], shareAcrossNamespaces: true, priority: 1, autoAssign: false");
        service("a/s1", 53, METALLB, "192.0.2.7");
        service("b/s2", 80, METALLB, "192.0.2.7");
        service("c/s3", 443, METALLB + ", metallb.io/loadBalancerIPs: 192.0.2.7");
        assertThat(settle()).containsExactly("192.0.2.7", "192.0.2.7", "");
    }

    @Test
    void aGuestCannotEvictOrRenumberItsHost() {
        pool("lan", "addresses: [192.0.2.0/24], shareAcrossNamespaces: true");
        Service guest = service("b/older", 53, KEY + ", quorumvip.io/pool: none");
        service("a/host", 53, KEY);
        settle();
        guest.getMetadata().getAnnotations().remove(MetadataKeys.POOL);
        annotate(guest, MetadataKeys.ADDRESSES, FIRST);
        assertThat(settle()).containsExactly(FIRST, "");

        guest.getSpec().getPorts().getFirst().setPort(80);
        assertThat(settle()).containsExactly(FIRST, FIRST);
        annotate(guest, MetadataKeys.ADDRESSES, "192.0.2.9");
        assertThat(settle()).containsExactly(FIRST, "192.0.2.9");
    }
}
