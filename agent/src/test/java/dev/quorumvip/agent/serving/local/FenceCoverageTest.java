package dev.quorumvip.agent.serving.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.Owner;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.serving.fence.KernelFence.Coverage;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FenceCoverageTest {
    private static final String OPERATOR = "kubernetes/0d1c6f0e";
    private static final String OF_SHOP_WEB = "shop-web-97375646b1";
    private static final String CUT = "nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn-0123abcdef";

    @Test
    void theOwnersKindDecidesWhateverTheName() {
        Coverage coverage = FenceCoverage.of(Map.of(
                "web",
                made(1, Owner.Kind.SERVICE),
                "db-2027010300",
                made(2, Owner.Kind.VIRTUALIP),
                OF_SHOP_WEB,
                made(3, Owner.Kind.VIRTUALIP),
                CUT,
                made(4, Owner.Kind.VIRTUALIP)));
        assertThat(coverage.services()).containsExactly(ip(1));
        assertThat(coverage.vips()).containsExactlyInAnyOrder(ip(2), ip(3), ip(4));
    }

    @ParameterizedTest
    @ValueSource(strings = {OF_SHOP_WEB, "my-shop-web-ui-1c854e1e6f", CUT})
    void withoutAKindTheNameThatAnOperatorGivesToAServiceIsExempt(String name) {
        assertThat(FenceCoverage.of(Map.of(name, vip(1).ownedBy(new Owner(OPERATOR, 1))))
                        .services())
                .containsExactly(ip(1));
        assertThat(FenceCoverage.of(Map.of(name, vip(1).ownedBy(new Owner("other", 1))))
                        .vips())
                .containsExactly(ip(1));
        assertThat(FenceCoverage.of(Map.of(name, vip(1))).vips()).containsExactly(ip(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"database", "db-2027010300", "shop-db-2027010300"})
    void withoutAKindANameThatOnlyLooksLikeAHashIsFenced(String name) {
        Coverage coverage = FenceCoverage.of(Map.of(name, vip(1).ownedBy(new Owner(OPERATOR, 1))));
        assertThat(coverage.vips()).containsExactly(ip(1));
        assertThat(coverage.services()).isEmpty();
    }

    private static VipDefinition made(int host, Owner.Kind kind) {
        return vip(host).ownedBy(new Owner(OPERATOR, 1, Optional.of(kind)));
    }

    private static VipDefinition vip(int host) {
        return VipDefinition.of(new VipAddress(ip(host), 24));
    }

    private static InetAddress ip(int host) {
        return InetAddress.ofLiteral("192.0.2." + host);
    }
}
