package dev.quorumvip.operator.service.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.crd.Preemption;
import dev.quorumvip.crd.PreemptionPolicy;
import dev.quorumvip.operator.Samples;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.quorum.Reach;
import dev.quorumvip.operator.service.observe.MetadataKeys;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pools for teams, and the settings that a team has on its Services. */
class TeamsTest extends ServiceScenario {
    @BeforeEach
    void createPool() {
        pool("general", "addresses: [192.0.2.0/28]");
    }

    @Test
    void aConfinedNamespaceDoesNotSpillIntoTheGeneralPool() {
        cluster.namespaces.putAll(Map.of("a", Map.of("team", "a"), "b", Map.of()));
        pool("own", "addresses: [192.0.2.100/32], namespaceSelector: {team: a}, confineNamespaces: true");
        service("a/s1", 80, "");
        service("a/s2", 80, "");
        service("a/s3", 80, "quorumvip.io/pool: general");
        service("a/s4", 80, "quorumvip.io/addresses: 192.0.2.5");
        service("b/s1", 80, "");
        service("unknown/s1", 80, "");
        assertThat(settle()).containsExactly("192.0.2.100", "", "", "", "192.0.2.1", "");
        assertEvent("NoAddressLeft", "'own'");

        pool("own", "addresses: [192.0.2.100/32], namespaceSelector: {team: a}");
        List<String> spilled = settle();
        assertThat(spilled.subList(0, 5)).doesNotContain("");
        pool("own", "addresses: [192.0.2.100/32], namespaceSelector: {team: a}, confineNamespaces: true");
        assertThat(settle()).isEqualTo(spilled);
    }

    @Test
    void aHigherPriorityComesBeforeARestriction() {
        pool("own", "addresses: [192.0.2.100/32], serviceNamespaces: [a]");
        pool("urgent", "addresses: [192.0.2.200/32], priority: 5");
        Stream.of("a/s1", "a/s2", "a/s3").forEach(key -> service(key, 80, ""));
        assertThat(settle()).containsExactly("192.0.2.200", "192.0.2.100", "192.0.2.1");
    }

    @Test
    void aServicePrefersNodesThatHaveANetwork() {
        Service web = service("a/web", 80, "quorumvip.io/preferred-nodes: 'n1, n2'");
        settle();
        assertThat(onlySpec().preferredNodes()).containsExactly("n1", "n2");
        assertThat(onlySpec().preemption().policy()).isEqualTo(PreemptionPolicy.DELAYED);
        assertEvent("SettingIgnored", "names 'n2'");

        cluster.withoutNetwork = Set.of("n1");
        settle();
        assertThat(onlySpec().preferredNodes()).containsExactly("n2");

        annotate(web, MetadataKeys.PREFERRED_NODES, "n1 n2");
        settle();
        assertThat(onlySpec().preferredNodes()).isEmpty();
        assertThat(onlySpec().preemption()).isEqualTo(Preemption.NEVER);
        assertEvent("SettingIgnored", "'n1 n2' is not a node name");
    }

    @ParameterizedTest
    @CsvSource({
        "quorumvip.io/address, 192.0.2.5, SettingIgnored",
        "quorum-vip.io/addresses, 192.0.2.5, SettingIgnored",
        "quorumvip.io/egress, true, SettingIgnored",
        "metallb.io/loadBalancerIPs, 192.0.2.5, SettingIgnored",
        "metallb.io/address-pool, other, SettingIgnored",
        "quorumvip.io/assigned-addresses, 192.0.2.5, EditReverted"
    })
    void anEditWithoutEffectGetsAnEvent(String key, String value, String reason) {
        Service web = service("a/web", 80, "example.org/note: fine, kube-vip.io/loadbalancerIPs: 192.0.2.1");
        settle();
        assertThat(events).allMatch(event -> event.startsWith("AddressAssigned"));

        annotate(web, key, value);
        assertThat(settle()).containsExactly("192.0.2.1");
        assertEvent(reason, key);
    }

    @ParameterizedTest
    @CsvSource({"IPv4, node.quorumvip", "IPv6, ipv6.node.quorumvip"})
    void kubeProxyIsAskedInTheServicesFamily(String family, String host) {
        pool("six", "addresses: ['2001:db8::/120']");
        cluster.agents = new QuorumView(
                Reach.NO_QUORUM,
                "",
                Optional.empty(),
                Map.of(),
                Map.of(),
                Optional.empty(),
                List.of(),
                List.of(Samples.member(1, "c")),
                Optional.empty());
        ServiceSpec spec = service("a/web", 80, "").getSpec();
        spec.setIpFamilies(List.of(family));
        spec.setExternalTrafficPolicy("Local");
        spec.setHealthCheckNodePort(31234);
        settle();
        cluster.agents = QuorumView.NOTHING;
        settle();
        assertThat(Objects.requireNonNull(onlySpec().healthChecks().getFirst().http())
                        .host())
                .isEqualTo(host);
    }
}
