package dev.quorumvip.agent.serving.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.Network;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.DefinitionReader.Reading;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.placement.eligibility.EligibilityReporter.Defined;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LiveLink;
import dev.quorumvip.agent.serving.fence.SourceNat.Rule;
import dev.quorumvip.agent.serving.fence.SourceNat.Sources;
import dev.quorumvip.api.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What is to leave with VIPs. */
class EgressRulesTest {
    private static final InetAddress FOUR = InetAddress.ofLiteral("192.0.2.5");
    private static final InetAddress SIX = InetAddress.ofLiteral("2001:db8::5");

    private final TreeMap<String, Defined> known = new TreeMap<>();
    private final TreeMap<String, VipDefinition> all = new TreeMap<>();

    private void define(String name, String addresses, String more) throws IOException {
        String json = "{\"addresses\": [" + addresses + "]" + more + "}";
        Reading.Read read = (Reading.Read) DefinitionReader.read(Json.mapper().readTree(json));
        known.put(name, new Defined(new DefinitionNumber(1), read.definition()));
        all.put(name, read.definition());
    }

    private VipDefinition definition(String name) {
        return Objects.requireNonNull(all.get(name));
    }

    private Sources egress(List<HeldVip> held) {
        return EgressRules.of(new KnownVips(all, known), held, vip -> definition(vip.vip()));
    }

    private HeldVip held(String name, String... links) {
        VipDefinition definition = definition(name);
        AssignedVip vip = new AssignedVip(
                name,
                new GrantNumber(1),
                definition.addresses(),
                definition.interfaceChoice(),
                false,
                Optional.empty());
        return new HeldVip(
                vip,
                vip.addresses().stream().map(address -> address.ip()).toList(),
                List.of(links).stream()
                        .map(link -> new LiveLink(new Link(2, link, MacAddress.ZERO, true, true)))
                        .toList(),
                0,
                0);
    }

    @Test
    void theFirstAddressOfAFamilyIsTheSourceOnItsOwnInterface() throws IOException {
        define(
                "web",
                "\"192.0.2.5/24\", \"2001:db8::5/64\", \"192.0.2.6/24\"",
                ", \"egress\": {\"from\": [\"10.88.0.0/24\", \"2001:db8:88::2\"], \"except\": [\"10.0.0.0/8\"]}");
        assertThat(egress(List.of(held("web", "eth0", "eth1", "eth2"))))
                .isEqualTo(new Sources(
                        List.of(
                                new Rule(
                                        "web",
                                        FOUR,
                                        "eth0",
                                        List.of(Network.parse("10.88.0.0/24")),
                                        List.of(Network.parse("10.0.0.0/8"))),
                                new Rule("web", SIX, "eth1", List.of(Network.parse("2001:db8:88::2")), List.of())),
                        Set.of()));
    }

    @Test
    void onlyVipsWithEgressMatterAndThoseThatAreNotHereAreElsewhere() throws IOException {
        define("db", "\"192.0.2.7/24\"", "");
        assertThat(egress(List.of(held("db", "eth0")))).isEqualTo(Sources.NONE);
        define("web", "\"192.0.2.5/24\", \"2001:db8::5/64\"", ", \"egress\": {\"from\": [\"10.88.0.2\"]}");
        assertThat(egress(List.of(held("db", "eth0")))).isEqualTo(new Sources(List.of(), Set.of(FOUR, SIX)));
        assertThat(egress(List.of(held("db", "eth0"), held("web", "eth0", "eth0"))))
                .isEqualTo(new Sources(
                        List.of(new Rule("web", FOUR, "eth0", List.of(Network.parse("10.88.0.2")), List.of())),
                        Set.of()));
    }
}
