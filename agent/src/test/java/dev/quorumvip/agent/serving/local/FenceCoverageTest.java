package dev.quorumvip.agent.serving.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.Owner;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.serving.fence.KernelFence.Coverage;
import java.net.InetAddress;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FenceCoverageTest {
    private static final Owner OPERATOR = new Owner("kubernetes/0d1c6f0e", 1);

    @Test
    void exemptsOnlyTheVipsThatTheOperatorMakesForServices() {
        Coverage coverage = FenceCoverage.of(Map.of(
                "shop-web-0123abcdef", vip(1).ownedBy(OPERATOR),
                "database", vip(2).ownedBy(OPERATOR),
                "manual-0123abcdef", vip(3)));
        assertThat(coverage.services()).containsExactly(ip(1));
        assertThat(coverage.vips()).containsExactlyInAnyOrder(ip(2), ip(3));
    }

    private static VipDefinition vip(int host) {
        return VipDefinition.of(new VipAddress(ip(host), 24));
    }

    private static InetAddress ip(int host) {
        return InetAddress.ofLiteral("192.0.2." + host);
    }
}
