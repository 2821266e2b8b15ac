package dev.quorumvip.agent.serving.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.VipChanges;
import dev.quorumvip.agent.runtime.metrics.AgentMetrics;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LiveLink;
import dev.quorumvip.agent.testkit.Sample;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeldGaugesTest {
    private static final Link ETH0 = new Link(2, "eth0", MacAddress.ZERO, true, true);

    private final ScriptedConsensus log = new ScriptedConsensus();
    private final PrometheusMeterRegistry registry = AgentMetrics.newRegistry();
    private final HeldGauges gauges = new HeldGauges(new AgentMetrics(registry, "test"));
    private ClusterState seen = log.state();

    @Test
    void showsEachVipThereIsAndWhetherItIsHere() {
        Sample.found(log);
        set("web", 1);
        set("db", 2);
        observe();
        assertThat(shown()).containsExactlyInAnyOrder("db 0.0", "web 0.0");
        gauges.holding(List.of(held("web")));
        assertThat(shown()).containsExactlyInAnyOrder("db 0.0", "web 1.0");
        gauges.holding(List.of(held("db")));
        assertThat(shown()).containsExactlyInAnyOrder("db 1.0", "web 0.0");
    }

    @Test
    void forgetsOneThatIsDeletedOnceItIsNotHeldEither() {
        Sample.found(log);
        set("web", 1);
        observe();
        gauges.holding(List.of(held("web")));
        log.append(new Command.DeleteVip("web"));
        observe();
        assertThat(shown()).containsExactly("web 1.0");
        gauges.holding(List.of());
        assertThat(shown()).isEmpty();
    }

    private void set(String name, int host) {
        log.append(new Command.SetVip(name, VipDefinition.of(VipAddress.parse("192.0.2." + host + "/32"))));
    }

    private void observe() {
        gauges.observe(VipChanges.between(seen, log.state()));
        seen = log.state();
    }

    private static HeldVip held(String name) {
        return new HeldVip(Sample.assigned(name, 1), new LiveLink(ETH0), 0, 0);
    }

    private List<String> shown() {
        return registry.scrape()
                .lines()
                .filter(line -> line.startsWith("quorumvip_vip_holder{"))
                .map(line -> line.replaceAll(".*vip=\"(\\w+)\"} (.*)", "$1 $2"))
                .toList();
    }
}
