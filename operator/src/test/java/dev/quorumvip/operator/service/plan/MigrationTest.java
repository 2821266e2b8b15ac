package dev.quorumvip.operator.service.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Services that come from another load balancer keep their addresses. */
class MigrationTest extends ServiceScenario {
    @Test
    void shownAddressesAreKeptAlsoAtTheEndsOfACidr() {
        pool("lan", "addresses: [192.0.2.240/29]");
        service("a/new", 80, "");
        service("a/s1", 80, "", "192.0.2.240");
        service("a/s2", 80, "", "192.0.2.241");
        service("a/s3", 80, "", "192.0.2.247");

        assertThat(settle()).containsExactly("192.0.2.242", "192.0.2.240", "192.0.2.241", "192.0.2.247");
        assertThat(cluster.vips).hasSize(4);
        assertThat(events).allMatch(event -> event.startsWith("AddressAssigned"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.0", "192.0.2.255", "198.51.100.7"})
    void anAddressThatCannotBeKeptIsReplacedWithAWarningAndNotByANeighbors(String address) {
        pool("lan", "addresses: [192.0.2.0/24]");
        service("a/s1", 80, "", address);
        service("a/s2", 80, "", "192.0.2.1");

        assertThat(settle()).containsExactly("192.0.2.2", "192.0.2.1");
        assertEvent("AddressChanged", "cannot keep " + address);
    }

    @Test
    void anExternalIpOfAnotherServiceIsGivenOnlyOnRequest() {
        pool("lan", "addresses: [192.0.2.240/29]");
        ServiceSpec other = service("a/external", 80, "").getSpec();
        other.setType("ClusterIP");
        other.setLoadBalancerClass(null);
        other.setExternalIPs(List.of("192.0.2.241", "192.0.2.242"));
        service("a/new", 80, "");
        service("a/requesting", 53, "quorumvip.io/addresses: 192.0.2.242");

        assertThat(settle()).containsExactly("", "192.0.2.243", "192.0.2.242");
    }

    @Test
    void kubeVipsSecondFamilyIsKeptBesideTheFirstInTheSpec() {
        pool("lan", "addresses: [192.0.2.0/24, '2001:db8::/120']");
        ServiceSpec spec = service("a/dual", 80, "kube-vip.io/loadbalancerIPs: '192.0.2.7,2001:db8::7'")
                .getSpec();
        spec.setIpFamilies(List.of("IPv4", "IPv6"));
        spec.setLoadBalancerIP("192.0.2.7");

        assertThat(settle()).containsExactly("192.0.2.7,2001:db8::7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"metallb.io/loadBalancerIPs", "kube-vip.io/loadbalancerIPs"})
    void aRequestForAnAddressThatAnotherMachineHasIsNotDropped(String annotation) {
        pool("lan", "addresses: [192.0.2.0/24]");
        service("a/s1", 80, annotation + ": 192.0.2.3");

        assertThat(settle()).containsExactly("");
    }

    @Test
    void aServiceKeepsItsAddressWhileItsPoolIsMissing() {
        service("a/s1", 80, "metallb.io/address-pool: old", "192.0.2.1");
        service("a/s2", 80, "", "192.0.2.5");
        assertThat(settle()).containsExactly("192.0.2.1", "192.0.2.5");

        pool("lan", "addresses: [192.0.2.0/24]");
        service("a/s3", 80, "");
        assertThat(settle()).containsExactly("192.0.2.1", "192.0.2.5", "192.0.2.2");
        assertEvent("NoSuchPool", "'old'");
    }

    @Test
    void anotherLoadBalancersAddressIsNotGivenOnRequestAndIsReusedLast() {
        pool("lan", "addresses: [192.0.2.0/24]");
        Service foreign = service("a/foreign", 80, "", "192.0.2.1");
        foreign.getSpec().setLoadBalancerClass(null);
        service("a/greedy", 80, "quorumvip.io/addresses: 192.0.2.1");
        assertThat(settle()).containsExactly("192.0.2.1", "");
        assertEvent("AddressTaken", "the Service 'a/foreign' of another load balancer");

        cluster.services.clear();
        service("a/new", 80, "");
        assertThat(settle()).containsExactly("192.0.2.2");
    }

    @Test
    void anAddressThatWeDoNotShowYetYieldsToAnotherLoadBalancerAndAWorkingOneGetsAWarning() {
        pool("lan", "addresses: [192.0.2.0/24]");
        service("a/ours", 80, "");
        cluster.pass(() -> true);
        service("b/first", 80, "", "192.0.2.1").getSpec().setLoadBalancerClass(null);
        assertThat(settle()).containsExactly("192.0.2.2", "192.0.2.1");

        service("b/second", 80, "", "192.0.2.2").getSpec().setLoadBalancerClass(null);
        assertThat(settle()).containsExactly("192.0.2.2", "192.0.2.1", "192.0.2.2");
        assertEvent("AddressConflict", "'b/second'");
    }
}
